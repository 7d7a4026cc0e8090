package io.sunder.harness.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** What somebody probably meant who typed a word that nobody knows. */
public final class Suggestion {
    private static final int LETTERS_PER_EDIT = 4;
    private static final int MOST_EDITS = 3;

    private Suggestion() {}

    /**
     * A question to go before whatever else an error's message says.
     *
     * @param typed what nobody knows
     * @param known all that there is
     * @return {@code did you mean 'quickstart'? }, or the empty text where no word is near
     */
    public static String of(String typed, Collection<String> known) {
        return nearest(typed, known)
                .map(word -> "did you mean '" + word + "'? ")
                .orElse("");
    }

    /**
     * The end of an error's message: the question alone where a word is near, since a long list would hide it.
     *
     * @return {@code did you mean 'kill'?}, or {@code known: kill, stop, pause}
     */
    public static String orAll(String typed, Collection<String> known) {
        String question = of(typed, known).strip();
        return question.isEmpty() ? "known: " + String.join(", ", known) : question;
    }

    /** The word that is the fewest characters added, removed or replaced away; the longer a word, the more may differ. */
    public static Optional<String> nearest(String typed, Collection<String> known) {
        LevenshteinDistance edits =
                new LevenshteinDistance(Math.min(MOST_EDITS, 1 + typed.length() / LETTERS_PER_EDIT));
        return known.stream()
                .filter(word -> edits.apply(typed, word) >= 0)
                .min(Comparator.<String>comparingInt(word -> edits.apply(typed, word))
                        .thenComparing(Comparator.naturalOrder()));
    }
}
