package io.sunder.harness.run;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.LogDirs;
import io.sunder.harness.target.QuorumSettings;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.Topology;
import java.util.List;

/** Finds the parts of a scenario that conflict with its {@code metadata.version}. */
final class MetadataVersionFit {
    private MetadataVersionFit() {}

    /** Returns one line for each problem. */
    static List<String> problems(Scenario scenario, Target target) {
        ClusterSettings cluster = scenario.cluster();
        if (cluster.properties().keySet().stream()
                .map(ClusterSpec::name)
                .anyMatch(QuorumSettings.METADATA_VERSION::equals)) {
            return List.of("metadata.version belongs among its 'features', not among its 'properties'");
        }
        Integer level = cluster.features().get(QuorumSettings.METADATA_VERSION);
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
                        + QuorumSettings.FIRST_DYNAMIC_LEVEL + " or higher")
                : List.of();
    }
}
