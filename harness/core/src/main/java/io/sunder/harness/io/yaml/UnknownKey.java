package io.sunder.harness.io.yaml;

import io.sunder.histories.history.Suggestion;
import java.util.ArrayList;
import java.util.List;

/**
 * A key that a mapping does not have. It may be a synonym or a misspelling of one of its keys, or belong elsewhere.
 *
 * @param known the keys of the mapping
 */
record UnknownKey(String name, List<KeySyntax> known) {
    private static final int MAX_PLACES = 3;

    UnknownKey {
        known = known.stream()
                .filter(key -> key.use() != KeySyntax.Use.INTERNAL)
                .toList();
    }

    /** Returns the keys of the same mapping that were probably meant. */
    List<String> intended() {
        List<String> synonyms = synonyms();
        if (!synonyms.isEmpty() || !places(known, 1).isEmpty()) {
            return synonyms;
        }
        return Suggestion.nearest(name, names(known)).stream().toList();
    }

    /** Returns what to do instead, given the keys of the mapping one level up. */
    String advice(List<KeySyntax> enclosing) {
        if (synonyms().isEmpty() && names(enclosing).contains(name)) {
            return "it belongs one level up";
        }
        if (!intended().isEmpty()) {
            return "did you mean " + Suggestion.quoted(intended(), "or") + "?";
        }
        List<String> places = places(known, 2);
        if (!places.isEmpty() && places.size() <= MAX_PLACES) {
            return "it belongs under " + Suggestion.quoted(places, "or");
        }
        return "known: " + String.join(", ", names(known));
    }

    private List<String> synonyms() {
        return names(known.stream().filter(key -> key.synonyms().contains(name)).toList());
    }

    /** Returns the paths of the nested mappings that have this key, at most {@code depth} levels below. */
    private List<String> places(List<KeySyntax> keys, int depth) {
        List<String> places = new ArrayList<>();
        for (KeySyntax key : keys) {
            List<KeySyntax> nested = key.syntax().keys();
            if (names(nested).contains(name)) {
                places.add(key.name());
            } else if (depth > 1) {
                places(nested, depth - 1).forEach(place -> places.add(key.name() + "." + place));
            }
        }
        return places.stream().distinct().toList();
    }

    private static List<String> names(List<KeySyntax> keys) {
        return keys.stream()
                .filter(key -> key.use() != KeySyntax.Use.INTERNAL)
                .map(KeySyntax::name)
                .toList();
    }
}
