package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result with which a run of a scenario passes.
 *
 * @param anomalies if not empty, an invalid run must have a violation that one of these selects, and no other
 */
public record ExpectedVerdict(Outcome outcome, Set<AnomalySelector> anomalies) {
    /** The default. */
    public static final ExpectedVerdict VALID = new ExpectedVerdict(Outcome.VALID, Set.of());

    private static final String INVALID = "invalid";

    /** A verdict, or {@code {invalid: [durability, duplicate]}}. */
    static final Syntax SYNTAX = ChoiceSyntax.mappingOr(
            MappingSyntax.of(key(
                            INVALID,
                            new ListSyntax(anomalySyntax(), 1),
                            "Requires a violation of one of these guarantees or anomalies, and no other.")
                    .required()),
            ScalarSyntax.keywords(List.of("valid", INVALID, "unknown"), "is not a verdict"));

    public ExpectedVerdict {
        anomalies = AnomalySelector.sorted(anomalies);
    }

    /** Returns whether any violation is expected, whatever its anomaly. */
    public boolean acceptsAll() {
        return outcome == Outcome.INVALID && anomalies.isEmpty();
    }

    /** Returns whether a violation with this anomaly is expected. */
    public boolean accepts(AnomalyKind anomaly) {
        return acceptsAll() || anomalies.stream().anyMatch(selector -> selector.includes(anomaly));
    }

    /** Returns a text such as {@code invalid} or {@code durability or duplicate}. */
    public String describe() {
        return anomalies.isEmpty()
                ? outcome.json()
                : anomalies.stream().map(AnomalySelector::json).collect(Collectors.joining(" or "));
    }

    /** Parses a value that has the {@link #SYNTAX}. */
    static ExpectedVerdict parse(YamlValue expect) {
        if (!expect.isMap()) {
            return new ExpectedVerdict(Outcome.valueOf(expect.text().toUpperCase(Locale.ROOT)), Set.of());
        }
        List<YamlValue> names = expect.entries(INVALID).required(INVALID).list();
        return new ExpectedVerdict(
                Outcome.INVALID, names.stream().map(ExpectedVerdict::anomaly).collect(Collectors.toSet()));
    }

    static Syntax anomalySyntax() {
        return ScalarSyntax.oneOf(AnomalyNames::all, ExpectedVerdict::anomaly);
    }

    static AnomalySelector anomaly(YamlValue name) {
        return AnomalySelector.named(name.text()).orElseThrow(() -> name.error(AnomalyNames.unknown(name.text())));
    }

    /** Returns the value that {@link #parse} reads. */
    Object toYaml() {
        return anomalies.isEmpty()
                ? outcome.json()
                : Map.of(INVALID, anomalies.stream().map(AnomalySelector::json).toList());
    }
}
