package io.sunder.harness.run.plan;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.Scenario;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** The {@code metadata.version} of a scenario, and what conflicts with it. */
public final class MetadataLevel {
    private static final String UNSTABLE_FEATURES = "unstable.feature.versions.enable";

    private MetadataLevel() {}

    /**
     * Returns the level with which the nodes are formatted: the scenario's, or else the highest that all of its targets
     * support if one of them has only static quorums. Empty stands for the target's default.
     */
    static Optional<Integer> of(Scenario scenario, Target target) {
        return Optional.ofNullable(scenario.cluster().features().get(QuorumSettings.METADATA_VERSION))
                .or(() -> Stream.concat(Stream.of(target), scenario.faultSupport().additionalTargets().stream())
                        .flatMap(each -> each instanceof ApacheKafka kafka
                                ? new KafkaValues(kafka)
                                        .staticMetadataLevel().stream().boxed()
                                : Stream.empty())
                        .min(Comparator.naturalOrder()));
    }

    /** Returns the first conflict. */
    public static Optional<String> problem(Scenario scenario, Target target) {
        ClusterSettings cluster = scenario.cluster();
        if (cluster.properties().keySet().stream()
                .map(ClusterSpec::name)
                .anyMatch(QuorumSettings.METADATA_VERSION::equals)) {
            return Optional.of("metadata.version belongs among its 'features', not among its 'properties'");
        }
        Integer level = of(scenario, target).orElse(null);
        if (level == null) {
            return Optional.empty();
        }
        if (!(target instanceof ApacheKafka release)) {
            return Optional.of("its metadata.version needs Apache Kafka, started by Sunder");
        }
        KafkaValues kafka = new KafkaValues(release);
        OptionalInt max = Boolean.parseBoolean(cluster.properties().get(UNSTABLE_FEATURES))
                ? OptionalInt.empty()
                : kafka.maxMetadataLevel();
        if (cluster.features().containsKey(QuorumSettings.METADATA_VERSION)
                && (level < kafka.minMetadataLevel() || level > max.orElse(level))) {
            return Optional.of("its metadata.version is " + level + ", but the target supports the levels from "
                    + kafka.minMetadataLevel() + (max.isPresent() ? " to " + max.getAsInt() : " on"));
        }
        if (level < LogDirs.FIRST_METADATA_LEVEL
                && LogDirs.of(cluster.properties()).areSeveral()) {
            return Optional.of(
                    "several log directories need metadata.version " + LogDirs.FIRST_METADATA_LEVEL + " or higher");
        }
        boolean needsDynamicQuorum = cluster.properties().keySet().stream()
                        .map(ClusterSpec::name)
                        .anyMatch(QuorumSettings.BOOTSTRAP_SERVERS::equals)
                || scenario.faults().stream()
                        .anyMatch(spec -> spec.fault()
                                .declaration()
                                .requirements()
                                .contains(new Requirement.Has(Capability.DYNAMIC_QUORUM)));
        return level < QuorumSettings.FIRST_DYNAMIC_LEVEL && needsDynamicQuorum
                ? Optional.of("voter changes and bootstrap servers need metadata.version "
                        + QuorumSettings.FIRST_DYNAMIC_LEVEL + " or higher, and so Kafka 3.9")
                : Optional.empty();
    }
}
