package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.template.EpisodeProperty.CLIENT_GROUPS;
import static io.sunder.extension.hunt.template.EpisodeProperty.LONG_TIMEOUTS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHORT_REPLICA_LAG;
import static io.sunder.extension.hunt.template.EpisodeProperty.SIMULATION;
import static io.sunder.extension.hunt.template.EpisodeProperty.SMALL_SEND_BUFFERS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SPARE_BROKER;

import io.sunder.extension.hunt.template.EpisodeDraw;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.workloads.workload.ClientGroups;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The ways in which a production cluster differs from the small and fast one that most episodes have. */
final class ProductionFeatures {

    private static final Predicate<Target> KAFKA = Features.kafkaSince("3.3.0");

    static final List<Feature> ALL = List.of(
            // On real nodes, waiting for these timeouts would take most of a hunt's time.
            Feature.of(CLUSTER, "long-timeouts", 8, ProductionFeatures::longTimeouts)
                    .needing(SIMULATION)
                    .excluding("Both set `replica.lag.time.max.ms`.", SHORT_REPLICA_LAG)
                    .providing(LONG_TIMEOUTS),
            Feature.of(
                            CLUSTER,
                            "fetcher-threads",
                            15,
                            (episode, draws) -> episode.nodeProperty("num.replica.fetchers", draws.oneOf(2, 3)))
                    .onlyOn(KAFKA),
            // Kafka divides the slots among eight shards, so followers and consumers compete for one or have none.
            Feature.of(
                            CLUSTER,
                            "few-fetch-sessions",
                            12,
                            (episode, draws) -> episode.nodeProperty(
                                    "max.incremental.fetch.session.cache.slots", draws.oneOf(0, 8, 8)))
                    .onlyOn(KAFKA),
            Feature.of(CLUSTER, "racks", 4, (episode, draws) -> episode.addSecondBrokerToEachRack())
                    .excluding("Both define broker 4.", SPARE_BROKER)
                    .onlyOn(KAFKA),
            Feature.of(CLIENTS, "lagging-consumers", 15, ProductionFeatures::laggingConsumers),
            Feature.of(
                            CLIENTS,
                            "client-groups",
                            15,
                            (episode, draws) -> episode.changeWorkload(ProductionFeatures::grouped))
                    .excluding("These episodes have too few clients for two groups.", SMALL_SEND_BUFFERS)
                    .providing(CLIENT_GROUPS));

    private ProductionFeatures() {}

    /** A broker is back before it is fenced, and a follower before it leaves the ISR. Half have Kafka's own values. */
    private static void longTimeouts(EpisodeBuilder episode, RandomDraws draws) {
        if (draws.happens(0.5)) {
            Map<String, String> defaults = KafkaConfiguration.kafkaDefaults();
            Stream.of("broker.session.timeout.ms", "broker.heartbeat.interval.ms", "replica.lag.time.max.ms")
                    .forEach(name -> episode.nodeProperty(name, Objects.requireNonNull(defaults.get(name))));
        } else {
            episode.nodeProperty("broker.session.timeout.ms", draws.oneOf(900, 5_000, 5_000))
                    .nodeProperty("replica.lag.time.max.ms", draws.oneOf(1_000, 5_000, 5_000));
        }
    }

    /** Deals out one client of each kind to each group, as far as the workload has them. */
    private static WorkloadSettings grouped(WorkloadSettings load) {
        SortedMap<String, Map<String, Integer>> sizes = new TreeMap<>();
        for (Setting<Integer> kind : WorkloadSettings.clientKinds()) {
            EpisodeDraw.CLIENT_GROUPS.stream()
                    .limit(load.has(kind) ? load.get(kind) : 0)
                    .forEach(group ->
                            sizes.computeIfAbsent(group, _ -> new TreeMap<>()).put(kind.key(), 1));
        }
        return load.with(Workload.CLIENT_GROUPS, new ClientGroups(sizes));
    }

    /** They read old segments while the faults truncate and move the log. */
    private static void laggingConsumers(EpisodeBuilder episode, RandomDraws draws) {
        Duration start = Duration.ofMillis(draws.oneOf(500, 1_500));
        int share = draws.oneOf(2, 4);
        episode.changeWorkload(load -> load.with(Workload.CONSUMER_START, start)
                .with(Workload.CONSUMER_RATE, Math.max(1, load.get(Workload.RATE) / share)));
    }
}
