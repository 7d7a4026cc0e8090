package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * The key {@code reproduces} of a scenario file: the bug that the scenario shows with its own target and seed. It is a
 * description, and changes neither a verdict nor an exit code. It is not part of a {@link Scenario}, because a scenario
 * that is derived from the file may show something else.
 *
 * @param ticket the bug's issue, or else the id of its page in {@code docs/findings}
 * @param releases the releases of the broker, or of the client, on which the bug has shown
 * @param unaffected a target on which the scenario is valid
 * @param anomalies the kinds, or the guarantees, of all violations of the run; empty if the bug violates no guarantee
 * @param step is found in the explanation of a finding, or in a reason for an unknown verdict
 * @param error is found in the log of a node or of the clients
 */
public record ReproducedBug(
        String ticket,
        List<String> releases,
        Optional<String> unaffected,
        List<AnomalySelector> anomalies,
        Pattern step,
        Optional<Pattern> error) {
    static final String KEY = "reproduces";

    private static final Syntax REGEX = ScalarSyntax.matching(".+", ReproducedBug::pattern);

    static final MappingSyntax SYNTAX = MappingSyntax.of(
            key("ticket", ScalarSyntax.TEXT, "The bug, such as KAFKA-9199.").required(),
            key("releases", new ListSyntax(ScalarSyntax.TEXT, 1), "The releases on which it has shown.")
                    .required(),
            key("unaffected", ScalarSyntax.TEXT, "A target on which the scenario is valid."),
            key("anomalies", new ListSyntax(ExpectedVerdict.anomalySyntax(), 0), "All violations of the run.")
                    .required(),
            key("step", REGEX, "A regular expression for the faulty step, as the verdict explains it.")
                    .required(),
            key("error", REGEX, "A regular expression for the log of a node or of the clients."));

    public ReproducedBug {
        releases = List.copyOf(releases);
        anomalies = List.copyOf(anomalies);
    }

    /** Returns the bug of a text that {@link ScenarioFile#parse} has accepted, or empty if it names none. */
    public static Optional<ReproducedBug> of(ScenarioDocument document) {
        return ScenarioSyntax.FILE
                .entries(document.root())
                .find(KEY)
                .map(SYNTAX::entries)
                .map(ReproducedBug::read);
    }

    private static ReproducedBug read(Entries keys) {
        return new ReproducedBug(
                keys.text("ticket"),
                keys.required("releases").list().stream().map(YamlValue::text).toList(),
                keys.find("unaffected").map(YamlValue::text),
                keys.required("anomalies").list().stream()
                        .map(ExpectedVerdict::anomaly)
                        .toList(),
                pattern(keys.required("step")),
                keys.find("error").map(ReproducedBug::pattern));
    }

    private static Pattern pattern(YamlValue regex) {
        try {
            return Pattern.compile(regex.text());
        } catch (PatternSyntaxException e) {
            throw regex.error("'" + regex.text() + "' is not a regular expression: " + e.getDescription());
        }
    }

    /**
     * Returns how a run differs from this description, in phrases such as {@code no lost-write}; empty if it does not.
     *
     * @param logs the log files of the run's nodes and clients
     * @throws UncheckedIOException if a log cannot be read
     */
    public List<String> differences(Verdict verdict, List<Path> logs) {
        List<AnomalyKind> found =
                verdict.violations().stream().map(Findings::kind).distinct().toList();
        List<String> differences = new ArrayList<>();
        anomalies.stream()
                .filter(kind -> found.stream().noneMatch(kind::includes))
                .forEach(kind -> differences.add("no " + kind.json()));
        found.stream()
                .filter(kind -> anomalies.stream().noneMatch(expected -> expected.includes(kind)))
                .forEach(kind -> differences.add("also " + kind.json()));
        if (explanations(verdict).noneMatch(step.asPredicate())) {
            differences.add("no step '" + step + "'");
        }
        error.filter(pattern -> logs.stream().map(ReproducedBug::text).noneMatch(pattern.asPredicate()))
                .ifPresent(pattern -> differences.add("no error '" + pattern + "'"));
        return differences;
    }

    private static Stream<String> explanations(Verdict verdict) {
        return Stream.concat(
                verdict.findings().stream()
                        .flatMap(found -> found.examples().stream())
                        .map(AnomalyExample::explanation),
                verdict.unknownMessages().stream());
    }

    private static String text(Path log) {
        try {
            // A killed node may leave half a character, which only a single-byte encoding can read.
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
