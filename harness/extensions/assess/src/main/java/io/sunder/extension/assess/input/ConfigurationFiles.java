package io.sunder.extension.assess.input;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.Requirements;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a {@link Configuration} from Strimzi resources, Compose files, properties or a scenario. */
public final class ConfigurationFiles {

    /** The start of a line of YAML that none of the supported properties files has. */
    private static final Pattern YAML_KEY =
            Pattern.compile("(?m)^\\s*\\{?\\s*\"?(apiVersion|services|name)\"?:(\\s|$)");

    private static final Pattern TEMPLATE =
            Pattern.compile("\\{\\{-?\\s*(\\.Values|\\.Release|include|if|range|with)\\b");

    private ConfigurationFiles() {}

    /**
     * Reads files, and the {@code .env}, {@code env_file} and mounted properties of a Compose file among them.
     *
     * @param target replaces the release that the files name
     * @throws ScenarioException with the file, the line and a remedy, if they cannot be tested
     */
    public static Configuration read(List<Path> files, Optional<String> target) {
        DeclaredCluster deployment = new DeclaredCluster();
        StrimziResources strimzi = new StrimziResources(deployment);
        PropertiesFiles properties = new PropertiesFiles(deployment);
        for (Path file : files) {
            String text = text(file);
            if (!file.toString().matches(".*\\.(ya?ml|json)")
                    && !YAML_KEY.matcher(text).find()) {
                if (!properties.add(file.toString(), text)) {
                    throw unknownFormat(file + ":1");
                }
                continue;
            }
            for (YamlValue document : documents(file, text)) {
                if (StrimziResources.isResource(document)) {
                    strimzi.add(document);
                } else if (ComposeFile.isOne(document)) {
                    new ComposeFile(file, deployment).read(document);
                } else if (YamlPath.find(document, "name").isPresent() && files.size() == 1) {
                    return ofScenario(file, text, target);
                } else {
                    throw unknownFormat(document.location());
                }
            }
        }
        finish(deployment, strimzi::finish, files);
        finish(deployment, properties::finish, files);
        return new DeploymentScenario(deployment, files.get(0).toString()).configuration(target);
    }

    /** Tolerates bytes that are not UTF-8, since the comments of properties may be in ISO 8859-1. */
    static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replaceFirst("^\\uFEFF", "");
        } catch (IOException e) {
            throw new ScenarioException(file.toString(), "cannot be read: " + IoReason.of(e));
        }
    }

    private static void finish(DeclaredCluster deployment, Runnable reader, List<Path> files) {
        int before = deployment.nodes.size();
        reader.run();
        if (before > 0 && deployment.nodes.size() > before) {
            throw new ScenarioException(
                    files.get(0).toString(), "files of two formats describe nodes; assess one cluster at a time");
        }
    }

    private static List<YamlValue> documents(Path file, String text) {
        Matcher template = TEMPLATE.matcher(text);
        if (template.find()) {
            throw new ScenarioException(
                    file + ":" + text.substring(0, template.end()).lines().count(),
                    "this is a template of Helm; assess the output of 'helm template'");
        }
        return YamlValue.parseAll(file.toString(), text).stream()
                .filter(document -> !YamlPath.isNull(document))
                .toList();
    }

    private static ScenarioException unknownFormat(String origin) {
        return new ScenarioException(
                origin,
                "unknown format; Strimzi resources, a Compose file, the properties of a node or of Kafka's Java client,"
                        + " or one scenario without other files were expected");
    }

    private static Configuration ofScenario(Path file, String text, Optional<String> target) {
        Overrides overrides =
                target.map(name -> Overrides.NONE.target("--target", name)).orElse(Overrides.NONE);
        Scenario written = ScenarioFile.parse(file.toString(), text, overrides);
        Scenario scenario = new Scenario(
                written.name(),
                written.about(),
                written.target(),
                written.cluster(),
                written.topics(),
                written.workload(),
                written.limits(),
                written.seed(),
                Requirements.DEFAULT,
                Schedule.of(List.of()),
                Optional.empty(),
                ExpectedVerdict.VALID);
        List<Privilege> privileges =
                Privileges.of(scenario.withTarget(target.isPresent() ? "kafka" : written.target()));
        if (!privileges.isEmpty() || !scenario.withoutSecrets().equals(scenario)) {
            throw new ScenarioException(
                    file.toString(),
                    "an assessment runs no program, loads no class and saves no secret of its files; remove those\n"
                            + Privilege.describe(privileges));
        }
        Notes notes = new Notes();
        if (!scenario.equals(written)) {
            notes.ignored("faults, require, contract, expect", "the scenario gives only the configuration");
        }
        return new Configuration(scenario, Map.of(), Set.of(), Map.of(), notes.list());
    }
}
