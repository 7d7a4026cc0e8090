package io.sunder.harness.scenario;

import static io.sunder.harness.yaml.KeySyntax.key;

import io.sunder.harness.yaml.ChoiceSyntax;
import io.sunder.harness.yaml.ListSyntax;
import io.sunder.harness.yaml.MappingSyntax;
import io.sunder.harness.yaml.ScalarSyntax;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.Syntax;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Collections;
import java.util.List;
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

    /** A verdict, or {@code {invalid: [lost-write, vanished-read]}}. */
    static final Syntax SYNTAX = ChoiceSyntax.mappingOr(
            MappingSyntax.of(key(INVALID, new ListSyntax(anomalySyntax(), 1), "Requires one of these, and no other.")
                    .required()),
            ScalarSyntax.keywords(List.of("valid", INVALID, "unknown"), "is not a verdict"));

    public ExpectedVerdict {
        anomalies = Collections.unmodifiableSet(new TreeSet<>(anomalies));
    }

    /** Parses a value that has the {@link #SYNTAX}. */
    static ExpectedVerdict parse(YamlValue expect) {
        if (!expect.isMap()) {
            return new ExpectedVerdict(expect.text(), Set.of());
        }
        List<YamlValue> names = expect.entries(INVALID).required(INVALID).list();
        return new ExpectedVerdict(
                INVALID, names.stream().map(ExpectedVerdict::anomaly).collect(Collectors.toSet()));
    }

    static Syntax anomalySyntax() {
        return ScalarSyntax.oneOf(
                () -> Stream.of(AnomalyKind.values()).map(AnomalyKind::json).toList(), ExpectedVerdict::anomaly);
    }

    static AnomalyKind anomaly(YamlValue name) {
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
