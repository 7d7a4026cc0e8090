package io.sunder.broker.server;

import io.sunder.broker.log.LogConfig;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Settings as they were given, read one by one; remembers which somebody asked for, and so finds what is misspelled. */
final class SettingValues {
    private static final int MOST_EDITS = 2;

    private final Map<String, String> values;
    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    SettingValues(Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    Map<String, String> all() {
        return new TreeMap<>(values);
    }

    /** A line for each setting that nobody has asked for: it means nothing here, or it is misspelled. */
    List<String> warnings() {
        return all().keySet().stream()
                .filter(key -> !asked.contains(key) && !LogConfig.readsOfBroker(key))
                .map(key -> key + " is not a setting of this broker and is ignored"
                        + nearest(key, asked)
                                .map(near -> "; did you mean " + near + "?")
                                .orElse(""))
                .toList();
    }

    String text(String key, String otherwise) {
        asked.add(key);
        return values.getOrDefault(key, otherwise).trim();
    }

    /** A list with commas. */
    List<String> list(String key, String otherwise) {
        return Arrays.stream(text(key, otherwise).split(",", -1))
                .map(String::trim)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    int number(String key, int otherwise) {
        return parsed(key, text(key, Integer.toString(otherwise)));
    }

    /** A whole number, most often of milliseconds. */
    long duration(String key, long otherwise) {
        String text = text(key, Long.toString(otherwise));
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ConfigException(key, text, "expected a whole number");
        }
    }

    static int parsed(String key, String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new ConfigException(key, text, "expected a whole number");
        }
    }

    boolean flag(String key, boolean otherwise) {
        return (Boolean) ConfigDef.parseType(key, text(key, Boolean.toString(otherwise)), ConfigDef.Type.BOOLEAN);
    }

    int atLeast(String key, int otherwise, int least) {
        int value = number(key, otherwise);
        if (value < least) {
            throw new ConfigException(key, value, "expected " + least + " or more");
        }
        return value;
    }

    String required(String key, String otherwise) {
        String text = text(key, otherwise);
        if (text.isEmpty()) {
            throw new ConfigException(key, text, "it must be set");
        }
        return text;
    }

    /** The word that is at most {@value #MOST_EDITS} characters added, removed or replaced away, and the least. */
    static Optional<String> nearest(String typed, Collection<String> words) {
        Optional<String> best = Optional.empty();
        int least = MOST_EDITS + 1;
        for (String word : words.stream().sorted().toList()) {
            int edits = edits(typed, word);
            if (edits < least) {
                least = edits;
                best = Optional.of(word);
            }
        }
        return best;
    }

    /** Levenshtein's distance, row by row. */
    private static int edits(String from, String to) {
        int[] above = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            above[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int[] row = new int[to.length() + 1];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, Math.min(above[j], row[j - 1]) + 1);
            }
            above = row;
        }
        return above[to.length()];
    }
}
