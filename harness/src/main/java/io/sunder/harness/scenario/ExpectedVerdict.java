package io.sunder.harness.scenario;

import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result that a campaign accepts for a scenario.
 *
 * @param verdict {@code valid}, {@code invalid} or {@code unknown}
 * @param anomalies if not empty, an invalid run must have one of these violations, and no other
 */
public record ExpectedVerdict(String verdict, Set<AnomalyKind> anomalies) {
    /** The default. */
    public static final ExpectedVerdict VALID = new ExpectedVerdict("valid", Set.of());

    private static final String INVALID = "invalid";

    public ExpectedVerdict {
        anomalies = Collections.unmodifiableSet(new TreeSet<>(anomalies));
    }

    /** Parses a verdict, or {@code {invalid: [lost-write, vanished-read]}}. */
    static ExpectedVerdict parse(YamlValue expect) {
        if (expect.isMap()) {
            YamlValue names = expect.entries(INVALID).required(INVALID);
            if (names.list().isEmpty()) {
                throw names.error("at least one anomaly was expected, such as [lost-write]");
            }
            return new ExpectedVerdict(
                    INVALID, names.list().stream().map(ExpectedVerdict::anomaly).collect(Collectors.toSet()));
        }
        if (!Set.of("valid", INVALID, "unknown").contains(expect.text())) {
            throw expect.error("'" + expect.text() + "' is not a verdict; valid, invalid or unknown was expected");
        }
        return new ExpectedVerdict(expect.text(), Set.of());
    }

    private static AnomalyKind anomaly(YamlValue name) {
        return AnomalyKind.named(name.text())
                .orElseThrow(() -> name.error("unknown anomaly '" + name.text() + "'; "
                        + Suggestion.orAll(
                                name.text(),
                                Stream.of(AnomalyKind.values())
                                        .map(AnomalyKind::json)
                                        .toList())));
    }

    /** Returns the value that {@link #parse} reads. */
    Object toYaml() {
        return anomalies.isEmpty()
                ? verdict
                : Map.of(INVALID, anomalies.stream().map(AnomalyKind::json).toList());
    }
}
