package io.sunder.harness.campaign.baseline;

import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizers;
import io.sunder.harness.diagnosis.VersionRange;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Suggestion;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Reads and extends a baseline file. Its format is specified in {@code docs/reference/campaigns.md}. */
public final class BaselineFile {
    /** The file that is used if it is in the working directory. */
    public static final String DEFAULT_NAME = "sunder-baseline.yaml";

    static final String SHIPPED = "kafka";

    private static final StoredFormat FORMAT = new StoredFormat("sunder-baseline", 1);
    private static final String HEADING = """
            # Known findings: Sunder lists them, but they do not fail a job. Add one with 'sunder baseline add RUN --ticket ID'.
            %s: %s
            findings:
            """.formatted(StoredFormat.FIELD, FORMAT);
    private static final Pattern FIRST_ITEM = Pattern.compile("(?m)^( *)- ");

    private BaselineFile() {}

    static List<BaselineEntry> read(Path file) {
        return parse(file.toString(), ScenarioFile.text(file));
    }

    static List<BaselineEntry> parse(String source, String text) {
        YamlValue root = YamlValue.parse(source, "baseline", text);
        root.at(List.of(StoredFormat.FIELD)).ifPresent(stated -> {
            try {
                FORMAT.require(source, stated.text());
            } catch (IllegalArgumentException e) {
                throw stated.error(String.valueOf(e.getMessage()));
            }
        });
        Entries file = root.entries(StoredFormat.FIELD, "include", "findings");
        List<BaselineEntry> entries = new ArrayList<>();
        file.find("findings")
                .filter(findings -> findings.isList()
                        || findings.isMap()
                        || !findings.text().isEmpty())
                .ifPresent(findings -> findings.list().forEach(finding -> entries.add(entry(finding))));
        file.find("include").ifPresent(include -> {
            if (!include.text().equals(SHIPPED)) {
                throw include.error("'" + include.text() + "' is not a shipped baseline; " + SHIPPED + " was expected");
            }
            entries.addAll(BaselineEntry.ofKnownBugs());
        });
        return entries;
    }

    private static BaselineEntry entry(YamlValue finding) {
        Entries keys = finding.entries(
                "ticket", "about", "versions", "anomalies", "facts", "error", "scenario", "bug", "application");
        YamlValue ticket = keys.required("ticket");
        if (!ticket.text().matches("[^\\s\\p{C}][^\\p{C}]{0,199}")) {
            throw ticket.error("one short line was expected, such as KAFKA-9199");
        }
        Map<String, List<VersionRange>> versions = new TreeMap<>();
        keys.required("versions")
                .map()
                .forEach((program, ranges) -> versions.put(
                        program, items(ranges).map(BaselineFile::range).toList()));
        if (versions.isEmpty()) {
            throw keys.required("versions").error("a program and its versions were expected, such as {kafka: 4.4.0}");
        }
        Set<AnomalyKind> anomalies = items(keys.required("anomalies"))
                .map(name -> constant(name, "anomaly", AnomalyKind.values(), AnomalyKind::json))
                .collect(Collectors.toSet());
        Set<Fact> facts = keys.find("facts").stream()
                .flatMap(BaselineFile::items)
                .map(name -> constant(name, "fact", Fact.values(), Fact::json))
                .collect(Collectors.toSet());
        Optional<String> error = keys.find("error").map(YamlValue::text);
        boolean hasError = !anomalies.isEmpty()
                && Set.of(AnomalyKind.NODE_EXIT, AnomalyKind.FATAL_ERROR).containsAll(anomalies);
        if (error.isPresent() && (error.get().isBlank() || !hasError)) {
            throw keys.required("error")
                    .error("a part of an error, and only the anomaly node-exit or fatal-error, were expected");
        }
        Optional<String> bug = keys.find("bug")
                .map(name -> constant(name, "known bug", Recognizers.bugs().toArray(KnownBug[]::new), KnownBug::ticket)
                        .ticket());
        if (anomalies.stream().anyMatch(AnomalyKind::concernsApplication) && !keys.has("application")) {
            throw finding.error(
                    "the entry would hide the findings of other applications; add 'application', with the topics that yours reads");
        }
        if (facts.stream().allMatch(Fact::isCircumstance)
                && error.isEmpty()
                && bug.isEmpty()
                && !keys.has("scenario")) {
            throw finding.error("without a cause, the entry would hide other causes of its anomalies;"
                    + " limit it to a 'scenario'");
        }
        return new BaselineEntry(
                ticket.text(),
                keys.text("about", "").strip(),
                versions,
                anomalies,
                facts,
                error,
                keys.find("scenario").map(YamlValue::text),
                bug,
                keys.find("application").map(YamlValue::text));
    }

    /** Returns the items of a list, or a single value. */
    private static Stream<YamlValue> items(YamlValue value) {
        if (value.isList() && value.list().isEmpty()) {
            throw value.error("at least one item was expected");
        }
        return value.oneOrList().stream();
    }

    private static VersionRange range(YamlValue value) {
        try {
            return new VersionRange(value.text());
        } catch (IllegalArgumentException e) {
            throw value.error(String.valueOf(e.getMessage()));
        }
    }

    private static <E> E constant(YamlValue name, String type, E[] constants, Function<E, String> json) {
        return Arrays.stream(constants)
                .filter(constant -> json.apply(constant).equals(name.text()))
                .findFirst()
                .orElseThrow(() -> name.error("unknown " + type + " '" + name.text() + "'; "
                        + Suggestion.orAll(
                                name.text(), Arrays.stream(constants).map(json).toList())));
    }

    /**
     * Returns the text of a file, which need not exist, with more entries at its end and with its comments unchanged.
     *
     * @throws ScenarioException if the file or an entry is invalid, or the file does not end with its list of findings
     */
    public static String withEntries(Path file, List<BaselineEntry> added) {
        String old = Files.exists(file) ? ScenarioFile.text(file).stripTrailing() + "\n" : HEADING;
        int expected = parse(file.toString(), old).size() + added.size();
        String items = added.stream().map(BaselineFile::format).collect(Collectors.joining());
        parse("the new entry", "findings:\n" + items);
        Matcher item = FIRST_ITEM.matcher(old);
        boolean hasKey = YamlValue.parse(file.toString(), old).map().containsKey("findings");
        String text = old.replaceFirst("(?m)^findings: *\\[ *]", "findings:")
                + (hasKey ? "" : "findings:\n")
                + items.indent(item.find() ? item.group(1).length() : 2);
        try {
            if (parse(file.toString(), text).size() == expected) {
                return text;
            }
        } catch (ScenarioException e) {
            // The list is in flow style, or is not the last key.
        }
        throw new ScenarioException(
                file.toString(), "does not end with a block list of 'findings'; add this manually:\n" + items);
    }

    /** Returns an entry as an item of a YAML list. */
    static String format(BaselineEntry entry) {
        StringBuilder text = new StringBuilder("- ticket: " + scalar(entry.ticket()) + "\n");
        if (!entry.about().isEmpty()) {
            text.append("  about: " + scalar(entry.about()) + "\n");
        }
        text.append(entry.versions().entrySet().stream()
                .map(affected -> scalar(affected.getKey()) + ": "
                        + affected.getValue().stream().map(VersionRange::text).toList())
                .collect(Collectors.joining(", ", "  versions: {", "}\n")));
        entry.scenario().ifPresent(name -> text.append("  scenario: " + scalar(name) + "\n"));
        entry.application().ifPresent(name -> text.append("  application: " + scalar(name) + "\n"));
        entry.bug().ifPresent(name -> text.append("  bug: " + scalar(name) + "\n"));
        text.append("  anomalies: "
                + entry.anomalies().stream().map(AnomalyKind::json).toList() + "\n");
        entry.error().ifPresent(error -> text.append("  error: " + scalar(error) + "\n"));
        text.append(entry.facts().isEmpty() ? "" : "  facts:\n");
        entry.facts().forEach(fact -> text.append("    - " + fact.json() + " # " + fact.description() + "\n"));
        return text.toString();
    }

    /** A JSON string is also a YAML scalar. */
    private static String scalar(String text) {
        return text.matches("[A-Za-z][\\w.-]*") ? text : JsonMapper.shared().writeValueAsString(text);
    }
}
