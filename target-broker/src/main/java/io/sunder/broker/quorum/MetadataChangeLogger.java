package io.sunder.broker.quorum;

import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.PartitionRegistration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs durable metadata changes (fencing, elections, ISR changes) in Kafka's wording. */
final class MetadataChangeLogger {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataChangeLogger.class);

    private final Map<TopicPartition, PartitionRegistration> partitions = new HashMap<>();

    MetadataChangeLogger(MetadataImage initial) {
        initial.partitions().forEach(state -> partitions.put(state.id(), state));
    }

    void log(MetadataRecord record) {
        if (record instanceof MetadataRecord.Partition changed) {
            Optional.ofNullable(partitions.put(changed.state().id(), changed.state()))
                    .ifPresent(before -> log(before, changed.state()));
        } else if (record instanceof MetadataRecord.Broker changed) {
            BrokerState broker = changed.state();
            LOG.info(
                    "Broker {} with epoch {} is {}{}",
                    broker.id(),
                    broker.epoch(),
                    broker.fenced() ? "fenced" : "unfenced",
                    broker.shuttingDown() ? ", in controlled shutdown" : "");
        } else if (record instanceof MetadataRecord.Topic topic) {
            LOG.info("Created topic {} with topic ID {}", topic.name(), topic.id());
        } else if (record instanceof MetadataRecord.TopicRemoved topic) {
            partitions.keySet().removeIf(id -> id.topic().equals(topic.name()));
            LOG.info("Removed topic {}", topic.name());
        }
    }

    private static void log(PartitionRegistration before, PartitionRegistration after) {
        // The last replica of a reassignment can join the ISR and be elected in a single change.
        boolean unclean = after.leader() != PartitionRegistration.NO_LEADER
                && !before.isr().contains(after.leader())
                && !before.eligible().contains(after.leader())
                && !(before.leader() != PartitionRegistration.NO_LEADER
                        && before.target().contains(after.leader()));
        if (unclean) {
            LOG.warn("Setting new leader for partition {} to {} using an unclean election", after.id(), after.leader());
        }
        LOG.info(
                "{}partition change for {}: isr: {} -> {}, elr: {} -> {}, leader: {} -> {}, leaderEpoch: {} -> {}",
                unclean ? "UNCLEAN " : "",
                after.id(),
                before.isr(),
                after.isr(),
                before.eligible(),
                after.eligible(),
                before.leader(),
                after.leader(),
                before.leaderEpoch(),
                after.leaderEpoch());
    }
}
