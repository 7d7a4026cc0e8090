package io.sunder.workloads.workload;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A workload setting whose values have the type {@code T}.
 *
 * @param key the setting's key in a scenario
 * @param formatter returns a value in its scenario form; see {@link WorkloadSettings#entries}
 */
public record Setting<T>(
        String key,
        T defaultValue,
        String description,
        Function<Source, T> parser,
        Function<T, Optional<Object>> formatter) {

    /** The value of a setting in a scenario. Each method rejects a value of another type, and reports its location. */
    public interface Source {
        /** Returns an integer within the given inclusive bounds. */
        int number(int min, int max);

        /** Returns a non-empty string. */
        String text();

        /** Returns a duration such as {@code 5s}. */
        Duration duration();

        /** Returns one of the known keywords. {@code kind} names them in error messages. */
        String keyword(String kind, List<String> known);

        /** Returns a non-empty list of known keywords. */
        List<String> keywords(String kind, List<String> known);

        /** Returns Kafka producer properties. */
        Map<String, String> producerProperties();

        /** Returns Kafka consumer properties. */
        Map<String, String> consumerProperties();

        /** Returns named groups of clients. */
        ClientGroups clientGroups();
    }

    static Setting<Integer> number(String key, int defaultValue, int min, int max, String description) {
        return new Setting<>(key, defaultValue, description, source -> source.number(min, max), Optional::of);
    }

    /** Returns an optional integer setting, which is omitted from scenario files when it is 0. */
    static Setting<Integer> numberOrNone(String key, int max, String description) {
        return new Setting<>(
                key,
                0,
                description,
                source -> source.number(0, max),
                number -> number == 0 ? Optional.empty() : Optional.of(number));
    }

    /** Returns a string setting, which is omitted from scenario files when it has its default. */
    static Setting<String> text(String key, String defaultValue, String description) {
        return new Setting<>(
                key,
                defaultValue,
                description,
                Source::text,
                text -> text.equals(defaultValue) ? Optional.empty() : Optional.of(text));
    }

    static Setting<Duration> duration(String key, Duration defaultValue, String description) {
        return new Setting<>(key, defaultValue, description, Source::duration, Optional::of);
    }

    /** Returns an optional duration setting, which is omitted from scenario files when it is zero. */
    static Setting<Duration> durationOrNone(String key, String description) {
        return new Setting<>(
                key,
                Duration.ZERO,
                description,
                Source::duration,
                time -> time.isZero() ? Optional.empty() : Optional.of(time));
    }

    /** Returns an optional keyword setting. */
    static <W> Setting<Optional<W>> keyword(
            String key, String kind, List<W> known, Function<W, String> named, String description) {
        Map<String, W> byName = byName(known, named);
        return new Setting<>(
                key,
                Optional.empty(),
                description,
                source -> Optional.of(
                        Objects.requireNonNull(byName.get(source.keyword(kind, List.copyOf(byName.keySet()))))),
                keyword -> keyword.map(named));
    }

    /** Returns a setting that is a list of keywords, empty by default. */
    static <W> Setting<List<W>> keywords(
            String key, String kind, List<W> known, Function<W, String> named, String description) {
        Map<String, W> byName = byName(known, named);
        return new Setting<>(
                key,
                List.of(),
                description,
                source -> source.keywords(kind, List.copyOf(byName.keySet())).stream()
                        .map(byName::get)
                        .toList(),
                chosen -> chosen.isEmpty()
                        ? Optional.empty()
                        : Optional.of(chosen.stream().map(named).toList()));
    }

    private static <W> Map<String, W> byName(List<W> known, Function<W, String> named) {
        Map<String, W> byName = new LinkedHashMap<>();
        known.forEach(keyword -> byName.put(named.apply(keyword), keyword));
        return byName;
    }

    /** Returns a setting of Kafka properties. They are written sorted, so that equal settings give equal text. */
    static Setting<Map<String, String>> properties(
            String key, Function<Source, Map<String, String>> parser, String description) {
        return new Setting<>(
                key,
                Map.of(),
                description,
                parser,
                configured -> configured.isEmpty() ? Optional.empty() : Optional.of(new TreeMap<>(configured)));
    }

    /** Parses the value from a scenario. */
    public T read(Source source) {
        return parser.apply(source);
    }

    @Override
    public String toString() {
        return key;
    }
}
