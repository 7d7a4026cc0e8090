package io.sunder.harness.fault.random;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a random nemesis, which draws its faults from the run's seed.
 *
 * @param kinds the kinds of faults to draw; at least one
 * @param interval the mean time between two faults, outside bursts and quiet periods; at least 100 ms
 */
public record NemesisSpec(List<NemesisKind> kinds, Duration interval) {
    /** The default interval. */
    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(5);

    /** Time at the start and at the end of a run in which no random fault starts. */
    public static final Duration MARGIN = Duration.ofSeconds(2);

    /** The syntax of a scenario's {@code nemesis}. */
    public static final MappingSyntax SYNTAX = MappingSyntax.of(
            key("kinds", ChoiceSyntax.oneOrList(kindSyntax()), "The kinds of faults to draw.")
                    .required()
                    .withSynonyms("faults"),
            key("interval", ScalarSyntax.DURATION, "The mean time between two faults.")
                    .orElse(DEFAULT_INTERVAL)
                    .withSynonyms("every"));

    public NemesisSpec {
        kinds = List.copyOf(kinds);
        if (kinds.isEmpty()) {
            throw new IllegalArgumentException("a random nemesis needs at least one kind of fault");
        }
        if (interval.toMillis() < 100) {
            throw new IllegalArgumentException("a random nemesis's interval must be at least 100 ms, not " + interval);
        }
    }

    /** Returns an error message if a run with this time limit is too short for any random fault. */
    public Optional<String> timeLimitProblem(Duration timeLimit) {
        Duration margins = MARGIN.multipliedBy(2);
        return timeLimit.compareTo(margins) > 0
                ? Optional.empty()
                : Optional.of("random faults need a time limit of more than " + DurationText.format(margins) + ", not "
                        + DurationText.format(timeLimit));
    }

    /**
     * Reads the {@code nemesis} of a scenario: {@code {kinds: [kill, link], interval: 5s}}.
     *
     * @param timeLimit the duration of the run
     */
    public static NemesisSpec read(YamlValue nemesis, Duration timeLimit) {
        Entries entries = SYNTAX.entries(nemesis);
        YamlValue kinds = entries.required("kinds");
        List<YamlValue> names = kinds.oneOrList();
        Duration interval = entries.duration("interval");
        List<NemesisKind> known = names.stream().map(NemesisSpec::kind).toList();
        try {
            NemesisSpec spec = new NemesisSpec(known, interval);
            spec.timeLimitProblem(timeLimit).ifPresent(problem -> {
                throw nemesis.error(problem);
            });
            return spec;
        } catch (IllegalArgumentException e) {
            throw nemesis.error(String.valueOf(e.getMessage()));
        }
    }

    private static Syntax kindSyntax() {
        Map<String, String> descriptions = new LinkedHashMap<>();
        NemesisKinds.ALL.forEach(kind -> descriptions.put(kind.label(), kind.description()));
        ScalarSyntax labels = ScalarSyntax.described(descriptions, "is not a kind of random faults");
        return new NamedSyntax("nemesis-kind", labels.checkedBy(NemesisSpec::kind));
    }

    private static NemesisKind kind(YamlValue name) {
        try {
            return NemesisKinds.named(name.text());
        } catch (IllegalArgumentException e) {
            throw name.error(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the YAML form that {@link #read} accepts. */
    public Map<String, Object> yaml() {
        return YamlMapping.of("kinds", kinds.stream().map(NemesisKind::label).toList(), "interval", interval);
    }
}
