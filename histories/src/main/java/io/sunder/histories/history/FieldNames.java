package io.sunder.histories.history;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/**
 * The names of the fields of one kind of object in a history. Ignoring a misspelt field would ignore its evidence, but
 * users may add fields of their own. So a name must be much closer to a known one than for a {@link Suggestion}: apart
 * from case, punctuation and an appended {@code id}, it differs by one letter, or by two if it is long.
 */
public final class FieldNames {
    private static final int MAX_SHORT_NAME = 4;
    private static final int MIN_LONG_NAME = 9;
    private static final int MAX_CACHED = 1_000;

    private final List<String> known;
    private final Map<String, Optional<String>> cache = new ConcurrentHashMap<>();

    public FieldNames(Collection<String> known) {
        this.known = List.copyOf(known);
    }

    /** Returns the known name that was probably meant by another one. */
    public Optional<String> meantBy(String name) {
        Optional<String> meant = cache.get(name);
        if (meant == null) {
            meant = known.stream()
                    .filter(other -> !known.contains(name) && resembles(letters(name), letters(other)))
                    .findFirst();
            if (cache.size() < MAX_CACHED) {
                cache.put(name, meant);
            }
        }
        return meant;
    }

    /** Throws {@link MalformedEventException} if an object has a misspelt name in place of a known one. */
    public void rejectMisspelt(Collection<String> names) {
        for (String name : names) {
            Optional<String> meant = meantBy(name);
            if (meant.isPresent() && !names.contains(meant.get())) {
                throw new MalformedEventException("there is no field '" + name + "'; did you mean '" + meant.get()
                        + "'? A field of your own needs a less similar name");
            }
        }
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** A short word with another first letter is another word, such as "date" beside "late". */
    private static boolean resembles(String typed, String name) {
        if (typed.equals(name) || typed.equals(name + "id")) {
            return true;
        } else if (name.length() < MAX_SHORT_NAME
                || (name.length() == MAX_SHORT_NAME && !typed.startsWith(name.substring(0, 1)))) {
            return false;
        }
        return new DamerauLevenshteinDistance(name.length() < MIN_LONG_NAME ? 1 : 2).apply(typed, name) >= 0;
    }
}
