package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.LARGE_BATCHES;
import static io.sunder.extension.hunt.template.EpisodeProperty.LARGE_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.PLAIN;
import static io.sunder.extension.hunt.template.EpisodeProperty.SLOW_TXNS;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;

import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The unusual settings of an episode's producers. */
final class ProducerFeatures {
    static final List<Feature> ALL = List.of(
            feature("many-producers", episode -> episode.changeWorkload(load -> load.with(Workload.PRODUCERS, 6))),
            feature("mixed-acks", ProducerFeatures::mixedAcks),
            // A share group keeps state for whole batches, and splits it if their records have different outcomes.
            Feature.of(CLIENTS, "large-batches", 50, (episode, draws) -> largeBatches(episode))
                    .excluding(
                            "It triples the load, and `flushes` gives these workloads large batches too.",
                            PLAIN,
                            COORDINATED)
                    .providing(LARGE_BATCHES),
            feature("single-record-batches", episode -> episode.producer("batch.size", 1))
                    .excluding("They ask for opposite sizes of batches.", LARGE_BATCHES),
            feature("long-request-timeout", episode -> episode.producer("request.timeout.ms", 4_000)),
            feature("short-delivery-timeout", ProducerFeatures::shortDeliveryTimeout)
                    .excluding(
                            "The producer refuses a delivery timeout below the sum of its linger time and request timeout.",
                            LARGE_BATCHES),
            feature("no-retries", ProducerFeatures::noRetries)
                    .excluding("Kafka refuses transactions without retries.", TXNS)
                    .excluding(
                            "Without retries, a split batch is overtaken (`kafka-reorder-after-split`).",
                            LARGE_RECORDS),
            // Most faults outlast this timeout, so the coordinator aborts transactions that are being committed.
            feature("short-transactions", episode -> episode.producer("transaction.timeout.ms", 1_000))
                    .needing(TXNS),
            // A delayed request can only harm a transaction that is open when it arrives.
            Feature.of(CLIENTS, "slow-transactions", 55, ProducerFeatures::slowTransactions)
                    .needing(TXNS)
                    .providing(SLOW_TXNS),
            Feature.of(CLIENTS, "changing-transactional-ids", 20, ProducerFeatures::changingIds)
                    .needing(TXNS));

    private ProducerFeatures() {}

    private static Feature feature(String name, Consumer<EpisodeBuilder> change) {
        return Feature.of(CLIENTS, name, 33, (episode, draws) -> change.accept(episode));
    }

    private static void slowTransactions(EpisodeBuilder episode, RandomDraws draws) {
        Duration time = Duration.ofMillis(draws.oneOf(150, 400));
        episode.changeWorkload(load -> load.with(TxnWorkload.PROCESSING_TIME, time));
    }

    private static void changingIds(EpisodeBuilder episode, RandomDraws draws) {
        int commits = draws.oneOf(2, 5);
        episode.changeWorkload(load -> load.with(TxnWorkload.COMMITS_PER_ID, commits));
    }

    private static void largeBatches(EpisodeBuilder episode) {
        episode.producer("linger.ms", 300)
                .changeWorkload(load -> load.with(Workload.RATE, 3 * load.get(Workload.RATE)));
    }

    private static void mixedAcks(EpisodeBuilder episode) {
        episode.changeWorkload(load -> load.with(Workload.PRODUCER_ACKS, List.of(Acks.ALL, Acks.LEADER)));
    }

    private static void shortDeliveryTimeout(EpisodeBuilder episode) {
        episode.producer("request.timeout.ms", 1_000).producer("delivery.timeout.ms", 1_100);
    }

    private static void noRetries(EpisodeBuilder episode) {
        episode.producer("enable.idempotence", false).producer("retries", 0);
    }
}
