package io.sunder.harness.broker;

import io.sunder.histories.history.Suggestion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.text.similarity.LevenshteinDistance;

/**
 * Finds misspelt broker properties. Kafka ignores an unknown name, so the run would not test what its scenario says.
 * Plug-ins read arbitrary names, so a name is rejected only if it closely resembles one that the target defines.
 */
public final class PropertyNames {
    private static final Pattern LISTENER_PREFIX = Pattern.compile("(listener\\.name\\.[^.]+\\.)(.+)");
    private static final Pattern SEPARATOR = Pattern.compile("[._\\s-]+");
    private static final int MAX_EDITS = 2;
    private static final LevenshteinDistance EDITS = LevenshteinDistance.getDefaultInstance();

    private final Set<String> known;

    PropertyNames(Set<String> known) {
        this.known = Set.copyOf(known);
    }

    /**
     * Returns a message for each misspelt property. Only targets that are configured like Kafka are checked.
     *
     * @param targets every target that a node may run, starting with the initial one
     * @param keys the names of the properties, each optionally followed by {@code @} and a node id
     */
    public static List<String> misspelt(List<Target> targets, Collection<String> keys) {
        List<String> suspects = keys.stream()
                .map(key -> key.split("@", 2)[0])
                .filter(name -> !KafkaDefinitions.BROKER.names().contains(name))
                .filter(name -> !name.equals(BuiltInBroker.DEFECT_PROPERTY))
                .distinct()
                .sorted()
                .toList();
        if (suspects.isEmpty() || targets.get(0).jvm().isEmpty()) {
            return List.of();
        }
        Set<String> known = new HashSet<>();
        targets.forEach(target -> target.jvm().ifPresent(jvm -> known.addAll(jvm.settingNames())));
        PropertyNames names = new PropertyNames(known);
        return suspects.stream()
                .flatMap(name -> names
                        .correction(name)
                        .map(correct ->
                                targets.get(0) + " has no setting '" + name + "'; did you mean '" + correct + "'?")
                        .stream())
                .toList();
    }

    /** Returns the name that was probably meant, or empty if the name is correct or resembles none. */
    Optional<String> correction(String name) {
        Matcher listener = LISTENER_PREFIX.matcher(name);
        if (listener.matches()) {
            return correction(listener.group(2)).map(correct -> listener.group(1) + correct);
        }
        if (known.contains(name)) {
            return Optional.empty();
        }
        return known.stream()
                // A SASL mechanism or a plug-in may put its own prefix before one of Kafka's names.
                .filter(one -> !name.endsWith("." + one))
                .filter(one -> resembles(words(name), words(one)))
                .min(Comparator.<String>comparingInt(one -> EDITS.apply(name, one))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static List<String> words(String name) {
        return List.of(SEPARATOR.split(name.toLowerCase(Locale.ROOT), -1));
    }

    private static boolean resembles(List<String> typed, List<String> known) {
        return differsInLetters(String.join("", typed), String.join("", known))
                || (typed.size() == known.size() && differsWithinWords(typed, known))
                || (typed.size() > 1 && isReorderedOrLacksOneWord(typed, known));
    }

    /**
     * A different first letter suggests another product's prefix, such as {@code my.io.threads}, and allows one edit.
     */
    private static boolean differsInLetters(String typed, String known) {
        return EDITS.apply(typed, known) <= (typed.regionMatches(0, known, 0, 1) ? MAX_EDITS : 1);
    }

    /** Matches slips in several words, and a word that is abbreviated or written out. */
    private static boolean differsWithinWords(List<String> typed, List<String> known) {
        return IntStream.range(0, typed.size()).allMatch(i -> {
            String word = typed.get(i);
            String other = known.get(i);
            return word.startsWith(other)
                    || other.startsWith(word)
                    || (word.length() > MAX_EDITS + 1
                            && Suggestion.nearest(word, List.of(other)).isPresent());
        });
    }

    /** In a name of three or more words, the words may also have a slip. */
    private static boolean isReorderedOrLacksOneWord(List<String> typed, List<String> known) {
        List<String> remaining = new ArrayList<>(known);
        for (String word : typed) {
            if (!remaining.remove(word) && (typed.size() < 3 || !removeSimilar(remaining, word))) {
                return false;
            }
        }
        return remaining.size() <= 1;
    }

    private static boolean removeSimilar(List<String> words, String typed) {
        return typed.length() > MAX_EDITS + 1
                && words.stream()
                        .filter(word -> EDITS.apply(typed, word) == 1)
                        .findFirst()
                        .map(words::remove)
                        .orElse(false);
    }
}
