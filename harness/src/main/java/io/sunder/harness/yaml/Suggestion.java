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

    /** Returns text such as {@code did you mean 'quickstart'? }, or an empty string if no known name is similar. */
    public static String of(String typed, Collection<String> known) {
        return nearest(typed, known)
                .map(name -> "did you mean '" + name + "'? ")
                .orElse("");
    }

    /** Returns {@code did you mean 'kill'?} if a name is similar, and otherwise {@code known: kill, stop, pause}. */
    public static String orAll(String typed, Collection<String> known) {
        String suggestion = of(typed, known).strip();
        return suggestion.isEmpty() ? "known: " + String.join(", ", known) : suggestion;
    }

    /** Returns the name with the smallest edit distance, up to a threshold that grows with the input's length. */
    public static Optional<String> nearest(String typed, Collection<String> known) {
        LevenshteinDistance edits = new LevenshteinDistance(Math.min(MAX_EDITS, 1 + typed.length() / LETTERS_PER_EDIT));
        return known.stream()
                .filter(name -> edits.apply(typed, name) >= 0)
                .min(Comparator.<String>comparingInt(name -> edits.apply(typed, name))
                        .thenComparing(Comparator.naturalOrder()));
    }
}
