package io.sunder.harness.scenario;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.nemesis.NemesisSpec;
import io.sunder.harness.nemesis.ScheduleReader;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.Scenario.Limits;
import io.sunder.harness.yaml.ParseErrors;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.IoReason;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Parses a {@link Scenario} from YAML. The defaults are documented in {@code docs/reference/scenario-file.md}. */
public final class ScenarioFile {
    private static final Set<String> KEYS = Set.of(
            "name",
            "about",
            "target",
            "brokers",
            "controllers",
            "racks",
            "defaults",
            "properties",
            "images",
            "features",
            "topics",
            "workload",
            "time-limit",
            "after-last-heal",
            "recovery-limit",
            "min-acknowledged",
            "unavailable-limit",
            "max-unavailable",
            "trace-limit-mb",
            "seed",
            "claim",
            "faults",
            "nemesis",
            "expect",
            // These occur only in a run's schedule.yaml.
            "run",
            "not-injected");
    private static final Set<String> CLAIM_KEYS = Set.of(
            "acks",
            "idempotence",
            "isolation",
            "unclean-leader-election",
            "min-insync-replicas",
            "replication-factor",
            "cleanup-policy",
            "retention",
            "assignment",
            "follower-reads",
            "ordered-sends");

    private ScenarioFile() {}

    /**
     * Reads a file for {@link #parse(String, String)}.
     *
     * @throws ScenarioException if the file is missing, unreadable or not UTF-8 text
     */
    public static String text(Path file) {
        try {
            if (Files.isDirectory(file)) {
                throw new ScenarioException(file.toString(), "is a directory; a scenario file was expected");
            }
            return Files.readString(file);
        } catch (NoSuchFileException e) {
            throw new ScenarioException(file.toString(), "no such file");
        } catch (CharacterCodingException e) {
            throw new ScenarioException(file.toString(), "not UTF-8 text");
        } catch (IOException e) {
            throw new ScenarioException(file.toString(), "cannot be read: " + IoReason.of(e));
        }
    }

    /** Parses a scenario. {@code source} is the file name for error messages. */
    public static Scenario parse(String source, String text) {
        return parse(source, text, UnaryOperator.identity());
    }

    /** Parses a scenario with overrides of its cluster settings. Topics and faults are validated against the result. */
    public static Scenario parse(String source, String text, UnaryOperator<ClusterSettings> overrides) {
        return scenario(YamlValue.parse(source, text), overrides, false);
    }

    /**
     * Converts a YAML document to a scenario.
     *
     * @param asPlanned whether to read the {@code planned} form of the faults in a recorded schedule
     */
    static Scenario scenario(YamlValue root, UnaryOperator<ClusterSettings> overrides, boolean asPlanned) {
        ParseErrors errors = new ParseErrors();
        Entries file = new Entries(root, errors.entries(root, KEYS));
        var name = errors.read(() -> name(file.required("name")));
        var about = errors.read(() -> file.text("about", ""));
        var target =
                errors.read(() -> file.find("target").map(ScenarioFile::target).orElse("kafka"));
        var cluster = errors.read(() -> overrides.apply(cluster(file)));
        var topics = cluster.flatMap(nodes -> errors.read(() -> TopicSpec.parse(root, file.find("topics"), nodes)));
        var limits = errors.read(
                () -> limits(file, cluster.map(ClusterSettings::defaults).orElse(Defaults.SUNDER)));
        var expect = errors.read(
                () -> file.find("expect").map(ExpectedVerdict::parse).orElse(ExpectedVerdict.VALID));
        var workload = errors.read(
                () -> workload(file, expect.map(ExpectedVerdict::verdict).orElse("invalid")));
        var seed = file.find("seed").flatMap(one -> errors.read(() -> one.number(Long.MIN_VALUE, Long.MAX_VALUE)));
        var claim = file.find("claim").flatMap(one -> errors.read(() -> claim(one)));
        var names = topics.map(all -> names(all, workload, cluster.orElseThrow()));
        var schedule = names.flatMap(all -> limits.map(limit -> new ScheduleReader(all, limit.time(), asPlanned)));
        var faults = file.find("faults").flatMap(list -> schedule.flatMap(one -> errors.read(() -> one.read(list))));
        var nemesis = file.find("nemesis")
                .flatMap(one -> limits.flatMap(limit -> errors.read(() -> NemesisSpec.read(one, limit.time()))));
        errors.throwAny();
        return new Scenario(
                name.orElseThrow(),
                about.orElseThrow().strip(),
                target.orElseThrow(),
                cluster.orElseThrow(),
                topics.orElseThrow(),
                workload.orElseThrow(),
                limits.orElseThrow(),
                seed.orElse(1L),
                claim.orElse(Map.of()),
                faults.orElse(List.of()),
                nemesis,
                expect.orElseThrow());
    }

    private static WorkloadSettings workload(Entries file, String expected) {
        return file.find("workload")
                .map(workload -> WorkloadParser.parse(workload, expected))
                .orElseGet(() -> WorkloadSettings.of(Workload.all().get(0)));
    }

    private static ClusterNames names(
            List<TopicSpec> topics, Optional<WorkloadSettings> workload, ClusterSettings cluster) {
        // An error in the workload must not cause follow-up errors in the faults.
        List<String> internal = workload.map(one -> List.of(one.kind())).orElseGet(Workload::all).stream()
                .flatMap(kind -> kind.coordinatorTopics().stream())
                .toList();
        return new ClusterNames(
                topics.stream().flatMap(TopicSpec::partitionNames).toList(),
                internal,
                cluster.brokers(),
                cluster.controllers());
    }

    private static String name(YamlValue name) {
        if (!name.text().matches("[A-Za-z0-9][A-Za-z0-9._-]{0,99}")) {
            throw name.error("'" + name.text()
                    + "' is not a valid directory name; letters, digits, '.', '_' and '-' were expected");
        }
        if (name.text().matches("latest|[0-9]{8}T[0-9]{6}\\.[0-9]{3}Z")) {
            throw name.error("'" + name.text() + "' is reserved for run directories; give the scenario another name");
        }
        return name.text();
    }

    private static String target(YamlValue value) {
        if (!value.isMap()) {
            return value.text();
        }
        YamlValue bootstrap = value.entries("bootstrap", "client").required("bootstrap");
        return "bootstrap:" + bootstrap.text();
    }

    private static ClusterSettings cluster(Entries file) {
        int brokers = file.integer("brokers", 1, 99, 3);
        Map<String, String> properties = new HashMap<>();
        file.find("properties").map(YamlValue::strings).ifPresent(properties::putAll);
        // An existing cluster has no node properties, so this map holds its client login properties instead.
        file.find("target")
                .filter(YamlValue::isMap)
                .map(target -> target.map().get("client"))
                .map(YamlValue::strings)
                .ifPresent(properties::putAll);
        return new ClusterSettings(
                brokers,
                file.integer("controllers", 1, 9, 1),
                Racks.addTo(properties, file.find("racks"), brokers),
                file.find("images").map(ScenarioFile::images).orElse(Map.of()),
                file.find("features").map(ScenarioFile::features).orElse(Map.of()),
                file.constant("defaults", Defaults.SUNDER, "is not a set of defaults"));
    }

    private static Map<String, Integer> features(YamlValue features) {
        Map<String, Integer> levels = new HashMap<>();
        features.map().forEach((name, level) -> levels.put(name, level.integer(0, Short.MAX_VALUE)));
        return levels;
    }

    private static Map<String, String> images(YamlValue images) {
        images.map(Set.of("kafka", "target-broker", "toxiproxy")).values().forEach(image -> {
            if (image.text().isBlank()) {
                throw image.error("an image name was expected, such as apache/kafka:4.4.0");
            }
        });
        return images.strings();
    }

    private static Limits limits(Entries file, Defaults defaults) {
        return new Limits(
                file.duration("time-limit", Duration.ofSeconds(45)),
                file.find("after-last-heal").map(YamlValue::duration),
                file.duration("recovery-limit", defaults.recoveryLimit()),
                file.integer("min-acknowledged", 1, Integer.MAX_VALUE, 100),
                file.duration("unavailable-limit", Duration.ofSeconds(1)),
                file.find("max-unavailable").map(YamlValue::duration),
                file.integer("trace-limit-mb", 0, Integer.MAX_VALUE, Limits.DEFAULT_TRACE_MB));
    }

    private static Map<String, String> claim(YamlValue claim) {
        claim.map(CLAIM_KEYS);
        return claim.strings();
    }
}
