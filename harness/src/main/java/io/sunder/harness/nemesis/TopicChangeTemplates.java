package io.sunder.harness.nemesis;

import static io.sunder.harness.nemesis.FaultTemplate.background;
import static io.sunder.harness.nemesis.FaultTemplate.hunt;
import static io.sunder.harness.nemesis.Precondition.DELETED_RECORDS;
import static io.sunder.harness.nemesis.Precondition.GROWING_TOPIC;
import static io.sunder.harness.nemesis.Precondition.RECREATED_TOPIC;
import static io.sunder.harness.nemesis.Precondition.SPARE_BROKER;

import io.sunder.harness.fault.AddPartitionsFault;
import io.sunder.harness.fault.DeleteRecordsFault;
import io.sunder.harness.fault.KillFault;
import io.sunder.harness.fault.PauseFault;
import io.sunder.harness.fault.RecreateTopicFault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.ShuffleReplicasFault;
import java.time.Duration;
import java.util.List;

/** The faults of a hunt that change its topic: its partitions, their replicas, their records and its id. */
final class TopicChangeTemplates {
    private static final Selector SPARE = new Selector.ById(4);

    static final List<FaultTemplate> ALL = List.of(
            hunt("add-partitions", 80, GROWING_TOPIC, d -> new AddPartitionsFault(d.topic(), d.oneOf(1, 3, 6), true)),
            hunt(
                    "delete-records",
                    80,
                    DELETED_RECORDS,
                    d -> new DeleteRecordsFault(d.topic(), true, d.oneOf(0, 0, 1, 3))),
            hunt("recreate-topic", 80, RECREATED_TOPIC, d -> new RecreateTopicFault(d.topic())),
            background(
                    "moving-replicas",
                    100,
                    SPARE_BROKER,
                    d -> new ShuffleReplicasFault(d.topic(), Duration.ofMillis(d.oneOf(400, 800)))),
            // Other templates choose among the brokers 1 to 3.
            hunt("kill-spare", 15, SPARE_BROKER, d -> new KillFault(SPARE)),
            hunt("pause-spare", 15, SPARE_BROKER, d -> new PauseFault(SPARE)));

    private TopicChangeTemplates() {}
}
