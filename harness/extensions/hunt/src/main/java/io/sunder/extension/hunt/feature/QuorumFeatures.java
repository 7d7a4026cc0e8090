package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.template.EpisodeProperty.COMBINED;
import static io.sunder.extension.hunt.template.EpisodeProperty.PARTIAL_BOOTSTRAP;
import static io.sunder.extension.hunt.template.EpisodeProperty.QUORUM;

import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.workloads.workload.Workload;
import java.util.List;
import java.util.function.Predicate;

/** The controller quorum of an episode's cluster. */
final class QuorumFeatures {
    private static final Predicate<Target> KAFKA = Features.kafkaSince("3.3.0");
    private static final Predicate<Target> DYNAMIC = Features.kafkaSince("3.9.0");
    private static final String ONE_QUORUM = "A cluster has one quorum.";
    private static final String ELECTION_TIMEOUT = "controller.quorum.election.timeout.ms";
    private static final int ELECTION_TIMEOUT_MS = 200;

    static final List<Feature> ALL = List.of(
            Feature.of(
                            CLUSTER,
                            "combined-nodes",
                            8,
                            (episode, draws) ->
                                    controllers(episode, 3).nodeProperty(Topology.ROLES_PROPERTY, "broker,controller"))
                    .providing(QUORUM, COMBINED)
                    .onlyOn(KAFKA),
            Feature.of(CLUSTER, "three-controllers", 14, (episode, draws) -> controllers(episode, 3))
                    .excluding(ONE_QUORUM, QUORUM)
                    .providing(QUORUM)
                    .onlyOn(KAFKA),
            Feature.of(CLUSTER, "five-controllers", 4, (episode, draws) -> controllers(episode, 5))
                    .excluding(ONE_QUORUM, QUORUM)
                    .providing(QUORUM)
                    .onlyOn(KAFKA),
            Feature.of(CLUSTER, "first-candidate", 100, (episode, draws) -> firstCandidate(episode))
                    .needing(QUORUM)
                    .excluding("It sets a property of node 101, which has no process of its own there.", COMBINED)
                    .onlyOn(DYNAMIC.and(Features.kafkaSince("4.0.0").negate())),
            Feature.of(CLUSTER, "partial-bootstrap", 30, (episode, draws) -> partialBootstrap(episode))
                    .needing(QUORUM)
                    .providing(PARTIAL_BOOTSTRAP)
                    .onlyOn(DYNAMIC),
            Feature.of(CLUSTER, "metadata-snapshots", 20, QuorumFeatures::snapshots)
                    .onlyOn(KAFKA),
            Feature.of(CLIENTS, "metadata-writes", 70, QuorumFeatures::metadataWrites)
                    .needing(QUORUM));

    private QuorumFeatures() {}

    /** A failover takes less than a second, so that an episode has time for several. */
    private static EpisodeBuilder controllers(EpisodeBuilder episode, int count) {
        return episode.changeCluster(cluster -> cluster.withControllers(count))
                .nodeProperty("controller.quorum.fetch.timeout.ms", 700)
                .nodeProperty(ELECTION_TIMEOUT, ELECTION_TIMEOUT_MS)
                .nodeProperty("controller.quorum.election.backoff.max.ms", 100);
    }

    /**
     * Lets one controller stand alone in the first election. Without pre-votes (KIP-996), a second candidate can depose
     * the winner before it has committed the voter set, and a broker that has fetched that then never registers
     * (kafka-voters-lost).
     */
    private static void firstCandidate(EpisodeBuilder episode) {
        episode.nodeProperty(ELECTION_TIMEOUT, 500).nodeProperty(ELECTION_TIMEOUT + "@101", ELECTION_TIMEOUT_MS);
    }

    /**
     * Whichever controller leads, one of the brokers can reach it only through the endpoint that another one returns.
     */
    private static void partialBootstrap(EpisodeBuilder episode) {
        episode.nodeProperty(QuorumSettings.BOOTSTRAP_SERVERS + "@1", "102,103")
                .nodeProperty(QuorumSettings.BOOTSTRAP_SERVERS + "@2", "101,103")
                .nodeProperty(QuorumSettings.BOOTSTRAP_SERVERS + "@3", "101,102");
    }

    private static void metadataWrites(EpisodeBuilder episode, RandomDraws draws) {
        int rate = draws.oneOf(10, 50, 100);
        episode.changeWorkload(load -> load.with(Workload.METADATA_RATE, rate));
    }

    /** A node that restarts then loads a snapshot, and a broker with an empty disk fetches one. */
    private static void snapshots(EpisodeBuilder episode, RandomDraws draws) {
        episode.nodeProperty("metadata.log.max.record.bytes.between.snapshots", draws.oneOf(1_000, 4_000));
    }
}
