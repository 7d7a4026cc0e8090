package io.sunder.workloads.workload;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One setting of a workload: its key in a scenario, its default, what it is, and how it is read and written.
 *
 * @param <T> its values
 */
public final class Setting<T> {
    private final String key;
    private final T standard;
    private final String about;
    private final Function<Source, T> reading;
    private final Function<T, Optional<Object>> writing;

    /** What a scenario's file says of one setting. Each method refuses whatever else stands there, and says where. */
    public interface Source {
        /** A whole number from {@code least} to {@code most}. */
        int number(int least, int most);

        /** Any text that is not empty. */
        String text();

        /** A time such as {@code 5s}. */
        Duration duration();

        /** One of the known words, which are all of one {@code kind}. */
        String word(String kind, List<String> known);

        /** At least one of the known words; {@code example} has some. */
        List<String> words(String kind, List<String> known, String example);

        /** Properties of Kafka's producers. */
        Map<String, String> producerProperties();

        /** Properties of Kafka's consumers. */
        Map<String, String> consumerProperties();
    }

    private Setting(
            String key, T standard, String about, Function<Source, T> reading, Function<T, Optional<Object>> writing) {
        this.key = key;
        this.standard = standard;
        this.about = about;
        this.reading = reading;
        this.writing = writing;
    }

    static Setting<Integer> number(String key, int standard, int least, int most, String about) {
        return new Setting<>(key, standard, about, source -> source.number(least, most), Optional::of);
    }

    /** A number that few scenarios have: 0 is not written. */
    static Setting<Integer> numberOrNone(String key, int most, String about) {
        return new Setting<>(
                key,
                0,
                about,
                source -> source.number(0, most),
                number -> number == 0 ? Optional.empty() : Optional.of(number));
    }

    /** A text that few scenarios have: the default is not written. */
    static Setting<String> text(String key, String standard, String about) {
        return new Setting<>(
                key,
                standard,
                about,
                Source::text,
                text -> text.equals(standard) ? Optional.empty() : Optional.of(text));
    }

    static Setting<Duration> duration(String key, Duration standard, String about) {
        return new Setting<>(key, standard, about, Source::duration, Optional::of);
    }

    /** One word of some, or none. */
    static <W> Setting<Optional<W>> word(
            String key, String kind, List<W> known, Function<W, String> named, String about) {
        Map<String, W> words = words(known, named);
        return new Setting<>(
                key,
                Optional.empty(),
                about,
                source -> Optional.of(words.get(source.word(kind, List.copyOf(words.keySet())))),
                word -> word.map(named));
    }

    /** Several words of some, or none. */
    static <W> Setting<List<W>> words(
            String key, String kind, List<W> known, Function<W, String> named, String example, String about) {
        Map<String, W> words = words(known, named);
        return new Setting<>(
                key,
                List.of(),
                about,
                source -> source.words(kind, List.copyOf(words.keySet()), example).stream()
                        .map(words::get)
                        .toList(),
                chosen -> chosen.isEmpty()
                        ? Optional.empty()
                        : Optional.of(chosen.stream().map(named).toList()));
    }

    private static <W> Map<String, W> words(List<W> known, Function<W, String> named) {
        Map<String, W> words = new LinkedHashMap<>();
        known.forEach(word -> words.put(named.apply(word), word));
        return words;
    }

    /** Properties by Kafka's names; sorted when written, so that equal settings have equal texts. */
    static Setting<Map<String, String>> properties(
            String key, Function<Source, Map<String, String>> reading, String about) {
        return new Setting<>(
                key,
                Map.of(),
                about,
                reading,
                given -> given.isEmpty() ? Optional.empty() : Optional.of(new TreeMap<>(given)));
    }

    /** As scenarios write it. */
    public String key() {
        return key;
    }

    /** What it is where a scenario does not say. */
    public T standard() {
        return standard;
    }

    /** What it is, in a few words. */
    public String about() {
        return about;
    }

    /** The value that stands in a scenario. */
    public T read(Source source) {
        return reading.apply(source);
    }

    /** A value as it stands in a scenario; see {@link WorkloadSettings#entries}. */
    Optional<Object> written(T value) {
        return writing.apply(value);
    }

    @Override
    public String toString() {
        return key;
    }
}
