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

/** Tells in the server's log what the controller has made durable: who was fenced or elected, and how an ISR changed. In Kafka's words. */
final class ChangeNarrator {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeNarrator.class);

    private final Map<TopicPartition, PartitionRegistration> partitions = new HashMap<>();

    ChangeNarrator(MetadataImage atStart) {
        atStart.partitions().forEach(state -> partitions.put(state.id(), state));
    }

    void tell(MetadataRecord record) {
        if (record instanceof MetadataRecord.Partition changed) {
            Optional.ofNullable(partitions.put(changed.state().id(), changed.state()))
                    .ifPresent(before -> tell(before, changed.state()));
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

    private static void tell(PartitionRegistration before, PartitionRegistration now) {
        // The last replica of a reassignment may enter the ISR and be elected in one change.
        boolean unclean = now.leader() != PartitionRegistration.NO_LEADER
                && !before.isr().contains(now.leader())
                && !before.eligible().contains(now.leader())
                && !(before.leader() != PartitionRegistration.NO_LEADER
                        && before.target().contains(now.leader()));
        if (unclean) {
            LOG.warn("Setting new leader for partition {} to {} using an unclean election", now.id(), now.leader());
        }
        LOG.info(
                "{}partition change for {}: isr: {} -> {}, elr: {} -> {}, leader: {} -> {}, leaderEpoch: {} -> {}",
                unclean ? "UNCLEAN " : "",
                now.id(),
                before.isr(),
                now.isr(),
                before.eligible(),
                now.eligible(),
                before.leader(),
                now.leader(),
                before.leaderEpoch(),
                now.leaderEpoch());
    }
}
