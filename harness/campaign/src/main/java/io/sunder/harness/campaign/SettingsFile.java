package io.sunder.harness.campaign;

import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TestedBuild;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.workloads.workload.Workload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The file {@code settings.tsv}, with the name and settings of each scenario that a campaign ran. It prevents a
 * campaign from being resumed with other options, which would mix the results of different brokers. All methods throw
 * {@link RunException} if the file cannot be read or written.
 */
final class SettingsFile {
    private final Path file;

    SettingsFile(Path directory) {
        this.file = directory.resolve("settings.tsv");
    }

    /** Describes the settings of a scenario in one line. Runs with equal lines differ only in their seeds. */
    static String describe(Scenario scenario, ClusterRuntime runtime, ImageSettings images, String text) {
        // The checksum of a file that contains a secret would confirm a guess at the secret.
        boolean hasSecrets = !scenario.withoutSecrets().equals(scenario);
        CRC32 checksum = new CRC32();
        checksum.update((hasSecrets ? ScenarioWriter.portableText(scenario.withSeed(0)) : text)
                .getBytes(StandardCharsets.UTF_8));
        Scenario.ClusterSettings cluster = scenario.cluster();
        StringJoiner parts =
                new StringJoiner(", ").add(Target.parse(scenario.target()).toString());
        parts.add("build " + TestedBuild.of(scenario).checksum());
        parts.add("runtime " + runtime.name() + (runtime.mayUseImages() ? " with " + images : ""))
                .add("brokers " + cluster.brokers())
                .add("controllers " + cluster.controllers());
        new TreeMap<>(SecretSettings.masked(cluster.properties()))
                .forEach((name, value) -> parts.add((name + "=" + value).replaceAll("\\s+", " ")));
        parts.add("time limit " + DurationText.format(scenario.limits().time()))
                .add("producers " + scenario.workload().get(Workload.PRODUCERS))
                .add("rate " + scenario.workload().get(Workload.RATE))
                .add("client "
                        + SecretSettings.maskedText(scenario.workload().get(Workload.CLIENT))
                                .replaceAll("\\s+", " "));
        scenario.nemesis().ifPresent(nemesis -> parts.add(nemesis.toString()));
        scenario.requirements().words().forEach(word -> parts.add("require " + word));
        return parts.add("scenario checksum " + Long.toHexString(checksum.getValue()))
                .toString();
    }

    boolean exists() {
        return RunException.wrapIo("the settings cannot be read", () -> StateFile.exists(file));
    }

    /** Describes the first scenario whose saved settings differ from the given ones, if any. */
    Optional<String> conflict(Map<String, String> settings) {
        return conflict(read(), settings);
    }

    /** Describes the first of these results whose settings were not saved, if any. */
    Optional<String> missingFor(List<RunSummary> results) {
        Set<String> saved = read().keySet();
        return results.stream()
                .map(result -> result.key().scenario())
                .filter(name -> !saved.contains(name))
                .map(name -> file + " does not say what " + name + " ran with")
                .findFirst();
    }

    /** Describes the first scenario that has different settings in the two maps, if any. */
    static Optional<String> conflict(Map<String, String> first, Map<String, String> second) {
        return second.keySet().stream()
                .filter(name -> first.containsKey(name) && !first.get(name).equals(second.get(name)))
                .map(name -> name + " ran with [" + first.get(name) + "] instead of [" + second.get(name) + "]")
                .findFirst();
    }

    /** Returns one line for each difference between the saved and the given settings, with the affected scenarios. */
    List<String> differences(Map<String, String> settings) {
        Map<String, String> saved = read();
        Map<String, List<String>> scenariosByDifference = new LinkedHashMap<>();
        settings.forEach((scenario, now) -> {
            String then = saved.getOrDefault(scenario, now);
            if (!then.equals(now)) {
                String difference = Stream.of(onlyIn(then, now, "then "), onlyIn(now, then, "now "))
                        .flatMap(Optional::stream)
                        .collect(Collectors.joining("; "));
                scenariosByDifference
                        .computeIfAbsent(difference, unused -> new ArrayList<>())
                        .add(scenario);
            }
        });
        return scenariosByDifference.entrySet().stream()
                .map(entry -> "other settings (" + entry.getKey() + "): " + String.join(", ", entry.getValue()))
                .toList();
    }

    private static Optional<String> onlyIn(String settings, String other, String prefix) {
        List<String> parts = new ArrayList<>(parts(settings));
        parts.removeAll(parts(other));
        parts.remove("");
        return parts.isEmpty() ? Optional.empty() : Optional.of(prefix + String.join(", ", parts));
    }

    private static List<String> parts(String settings) {
        return List.of(settings.replaceAll("[{}]", "").split(", ", -1));
    }

    /** Saves the settings of these scenarios, and keeps those of others. */
    void add(Map<String, String> settings) {
        Map<String, String> all = read();
        all.putAll(settings);
        StringBuilder text = new StringBuilder();
        all.forEach((scenario, line) -> text.append(scenario + "\t" + line + "\n"));
        RunDirectory.write(file, text);
    }

    void clear() {
        RunException.wrapIo(file + " cannot be deleted", () -> Files.deleteIfExists(file));
    }

    private Map<String, String> read() {
        Map<String, String> settings = new LinkedHashMap<>();
        if (exists()) {
            RunException.wrapIo(file + " cannot be read", () -> Files.readAllLines(file)).stream()
                    .map(line -> line.split("\t", 2))
                    .filter(columns -> columns.length == 2)
                    .forEach(columns -> settings.put(columns[0], columns[1]));
        }
        return settings;
    }
}
