package io.sunder.broker.coordinator;

import io.sunder.broker.group.GroupCoordinator;
import io.sunder.broker.network.BrokerCore;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * The groups that this broker coordinates: those of the partitions of {@code __consumer_offsets} that it leads. On the core
 * thread.
 */
public final class LocalGroups {
    private static final String OFFSETS = Topic.GROUP_METADATA_TOPIC_NAME;

    private final BrokerCore core;
    private final GroupCoordinator coordinator;
    private final LedPartitions led;
    private Map<String, Uuid> topics = Map.of();
    private long topicsAsOf = -1;

    /**
     * Over a coordinator that leads nothing yet.
     *
     * @param timeoutMs {@code offsets.commit.timeout.ms}: how long a write waits for its replication
     */
    public LocalGroups(BrokerCore core, GroupCoordinator coordinator, int timeoutMs) {
        this.core = core;
        this.coordinator = coordinator;
        this.led = new LedPartitions(core, OFFSETS, timeoutMs, coordinator::lead, coordinator::resign);
    }

    BrokerCore core() {
        return core;
    }

    /** The coordinator, which knows what the broker leads at this moment: nobody is answered from a lost leadership. */
    GroupCoordinator current() {
        led.refresh();
        return coordinator;
    }

    /** How many partitions {@code __consumer_offsets} has, by which groups are spread; 0 if there is no such topic. */
    int partitions() {
        return core.image().partitions(OFFSETS).size();
    }

    /** Lets time pass. */
    public void tick() {
        GroupCoordinator now = current();
        forgetVanished(now);
        now.tick();
    }

    /** A topic of the same name with another id is another topic. */
    private void forgetVanished(GroupCoordinator now) {
        if (core.image().endOffset() == topicsAsOf) {
            return;
        }
        topicsAsOf = core.image().endOffset();
        Set<String> vanished = new HashSet<>();
        topics.forEach((name, id) -> {
            if (!id.equals(core.image().topics().get(name))) {
                vanished.add(name);
            }
        });
        topics = Map.copyOf(core.image().topics());
        if (!vanished.isEmpty()) {
            now.forget(vanished);
        }
    }
}
