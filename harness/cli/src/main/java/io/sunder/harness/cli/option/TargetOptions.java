package io.sunder.harness.cli.option;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.cli.option.Converters.NameValue;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.scenario.Overrides;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that override the system under test and its properties. A hunt has only these. */
public final class TargetOptions {
    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description =
                    "The system under test: kafka, kafka:VERSION (3.3 or later), target-broker, a target file (FILE.yaml, kfake, tansu,"
                            + " tansu-s3, redpanda, automq), or an existing cluster (bootstrap:HOST:PORT).")
    private Optional<String> target = Optional.empty();

    @Option(
            names = "--kafka-home",
            paramLabel = "DIR",
            description = "Run this build of Kafka (a directory that contains libs/).")
    private Optional<Path> kafkaHome = Optional.empty();

    @Option(
            names = "--property",
            paramLabel = "KEY=VALUE",
            description =
                    "Set a node property, overriding the scenario; may be repeated. For an existing cluster: a client property for TLS or SASL.")
    private List<NameValue> properties = new ArrayList<>();

    @Option(
            names = "--defect",
            paramLabel = "DEFECT",
            description =
                    "Run the built-in broker with this planted defect (see 'sunder list defects'), or Kafka with this mutant; may be repeated.")
    private List<String> defects = new ArrayList<>();

    /** Returns their overrides, or throws a {@link UsageException} if they contradict each other. */
    public Overrides overrides() {
        if (target.isPresent() && kafkaHome.isPresent()) {
            throw new UsageException("--target cannot be combined with --kafka-home");
        }
        Overrides overrides = Overrides.NONE.properties("--property", NameValue.map(properties));
        if (!defects.isEmpty()) {
            return DefectCatalogue.plant(overrides, plantedDefects());
        } else if (kafkaHome.isPresent()) {
            return overrides.target("--kafka-home", "kafka-home:" + kafkaHome.get());
        }
        return target.map(name -> overrides.target("--target", name)).orElse(overrides);
    }

    /** Returns the ids of the defects in their canonical spelling. */
    private List<String> plantedDefects() {
        List<String> ids = UsageException.wrapInvalid(
                () -> defects.stream().map(DefectCatalogue::canonicalId).toList());
        String build = DefectCatalogue.targetWith(ids);
        if (kafkaHome.isPresent() || !target.orElse(build).equals(build)) {
            throw new UsageException(
                    "--defect needs --target " + build + ": no other target has " + String.join(", ", ids));
        }
        return ids;
    }
}
