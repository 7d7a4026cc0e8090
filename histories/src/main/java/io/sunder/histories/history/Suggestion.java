package io.sunder.histories.history;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Suggests corrections for misspelled names. */
public final class Suggestion {
    private static final int LETTERS_PER_EDIT = 4;
    private static final int MAX_EDITS = 3;
    private static final int MAX_SHORT_WORD = 5;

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
                .filter(name -> edits.apply(typed, name) <= 1 || !isOtherWord(typed, name))
                .min(Comparator.<String>comparingInt(name -> edits.apply(typed, name))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Two edits turn a short word into an unrelated one, such as "type" into "wipe". */
    private static boolean isOtherWord(String typed, String name) {
        return typed.length() <= MAX_SHORT_WORD && !typed.regionMatches(true, 0, name, 0, 1);
    }

    /** Returns text such as {@code 'a', 'b' or 'c'}. */
    public static String quoted(List<String> names, String conjunction) {
        return listed(names.stream().map(name -> "'" + name + "'").toList(), conjunction);
    }

    /** Returns text such as {@code a, b or c}. */
    public static String listed(List<String> names, String conjunction) {
        int last = names.size() - 1;
        return last == 0
                ? names.get(0)
                : String.join(", ", names.subList(0, last)) + " " + conjunction + " " + names.get(last);
    }
}
