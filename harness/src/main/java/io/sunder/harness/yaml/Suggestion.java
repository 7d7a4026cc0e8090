package io.sunder.harness.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Suggests corrections for misspelled names. */
public final class Suggestion {
    private static final int LETTERS_PER_EDIT = 4;
    private static final int MAX_EDITS = 3;

    private Suggestion() {}

    /**
     * Returns a suggestion to insert before the rest of an error message.
     *
     * @param typed the unknown name
     * @param known all valid names
     * @return {@code did you mean 'quickstart'? }, or an empty string if no name is similar
     */
    public static String of(String typed, Collection<String> known) {
        return nearest(typed, known)
                .map(word -> "did you mean '" + word + "'? ")
                .orElse("");
    }

    /**
     * Returns the end of an error message: a suggestion if a name is similar, and otherwise all valid names.
     *
     * @return {@code did you mean 'kill'?}, or {@code known: kill, stop, pause}
     */
    public static String orAll(String typed, Collection<String> known) {
        String suggestion = of(typed, known).strip();
        return suggestion.isEmpty() ? "known: " + String.join(", ", known) : suggestion;
    }

    /**
     * Returns the name with the smallest edit distance, if it is within a threshold that grows with the input's length.
     */
    public static Optional<String> nearest(String typed, Collection<String> known) {
        LevenshteinDistance edits = new LevenshteinDistance(Math.min(MAX_EDITS, 1 + typed.length() / LETTERS_PER_EDIT));
        return known.stream()
                .filter(word -> edits.apply(typed, word) >= 0)
                .min(Comparator.<String>comparingInt(word -> edits.apply(typed, word))
                        .thenComparing(Comparator.naturalOrder()));
    }
}
