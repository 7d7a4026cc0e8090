package io.sunder.broker.coordinator;

import io.sunder.broker.group.GroupCoordinator;
import io.sunder.broker.network.BrokerCore;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/** The groups of the {@code __consumer_offsets} partitions that this broker leads. Use it only on the core thread. */
public final class LocalGroups {
    private static final String OFFSETS = Topic.GROUP_METADATA_TOPIC_NAME;

    private final BrokerCore core;
    private final GroupCoordinator coordinator;
    private final LedPartitions leaderships;
    private Map<String, Uuid> topics = Map.of();
    private long topicsOffset = -1;

    /**
     * Wraps a coordinator that has no partitions yet.
     *
     * @param timeoutMs {@code offsets.commit.timeout.ms}: the maximum time that a write waits for replication
     */
    public LocalGroups(BrokerCore core, GroupCoordinator coordinator, int timeoutMs) {
        this.core = core;
        this.coordinator = coordinator;
        this.leaderships =
                new LedPartitions(core, OFFSETS, timeoutMs, coordinator::onElection, coordinator::onResignation);
    }

    BrokerCore core() {
        return core;
    }

    /** Applies leadership changes and returns the coordinator, so that a former leader never responds. */
    GroupCoordinator current() {
        leaderships.refresh();
        return coordinator;
    }

    /** Runs the coordinator's time-based work. */
    public void tick() {
        leaderships.refresh();
        removeDeletedTopics();
        coordinator.tick();
    }

    /** Deletes the offsets of deleted topics, including those that were recreated with a new id. */
    private void removeDeletedTopics() {
        if (core.image().endOffset() == topicsOffset) {
            return;
        }
        topicsOffset = core.image().endOffset();
        Set<String> deleted = new HashSet<>(topics.keySet());
        deleted.removeIf(name -> topics.get(name).equals(core.image().topics().get(name)));
        topics = Map.copyOf(core.image().topics());
        if (!deleted.isEmpty()) {
            coordinator.onTopicsDeleted(deleted);
        }
    }
}
