package io.sunder.harness.signature;

import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Finds the conversions of classic groups to the consumer protocol (KIP-848) after which the group never had another
 * epoch. See {@code docs/findings/kafka-upgrade-without-assignment.md}.
 */
final class GroupUpgrades {
    private static final long NONE = -1;

    private final Map<String, Group> groups = new HashMap<>();

    private static final class Group {
        /** The members of the consumer protocol that have not left. */
        private final Set<String> members = new HashSet<>();

        private int epoch;

        /** The number of events before the join that has converted the group, until its member reports an epoch. */
        private long pendingUpgrade = NONE;

        /** The number of events before the last join that converted the group and led to {@link #epoch}. */
        private long upgrade = NONE;

        private boolean hadClassicMember;
    }

    private GroupUpgrades() {}

    /** Reads a trace. */
    static GroupUpgrades in(TraceFile trace) {
        return TraceSearch.run(trace, GroupUpgrades::new, GroupUpgrades::accept);
    }

    /** Returns whether a group was converted after an event, and then stayed in one epoch. An empty name matches any group. */
    boolean keptEpochOfUpgradeAfter(String group, long event) {
        return groups.entrySet().stream()
                .filter(known -> group.isEmpty() || known.getKey().equals(group))
                .map(known -> known.getValue().upgrade)
                .anyMatch(upgrade -> upgrade != NONE && upgrade > event);
    }

    private void accept(TraceEntry entry) {
        if (entry instanceof TraceMessage message && message.body() instanceof GroupApi.Request request) {
            boolean classic = request.api().equals(ApiKeys.HEARTBEAT.name);
            if (classic || request.api().equals(ApiKeys.CONSUMER_GROUP_HEARTBEAT.name)) {
                Group group = groups.computeIfAbsent(request.group(), unused -> new Group());
                if (request.generation() > group.epoch) {
                    group.epoch = request.generation();
                    group.upgrade = NONE;
                }
                if (classic) {
                    group.hadClassicMember = true;
                } else {
                    onConsumerHeartbeat(group, request, message.eventsBefore());
                }
            }
        }
    }

    /** A member joins with the epoch 0, and leaves with a negative one. */
    private static void onConsumerHeartbeat(Group group, GroupApi.Request request, long eventsBefore) {
        if (request.generation() < 0) {
            group.members.remove(request.member());
        } else if (request.generation() == 0) {
            if (group.members.isEmpty() && group.hadClassicMember) {
                group.pendingUpgrade = eventsBefore;
            }
            group.members.add(request.member());
        } else if (group.pendingUpgrade != NONE) {
            group.upgrade = group.pendingUpgrade;
            group.pendingUpgrade = NONE;
        }
    }
}
