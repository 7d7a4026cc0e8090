package io.sunder.harness.search.summary;

import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.report.HtmlTemplates.FileLink;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.ProvenanceJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A run in a store, as the overview lists it. A text is empty if its file is missing or damaged.
 *
 * @param link the run's report, named by the run's path in the store
 * @param tone the name of the verdict's colour in page.css
 * @param version the broker and its version, such as {@code kafka 4.4.0}
 * @param tags what else distinguishes the tested program: planted defects, upgrades and simulation
 * @param anomalies the kinds of the run's anomalies, separated by spaces
 * @param durationMs the length of the history, or -1 if it is not known
 * @param facts the values by which two runs are compared
 */
record StoredRun(
        FileLink link,
        String scenario,
        Instant started,
        String verdict,
        String tone,
        String summary,
        String version,
        List<String> tags,
        String anomalies,
        String seed,
        int durationMs,
        Map<Fact, String> facts) {
    /** The groups of a comparison, in their order. */
    enum Group {
        RESULT,
        SETTINGS,
        FAULTS,
        ANOMALIES,
        OPERATIONS;

        String title() {
            return StringUtils.capitalize(name().toLowerCase(Locale.ROOT));
        }
    }

    /** The name of a value by which two runs are compared. */
    record Fact(Group group, String name) {}

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    static StoredRun read(PublicFiles files, RunDirectory run, boolean running) {
        JsonNode json = json(files, run.verdict());
        String verdict = json.path("verdict").asString(running ? "running" : "no verdict");
        Map<String, String> settings = settings(files, run);
        Optional<Provenance> tested = provenance(json);
        String version = tested.map(Provenance::broker)
                .flatMap(broker -> broker.version().map(number -> broker.name() + " " + number))
                .orElse(settings.getOrDefault("target", "").replaceFirst("^kafka:", "kafka "));
        Path shown = Stream.of(run.report(), run.verdict())
                .filter(Files::exists)
                .findFirst()
                .orElse(run.log());
        Path store = files.store();
        Map<Fact, String> facts = new LinkedHashMap<>(Map.of(new Fact(Group.RESULT, "verdict"), verdict));
        facts.put(new Fact(Group.SETTINGS, "version"), version);
        settings.forEach((name, value) -> facts.put(new Fact(Group.SETTINGS, name), value));
        addResults(json, facts);
        return new StoredRun(
                FileLink.to(
                        store.relativize(shown), store.relativize(run.path()).toString()),
                String.valueOf(run.path().resolveSibling("").getFileName()),
                run.startTime(),
                verdict,
                HtmlTemplates.tone(verdict, json.has("allowed-by")),
                summary(json),
                version,
                tested.map(StoredRun::tags).orElse(List.of()),
                String.join(" ", json.path("anomalies").propertyNames()),
                settings.getOrDefault("seed", ""),
                json(files, run.timing()).path("duration-ms").asInt(-1),
                facts);
    }

    /** Returns the start time in UTC, to the minute. */
    String startedText() {
        return MINUTE.format(started);
    }

    /** Returns a text such as {@code 33 s} or {@code 2 min 5 s}, or an empty one if the duration is not known. */
    String duration() {
        long seconds = Math.round(durationMs / 1e3);
        if (durationMs < 0) {
            return "";
        }
        return (seconds < 60 ? "" : seconds / 60 + " min ") + seconds % 60 + " s";
    }

    /** A damaged verdict must not prevent the listing of the other runs. */
    private static Optional<Provenance> provenance(JsonNode verdict) {
        try {
            return ProvenanceJson.read(verdict);
        } catch (MalformedEventException e) {
            return Optional.empty();
        }
    }

    private static JsonNode json(PublicFiles files, Path file) {
        try {
            return files.isParsable(file) ? JsonMapper.shared().readTree(file) : MissingNode.getInstance();
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    private static List<String> tags(Provenance tested) {
        return Stream.of(
                        tested.defects().stream().map(defect -> "defect " + defect),
                        tested.upgrades().stream().map(target -> "switched to " + target),
                        Stream.of("simulated").filter(tag -> tested.simulated()))
                .flatMap(tags -> tags)
                .toList();
    }

    /** Returns the headline, or for a verdict that was written without one, its first violation or reason. */
    private static String summary(JsonNode json) {
        return json.path("headline")
                .asString(json.path("anomalies")
                        .valueStream()
                        .filter(found -> found.path("class").asString("").equals("violation"))
                        .map(found -> found.at("/extents/0/summary"))
                        .findFirst()
                        .orElse(json.at("/unknown/0"))
                        .asString(""));
    }

    private static void addResults(JsonNode json, Map<Fact, String> facts) {
        json.path("guarantees")
                .forEachEntry((name, result) -> facts.put(
                        new Fact(Group.RESULT, name), result.path("status").asString("")));
        json.path("anomalies")
                .forEachEntry((kind, found) -> facts.put(
                        new Fact(Group.ANOMALIES, kind),
                        found.path("count") + " (" + found.path("class").asString("") + ")"));
        json.path("contract")
                .forEachEntry((field, value) -> facts.put(new Fact(Group.SETTINGS, field), value.asString("")));
        json.path("faults")
                .forEach(fault -> facts.put(
                        new Fact(Group.FAULTS, fault.path("id").asString("")),
                        fault.path("kind").asString("") + " "
                                + fault.path("targets")
                                        .valueStream()
                                        .map(target -> LinkNames.printed(target.asString("")))
                                        .collect(Collectors.joining(", "))));
        json.path("operations")
                .forEachEntry((f, counts) -> facts.put(
                        new Fact(Group.OPERATIONS, f),
                        counts.path("ok") + " ok, " + counts.path("fail") + " failed, " + counts.path("info")
                                + " unknown"));
        json.path("availability")
                .forEachEntry((partition, times) -> facts.put(
                        new Fact(Group.RESULT, "longest outage of " + partition), times.path("longest-ms") + " ms"));
    }

    /** Returns the target and the seed from the run's schedule. */
    private static Map<String, String> settings(PublicFiles files, RunDirectory run) {
        if (!files.isParsable(run.schedule())) {
            return Map.of();
        }
        try {
            return Pattern.compile("(?m)^(target|seed): (.*)$")
                    .matcher(Files.readString(run.schedule()))
                    .results()
                    .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2), (one, other) -> one));
        } catch (IOException e) {
            return Map.of();
        }
    }
}
