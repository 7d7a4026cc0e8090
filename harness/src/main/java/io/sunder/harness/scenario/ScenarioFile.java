package io.sunder.harness.scenario;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.nemesis.NemesisSpec;
import io.sunder.harness.nemesis.ScheduleReader;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.Scenario.Limits;
import io.sunder.harness.yaml.Mistakes;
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

/** Reads a {@link Scenario} from YAML; what the file leaves out has the values of {@code docs/reference/scenario-file.md}. */
public final class ScenarioFile {
    private static final Set<String> KEYS = Set.of(
            "name",
            "about",
            "target",
            "brokers",
            "controllers",
            "racks",
            "properties",
            "images",
            "features",
            "topics",
            "workload",
            "time-limit",
            "recovery-limit",
            "min-acknowledged",
            "unavailable-limit",
            "seed",
            "claim",
            "faults",
            "nemesis",
            "expect",
            // Of a run's schedule.yaml only.
            "run",
            "never-struck");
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
            "follower-reads");

    private ScenarioFile() {}

    /**
     * The file's text, for {@link #parse(String, String)}.
     *
     * @throws ScenarioException if it is missing, unreadable, or no text
     */
    public static String text(Path file) {
        try {
            if (Files.isDirectory(file)) {
                throw new ScenarioException(file.toString(), 0, 0, "is a folder; a scenario file was expected");
            }
            return Files.readString(file);
        } catch (NoSuchFileException e) {
            throw new ScenarioException(file.toString(), 0, 0, "no such file");
        } catch (CharacterCodingException e) {
            throw new ScenarioException(file.toString(), 0, 0, "not UTF-8 text");
        } catch (IOException e) {
            throw new ScenarioException(file.toString(), 0, 0, "can't be read: " + IoReason.of(e));
        }
    }

    /** Reads a scenario from text; {@code source} names it in errors. */
    public static Scenario parse(String source, String text) {
        return parse(source, text, UnaryOperator.identity());
    }

    /** The same on a cluster that is changed first, so that topics and faults are held against what there will be. */
    public static Scenario parse(String source, String text, UnaryOperator<ClusterSettings> changed) {
        return scenario(YamlValue.parse(source, text), changed, false);
    }

    /**
     * What the document tells.
     *
     * @param asPlanned whether faults are taken as they were planned, where a run's schedule tells that besides what they were
     */
    static Scenario scenario(YamlValue root, UnaryOperator<ClusterSettings> changed, boolean asPlanned) {
        Mistakes mistakes = new Mistakes();
        Map<String, YamlValue> entries = mistakes.entries(root, KEYS);
        Entries file = new Entries(root, entries);
        var name = mistakes.read(() -> name(root, entries));
        var about = mistakes.read(() -> file.find("about").map(YamlValue::text).orElse(""));
        var target = mistakes.read(
                () -> file.find("target").map(ScenarioFile::target).orElse("kafka"));
        var cluster = mistakes.read(() -> changed.apply(cluster(entries)));
        var topics = cluster.flatMap(nodes -> mistakes.read(() -> TopicSpec.parse(root, file.find("topics"), nodes)));
        var limits = mistakes.read(() -> limits(entries));
        var expect = mistakes.read(() -> expect(entries));
        var workload = mistakes.read(() -> workload(file, expect.orElse("invalid")));
        var seed = file.find("seed").flatMap(one -> mistakes.read(() -> one.number(Long.MIN_VALUE, Long.MAX_VALUE)));
        var claim = file.find("claim").flatMap(one -> mistakes.read(() -> claim(one)));
        var names = topics.map(all -> names(all, workload, cluster.orElseThrow()));
        var schedule = names.flatMap(all -> limits.map(limit -> new ScheduleReader(all, limit.time(), asPlanned)));
        var faults = file.find("faults").flatMap(list -> schedule.flatMap(one -> mistakes.read(() -> one.read(list))));
        var nemesis = file.find("nemesis")
                .flatMap(one -> limits.flatMap(limit -> mistakes.read(() -> NemesisSpec.read(one, limit.time()))));
        mistakes.throwAny();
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
        // A mistake in the workload must not show as mistakes in faults too.
        List<String> internal = workload.map(one -> List.of(one.kind())).orElseGet(Workload::all).stream()
                .flatMap(kind -> kind.coordinatorTopics().stream())
                .toList();
        return new ClusterNames(
                topics.stream().flatMap(TopicSpec::keys).toList(), internal, cluster.brokers(), cluster.controllers());
    }

    private static String name(YamlValue root, Map<String, YamlValue> entries) {
        YamlValue name = entries.get("name");
        if (name == null) {
            throw root.error("the key 'name' is missing");
        }
        if (!name.text().matches("[A-Za-z0-9][A-Za-z0-9._-]{0,99}")) {
            throw name.error(
                    "'" + name.text() + "' can't name a folder; letters, digits, '.', '_' and '-' were expected");
        }
        if (name.text().matches("latest|[0-9]{8}T[0-9]{6}\\.[0-9]{3}Z")) {
            throw name.error("'" + name.text() + "' is what a store calls runs; give the scenario another name");
        }
        return name.text();
    }

    private static String target(YamlValue value) {
        return value.isMap()
                ? "bootstrap:"
                        + value.entries("bootstrap", "client")
                                .required("bootstrap")
                                .text()
                : value.text();
    }

    private static String expect(Map<String, YamlValue> entries) {
        YamlValue expect = entries.get("expect");
        if (expect == null) {
            return "valid";
        }
        if (!Set.of("valid", "invalid", "unknown").contains(expect.text())) {
            throw expect.error("'" + expect.text() + "' is no verdict; valid, invalid or unknown was expected");
        }
        return expect.text();
    }

    private static ClusterSettings cluster(Map<String, YamlValue> entries) {
        int brokers = entries.containsKey("brokers") ? entries.get("brokers").integer(1, 99) : 3;
        Map<String, String> properties = new HashMap<>();
        Optional.ofNullable(entries.get("properties")).map(YamlValue::strings).ifPresent(properties::putAll);
        // A cluster that runs already takes no node properties; what logs in there stands in their place.
        Optional.ofNullable(entries.get("target"))
                .filter(YamlValue::isMap)
                .map(target -> target.map().get("client"))
                .map(YamlValue::strings)
                .ifPresent(properties::putAll);
        return new ClusterSettings(
                brokers,
                entries.containsKey("controllers") ? entries.get("controllers").integer(1, 9) : 1,
                Racks.in(properties, Optional.ofNullable(entries.get("racks")), brokers),
                entries.containsKey("images") ? images(entries.get("images")) : Map.of(),
                entries.containsKey("features") ? features(entries.get("features")) : Map.of());
    }

    private static Map<String, Integer> features(YamlValue features) {
        Map<String, Integer> levels = new HashMap<>();
        features.map().forEach((name, level) -> levels.put(name, level.integer(0, Short.MAX_VALUE)));
        return levels;
    }

    private static Map<String, String> images(YamlValue images) {
        images.map(Set.of("kafka", "target-broker", "toxiproxy")).values().forEach(image -> {
            if (image.text().isBlank()) {
                throw image.error("an image has a name, such as apache/kafka:4.4.0");
            }
        });
        return images.strings();
    }

    private static Limits limits(Map<String, YamlValue> entries) {
        return new Limits(
                duration(entries, "time-limit", Duration.ofSeconds(45)),
                duration(entries, "recovery-limit", Duration.ofSeconds(60)),
                entries.containsKey("min-acknowledged")
                        ? entries.get("min-acknowledged").integer(1, Integer.MAX_VALUE)
                        : 100,
                duration(entries, "unavailable-limit", Duration.ofSeconds(1)));
    }

    private static Duration duration(Map<String, YamlValue> entries, String key, Duration standard) {
        return entries.containsKey(key) ? entries.get(key).duration() : standard;
    }

    private static Map<String, String> claim(YamlValue claim) {
        claim.map(CLAIM_KEYS);
        return claim.strings();
    }
}
