package io.sunder.harness.scenario;

import io.sunder.harness.broker.Security;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.scenario.Scenario.Limits;
import io.sunder.histories.history.FollowerLimit;
import io.sunder.histories.history.Percentile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a {@link Scenario} as YAML. {@link ScenarioFile} reads it back as an equal scenario, except that secrets are
 * masked and times are truncated to milliseconds.
 */
public final class ScenarioWriter {
    private static final int WIDTH = 140;

    private ScenarioWriter() {}

    /**
     * Returns the file that a run saves: the scenario's document with its comments, and with its secrets masked. A
     * generated document is written in full, and so is one with a secret elsewhere than in Kafka's settings.
     */
    public static String file(Scenario scenario) {
        Map<String, String> secrets = settings(scenario);
        secrets.entrySet().removeAll(settings(ScenarioSecrets.masked(scenario)).entrySet());
        boolean onlyInSettings = secrets.keySet().stream()
                .allMatch(path -> path.matches("properties\\..+|topics|workload\\.(producer|consumer)"));
        ScenarioDocument document = scenario.document();
        return (onlyInSettings && !document.isGenerated())
                ? portable(scenario).maskingSettings().text()
                : document.comments() + text(scenario);
    }

    /** Returns the file as its author wrote it, if it has been edited since, is valid, and has no secrets. */
    public static Optional<String> fileBeforeEdits(Scenario scenario) {
        return scenario.document()
                .beforeEdits()
                .flatMap(ScenarioDocument::compileIfValid)
                .filter(written -> ScenarioSecrets.masked(written).equals(written))
                .map(written -> written.document().text());
    }

    /** Returns the scenario's document with the values that it took from its place, so that any file can hold it. */
    public static ScenarioDocument portable(Scenario scenario) {
        List<String> jars =
                scenario.cluster().jvm().jars().stream().map(Path::toString).toList();
        ScenarioDocument own =
                jars.isEmpty() ? scenario.document() : scenario.document().with("jvm.jars", jars);
        ScenarioDocument named = own.with("name", scenario.name());
        ScenarioDocument placed = scenario.workload()
                .application()
                .map(application -> named.with("workload.directory", application.directory()))
                .orElse(named);
        return (!scenario.startsNodes()
                        && placed.at("topics").filter(placed::isFromLibrary).isPresent())
                ? placed.withTopics(scenario.topics())
                : placed;
    }

    /** Returns the YAML with all defaults written out and {@link SecretSettings} masked. */
    public static String text(Scenario scenario) {
        return textWithSecrets(ScenarioSecrets.masked(scenario));
    }

    /**
     * Returns what a scenario tests, including its secrets, by paths such as {@code workload.rate}. A value that is not
     * a scalar is JSON. Omits the description, the seed and the target, and also the directory of an application and
     * the working directory in the path of a jar, which may differ between machines.
     */
    public static Map<String, String> settings(Scenario scenario) {
        Map<String, Object> entries = entries(scenario);
        entries.keySet().removeAll(List.of("about", "seed", "target", TakenFrom.KEY.name()));
        scenario.takenFrom()
                .map(TakenFrom::untested)
                .filter(all -> !all.isEmpty())
                .ifPresent(all -> entries.put("untested", all));
        Map<String, String> settings = new TreeMap<>();
        entries.forEach((key, value) -> {
            if (value instanceof Map<?, ?> mapping) {
                mapping.forEach((name, inner) -> settings.put(key + "." + name, json(inner)));
            } else {
                settings.put(key, json(value));
            }
        });
        scenario.workload()
                .application()
                .map(application -> application.directory().toString())
                .ifPresent(directory -> settings.replaceAll((path, value) -> value.replace(directory, "")));
        settings.computeIfPresent(
                "jvm.jars", (_, jars) -> jars.replace(Path.of("").toAbsolutePath() + "/", ""));
        return settings;
    }

    private static String json(Object value) {
        return value instanceof String text
                ? text
                : JsonMapper.shared()
                        .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                        .writeValueAsString(value);
    }

    /** Like {@link #text}, with the secrets, for immediate use. It must never be written to a file. */
    public static String textWithSecrets(Scenario scenario) {
        return yaml(entries(scenario));
    }

    private static Optional<Map<String, Object>> nodes(Scenario scenario) {
        Map<String, Object> roles = new LinkedHashMap<>();
        for (NamedSelector name : scenario.schedule().nodes()) {
            roles.put(name.name(), name.role().yaml());
        }
        return YamlMapping.unless(Map.of(), roles);
    }

    /** Returns the YAML of some {@link #entries}. */
    public static String yaml(Map<String, Object> entries) {
        DumpSettings settings = DumpSettings.builder()
                .setDefaultFlowStyle(FlowStyle.AUTO)
                .setWidth(WIDTH)
                .setDereferenceAliases(true) // equal scenarios have the same text, whichever lists they share
                .build();
        return new Dump(settings).dumpToString(entries);
    }

    /** Returns a new mapping with every key of a scenario, including its secrets. */
    public static Map<String, Object> entries(Scenario scenario) {
        ClusterSettings cluster = scenario.cluster();
        Limits limits = scenario.limits();
        return YamlMapping.of(
                "name",
                scenario.name(),
                "about",
                YamlMapping.unless("", scenario.about()),
                "target",
                scenario.namedTarget().name(),
                "brokers",
                cluster.brokers(),
                "controllers",
                cluster.controllers(),
                "defaults",
                YamlMapping.unless(Defaults.SUNDER, cluster.defaults()),
                "properties",
                sorted(cluster.properties()),
                "security",
                YamlMapping.unless(Security.NONE, cluster.security())
                        .map(security -> YamlMapping.of("tls", security.tls(), "sasl", security.sasl())),
                "jvm",
                YamlMapping.unless(NodeJvm.DEFAULT, cluster.jvm()).map(NodeJvm::yaml),
                "images",
                sorted(cluster.images()),
                "features",
                sorted(cluster.features()),
                "topics",
                scenario.topics().stream().map(TopicSpec::entries).toList(),
                "workload",
                WorkloadParser.entries(scenario.workload()),
                "time-limit",
                Optional.of(limits.time())
                        .filter(time ->
                                !scenario.endsWithSteps() || scenario.nemesis().isPresent()),
                "after-last-heal",
                limits.afterLastHeal(),
                "recovery-limit",
                limits.recovery(),
                "min-acknowledged",
                limits.minAcknowledged(),
                "unavailable-limit",
                limits.unavailable(),
                "max-unavailable",
                limits.maxUnavailable(),
                "max-send-latency",
                latencies(limits.maxSendLatency()),
                FollowerLimit.LAG.key(),
                followers(limits, FollowerLimit.LAG),
                FollowerLimit.OUT_OF_ISR.key(),
                followers(limits, FollowerLimit.OUT_OF_ISR),
                FollowerLimit.CATCH_UP.key(),
                followers(limits, FollowerLimit.CATCH_UP),
                "trace-limit-mb",
                YamlMapping.unless(Scenario.Limits.UNLIMITED_TRACE, limits.traceMb()),
                "allow-missing-evidence",
                YamlMapping.unless(false, limits.allowMissingEvidence()),
                UncheckedSettings.KEY,
                YamlMapping.unless(List.of(), limits.unchecked().patterns()),
                "seed",
                scenario.seed(),
                "require",
                Optional.of(scenario.requirements().written()).filter(words -> !words.isEmpty()),
                "contract",
                sorted(scenario.requirements().assumed()),
                "nodes",
                nodes(scenario),
                "faults",
                scenario.schedule().yaml(limits.time()),
                "nemesis",
                scenario.nemesis().map(nemesis -> nemesis.yaml()),
                "expect",
                scenario.expected().toYaml(),
                TakenFrom.KEY.name(),
                scenario.takenFrom().map(TakenFrom::yaml));
    }

    /** Sorts the entries so that equal scenarios are written identically. An empty map is omitted. */
    private static Optional<Map<String, ?>> sorted(Map<String, ?> values) {
        return values.isEmpty() ? Optional.empty() : Optional.of(new TreeMap<>(values));
    }

    private static Optional<Map<String, ?>> followers(Scenario.Limits limits, FollowerLimit limit) {
        return sorted(limits.followers().getOrDefault(limit, Map.of()).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> DurationText.format(each.getValue()))));
    }

    private static Optional<Map<String, ?>> latencies(Map<Percentile, Duration> limits) {
        return sorted(limits.entrySet().stream()
                .collect(Collectors.toMap(
                        limit -> limit.getKey().json(), limit -> DurationText.format(limit.getValue()))));
    }
}
