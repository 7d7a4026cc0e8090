package io.sunder.harness.campaign;

import io.sunder.harness.run.RunException;
import io.sunder.harness.run.RunSettings.Containers;
import io.sunder.harness.run.RunSettings.RuntimeKind;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.WholeFile;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.SecretSettings;
import io.sunder.histories.history.IoReason;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * How a campaign ran its scenarios, {@code settings.tsv}: a line with name and settings for each. Results of one broker must
 * not pass for those of another when a campaign goes on with other options.
 */
public final class CampaignSettings {
    private static final String NAME = "settings.tsv";

    private final Path file;

    /**
     * @param folder the campaign's folder
     */
    public CampaignSettings(Path folder) {
        this.file = folder.resolve(NAME);
    }

    /** What a scenario is run with, in one line; two scenarios with equal lines are run alike, but for the seed. */
    public static String words(Scenario scenario, Containers containers, String text) {
        CRC32 sum = new CRC32();
        // The sum of a file with a secret in it would confirm a guess at the secret.
        boolean secrets = !scenario.withoutSecrets().equals(scenario);
        String summed = secrets ? ScenarioWriter.text(scenario.withSeed(0)) : text;
        sum.update(summed.getBytes(StandardCharsets.UTF_8));
        Scenario.ClusterSettings cluster = scenario.cluster();
        RuntimeKind runtime = containers.runtime();
        String client = scenario.workload().get(Workload.CLIENT).replaceAll("\\s+", " ");
        return scenario.target()
                + Target.parse(scenario.target())
                        .build()
                        .map(mark -> ", build " + mark)
                        .orElse("") + ", runtime "
                + runtime.name().toLowerCase(Locale.ROOT)
                + (runtime == RuntimeKind.PROCESS ? "" : " with " + containers.images()) + ", " + cluster.brokers()
                + " brokers, " + cluster.controllers() + " controllers, "
                + new TreeMap<>(SecretSettings.masked(cluster.properties())) + ", "
                + DurationText.format(scenario.limits().time()) + ", "
                + scenario.workload().get(Workload.PRODUCERS) + " producers, rate "
                + scenario.workload().get(Workload.RATE) + ", client " + client
                + scenario.nemesis().map(nemesis -> ", " + nemesis).orElse("") + ", file "
                + Long.toHexString(sum.getValue());
    }

    /**
     * Where the folder's results are of something else than what is wanted now, in words.
     *
     * @param wanted settings by scenario
     */
    public Optional<String> conflict(Map<String, String> wanted) {
        Map<String, String> before = read();
        return wanted.entrySet().stream()
                .filter(now ->
                        !before.getOrDefault(now.getKey(), now.getValue()).equals(now.getValue()))
                .map(now -> now.getKey() + " ran there with: " + before.get(now.getKey()) + "; and now with: "
                        + now.getValue())
                .findFirst();
    }

    /** Whether a campaign was here before. */
    public boolean exist() {
        return Files.exists(file);
    }

    /**
     * Writes down what is run now, beside what the folder has of other scenarios.
     *
     * @throws RunException if it can't be written
     */
    public void add(Map<String, String> wanted) {
        Map<String, String> all = read();
        all.putAll(wanted);
        StringBuilder text = new StringBuilder();
        all.forEach((scenario, words) ->
                text.append(scenario).append('\t').append(words).append('\n'));
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            WholeFile.write(file, text); // half of it would pass for other settings
        } catch (IOException e) {
            throw new RunException(file + " can't be written: " + IoReason.of(e), e);
        }
    }

    private Map<String, String> read() {
        Map<String, String> settings = new LinkedHashMap<>();
        if (!Files.isRegularFile(file)) {
            return settings;
        }
        try {
            for (String line : Files.readAllLines(file)) {
                String[] columns = line.split("\t", 2);
                if (columns.length == 2) {
                    settings.put(columns[0], columns[1]);
                }
            }
            return settings;
        } catch (IOException e) {
            throw new RunException(file + " can't be read: " + IoReason.of(e), e);
        }
    }

    /**
     * What scenarios were run with before and are not now, or the other way round.
     *
     * @param wanted settings by scenario
     * @return a line for each difference, with the scenarios that have it
     */
    public List<String> differences(Map<String, String> wanted) {
        Map<String, String> before = read();
        Map<String, List<String>> scenarios = new LinkedHashMap<>();
        wanted.forEach((scenario, now) -> {
            String then = before.getOrDefault(scenario, now);
            if (!then.equals(now)) {
                scenarios
                        .computeIfAbsent(difference(then, now), none -> new ArrayList<>())
                        .add(scenario);
            }
        });
        return scenarios.entrySet().stream()
                .map(each -> "other settings (" + each.getKey() + "): " + String.join(", ", each.getValue()))
                .toList();
    }

    private static String difference(String then, String now) {
        List<String> old = parts(then);
        List<String> fresh = parts(now);
        return Stream.of(without(old, fresh, "then "), without(fresh, old, "now "))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static String without(List<String> parts, List<String> others, String when) {
        List<String> own = parts.stream().filter(part -> !others.contains(part)).toList();
        return own.isEmpty() ? "" : when + String.join(", ", own);
    }

    private static List<String> parts(String words) {
        return Stream.of(words.replaceAll("[{}]", "").split(", "))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /**
     * Forgets all settings.
     *
     * @throws RunException if the file can't be removed
     */
    public void clear() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new RunException(file + " can't be removed: " + IoReason.of(e), e);
        }
    }
}
