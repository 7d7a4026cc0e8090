package io.sunder.harness.nemesis;

import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A random nemesis: faults are drawn from the run's seed instead of being written down one by one.
 *
 * @param kinds the families of faults that it draws from; at least one
 * @param interval how far apart faults begin on average while it is neither quiet nor storming
 */
public record NemesisSpec(List<NemesisKind> kinds, Duration interval) {
    /** What is taken where no interval is given. */
    public static final Duration STANDARD_INTERVAL = Duration.ofSeconds(5);

    /** How long the cluster is left alone at a run's beginning and at its end. */
    public static final Duration CALM = Duration.ofSeconds(2);

    public NemesisSpec {
        kinds = List.copyOf(kinds);
        if (kinds.isEmpty()) {
            throw new IllegalArgumentException("a random nemesis needs at least one kind of fault");
        }
        if (interval.toMillis() < 100) {
            throw new IllegalArgumentException("a random nemesis's interval is at least 100 ms, not " + interval);
        }
    }

    /** Why a run of this length has no random faults, if it is too short for any: {@link #CALM} takes all of it. */
    public Optional<String> whyNone(Duration timeLimit) {
        Duration calm = CALM.multipliedBy(2);
        return timeLimit.compareTo(calm) > 0
                ? Optional.empty()
                : Optional.of("random faults need a time limit of more than " + DurationText.format(calm) + ", not "
                        + DurationText.format(timeLimit));
    }

    /**
     * Reads the {@code nemesis} of a scenario: {@code {kinds: [kill, link], interval: 5s}}.
     *
     * @param timeLimit how long the run goes on
     */
    public static NemesisSpec read(YamlValue nemesis, Duration timeLimit) {
        Entries entries = nemesis.entries("kinds", "interval");
        YamlValue kinds = entries.find("kinds")
                .orElseThrow(() -> nemesis.error("the key 'kinds' is missing; known: " + NemesisKind.words()));
        List<YamlValue> words = kinds.isList() ? kinds.list() : List.of(kinds);
        Duration interval = entries.find("interval").map(YamlValue::duration).orElse(STANDARD_INTERVAL);
        List<NemesisKind> known = words.stream().map(NemesisSpec::kind).toList();
        try {
            NemesisSpec spec = new NemesisSpec(known, interval);
            spec.whyNone(timeLimit).ifPresent(problem -> {
                throw nemesis.error(problem);
            });
            return spec;
        } catch (IllegalArgumentException e) {
            throw nemesis.error(e.getMessage());
        }
    }

    private static NemesisKind kind(YamlValue word) {
        return NemesisKind.of(word.text()).orElseThrow(() -> word.error(NemesisKind.unknown(word.text())));
    }

    /** What {@link #read} reads. */
    public Map<String, Object> yaml() {
        Map<String, Object> entries = new LinkedHashMap<>();
        entries.put("kinds", kinds.stream().map(NemesisKind::word).toList());
        entries.put("interval", DurationText.format(interval));
        return entries;
    }
}
