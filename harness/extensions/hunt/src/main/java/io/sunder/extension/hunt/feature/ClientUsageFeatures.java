package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.template.EpisodeProperty.AUTO_COMMIT;
import static io.sunder.extension.hunt.template.EpisodeProperty.CONSUMER_PROTOCOL;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;
import static io.sunder.extension.hunt.template.EpisodeProperty.SIMULATION;
import static io.sunder.extension.hunt.template.EpisodeProperty.SMALL_SEND_BUFFERS;
import static io.sunder.extension.hunt.template.EpisodeProperty.TIERED;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;
import static io.sunder.extension.hunt.template.EpisodeProperty.UNREPLICATED_TOPIC;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;

/** The less common ways in which applications use Kafka's clients. */
final class ClientUsageFeatures {
    private static final int BATCH_BYTES = 4_096;

    /**
     * A record nearly fills a batch, whose buffer the producer reuses. It does not reuse the buffer of a larger one.
     */
    private static final int RECORD_BYTES = 3_900;

    static final List<Feature> ALL = List.of(
            Feature.of(CLIENTS, "small-send-buffers", 6, ClientUsageFeatures::smallSendBuffers)
                    .needing(SIMULATION)
                    .excluding("These episodes send too little to fill a socket.", COORDINATED, SHARES, TIERED)
                    .excluding("Both define the second topic.", UNREPLICATED_TOPIC)
                    .providing(SMALL_SEND_BUFFERS),
            Feature.of(CLIENTS, "flushes", 20, ClientUsageFeatures::flushes)
                    .excluding(
                            "Its linger time needs a delivery timeout within which no batch would expire.",
                            SMALL_SEND_BUFFERS),
            Feature.of(CLIENTS, "offset-committers", 30, ClientUsageFeatures::offsetCommitters)
                    .needing(TXNS)
                    .onlyOn(ApacheKafka.class::isInstance),
            Feature.of(CLIENTS, "slow-polls", 60, ClientUsageFeatures::slowPolls)
                    .needing(AUTO_COMMIT, CONSUMER_PROTOCOL));

    private ClientUsageFeatures() {}

    /** Batches expire while their request waits for the socket. Sequence numbers would reject a misplaced batch. */
    private static void smallSendBuffers(EpisodeBuilder episode, RandomDraws draws) {
        episode.addSecondTopic(3)
                .changeWorkload(load -> load.with(Workload.PRODUCERS, 1)
                        .with(Workload.PRODUCER_ACKS, List.of(Acks.LEADER))
                        .with(Workload.IN_FLIGHT, 600)
                        .with(Workload.RECORD_SIZE, RECORD_BYTES))
                .producer("batch.size", BATCH_BYTES)
                .producer("send.buffer.bytes", BATCH_BYTES)
                .producer("enable.idempotence", false)
                .producer("compression.type", "none")
                .producer("linger.ms", 5)
                .producer("request.timeout.ms", 1_000)
                .producer("delivery.timeout.ms", 1_100);
    }

    /** The producers linger for so long that mostly a flush sends their batches. */
    private static void flushes(EpisodeBuilder episode, RandomDraws draws) {
        int sends = draws.oneOf(20, 40);
        episode.changeWorkload(load -> load.with(Workload.SENDS_PER_FLUSH, sends))
                .producer("linger.ms", 300)
                .producer("delivery.timeout.ms", 5_000); // a short one would not allow that
    }

    private static void offsetCommitters(EpisodeBuilder episode, RandomDraws draws) {
        episode.changeWorkload(load -> load.with(TxnWorkload.OFFSET_COMMITTERS, 2));
    }

    /**
     * The other members fetch the committed offsets during the pause. With one record per poll, a member would fall
     * behind, and leave before it has reached its second partition.
     */
    private static void slowPolls(EpisodeBuilder episode, RandomDraws draws) {
        episode.changeWorkload(load -> load.with(GroupWorkload.POLL_PAUSE, Duration.ofMillis(300)))
                .consumer("auto.commit.interval.ms", 50)
                .consumer("max.poll.records", 50);
    }
}
