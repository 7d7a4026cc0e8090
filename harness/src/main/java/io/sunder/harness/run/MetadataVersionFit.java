package io.sunder.harness.run;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.KafkaValues;
import io.sunder.harness.target.LogDirs;
import io.sunder.harness.target.QuorumSettings;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.Topology;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the parts of a scenario that conflict with its {@code metadata.version}. */
final class MetadataVersionFit {
    private MetadataVersionFit() {}

    /**
     * Returns the level with which the nodes are formatted: the scenario's, or else the highest that all of its targets
     * support if one of them has only static quorums. Empty stands for the target's default.
     */
    static Optional<Integer> level(Scenario scenario, Target target) {
        return Optional.ofNullable(scenario.cluster().features().get(QuorumSettings.METADATA_VERSION))
                .or(() -> Stream.concat(
                                Stream.of(target), RunSettings.faultSupport(scenario).additionalTargets().stream())
                        .flatMap(each -> each instanceof ApacheKafka kafka
                                ? new KafkaValues(kafka)
                                        .staticMetadataLevel().stream().boxed()
                                : Stream.empty())
                        .min(Comparator.naturalOrder()));
    }

    /** Returns one line for each problem. */
    static List<String> problems(Scenario scenario, Target target) {
        ClusterSettings cluster = scenario.cluster();
        if (cluster.properties().keySet().stream()
                .map(ClusterSpec::name)
                .anyMatch(QuorumSettings.METADATA_VERSION::equals)) {
            return List.of("metadata.version belongs among its 'features', not among its 'properties'");
        }
        Integer level = level(scenario, target).orElse(null);
        if (level != null && !(target instanceof ApacheKafka)) {
            return List.of("its metadata.version needs Apache Kafka, started by Sunder");
        }
        if (level != null
                && level < LogDirs.FIRST_METADATA_LEVEL
                && LogDirs.of(cluster.properties()).areSeveral()) {
            return List.of(
                    "several log directories need metadata.version " + LogDirs.FIRST_METADATA_LEVEL + " or higher");
        }
        boolean needsDynamicQuorum = Topology.isCombined(cluster.properties())
                || cluster.properties().keySet().stream()
                        .map(ClusterSpec::name)
                        .anyMatch(QuorumSettings.BOOTSTRAP_SERVERS::equals)
                || scenario.faults().stream().anyMatch(spec -> spec.fault().changesVoters());
        return level != null && level < QuorumSettings.FIRST_DYNAMIC_LEVEL && needsDynamicQuorum
                ? List.of("voter changes, bootstrap servers and combined nodes need metadata.version "
                        + QuorumSettings.FIRST_DYNAMIC_LEVEL + " or higher, and so Kafka 3.9")
                : List.of();
    }
}
