package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.DELETED_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROWING_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.RECREATED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.RESIZABLE_SEGMENTS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SPARE_BROKER;
import static io.sunder.extension.hunt.template.FaultTemplate.background;
import static io.sunder.extension.hunt.template.FaultTemplate.chain;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;
import static io.sunder.extension.hunt.template.FaultTemplate.last;

import io.sunder.extension.kafka.admin.AddPartitionsFault;
import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.extension.kafka.admin.DeleteRecordsFault;
import io.sunder.extension.kafka.admin.RecreateTopicFault;
import io.sunder.extension.kafka.admin.ShuffleReplicasFault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import java.time.Duration;
import java.util.List;
import java.util.Map;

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
            chain("recreate-behind-broker", 40, RECREATED_TOPIC, TopicChangeTemplates::recreateBehindBroker),
            background(
                    "moving-replicas",
                    100,
                    SPARE_BROKER,
                    d -> new ShuffleReplicasFault(d.topic(), Duration.ofMillis(d.oneOf(400, 800)), true)),
            // It is last, because an election would start a follower again that has given up.
            last("smaller-segments", 50, RESIZABLE_SEGMENTS, TopicChangeTemplates::smallerSegments),
            // Other templates choose among the brokers 1 to 3.
            hunt("kill-spare", 15, SPARE_BROKER, d -> new KillFault(SPARE)),
            hunt("pause-spare", 15, SPARE_BROKER, d -> new PauseFault(SPARE)));

    private TopicChangeTemplates() {}

    /** The follower leaves the ISR, and then fetches more in one response than a segment may hold. */
    private static FaultChain smallerSegments(EpisodeDraw d) {
        return FaultChain.of(LinkFault.between(new Cut(), Direction.BOTH, d.follower, d.leader))
                .lasting(2_200)
                .and(ConfigFault.ofTopic(d.topic(), Map.of("internal.segment.bytes", "500")))
                .delayed(1_900)
                .lasting(900);
    }

    /**
     * Lets a broker apply the deletion and the creation of the topic in one step. The new topic sets {@code
     * min.insync.replicas}, so that step also clears its eligible leader replicas (KIP-966).
     */
    private static FaultChain recreateBehindBroker(EpisodeDraw d) {
        return FaultChain.of(EventTemplates.hold("Fetch", Direction.REQUEST, d.broker, d.controller))
                .lasting(2_000)
                .and(new RecreateTopicFault(d.topic()))
                .delayed(600)
                .lasting(100);
    }
}
