package io.sunder.broker.server;

import io.sunder.broker.log.LogConfig;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Typed access to raw settings. Tracks which keys were read, to detect unsupported and misspelled ones. */
class SettingValues {
    private static final int MAX_EDIT_DISTANCE = 2;

    private final Map<String, String> values;
    private final Set<String> usedKeys = ConcurrentHashMap.newKeySet();

    SettingValues(Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    Map<String, String> all() {
        return new TreeMap<>(values);
    }

    /** Returns whether a setting is given, but was never read. Call it after startup. */
    boolean isIgnored(String key) {
        return values.containsKey(key) && !usedKeys.contains(key) && !LogConfig.isBrokerLogSetting(key);
    }

    /** Returns a warning for each setting that is ignored. */
    List<String> warnings() {
        return all().keySet().stream()
                .filter(this::isIgnored)
                .map(key -> key + " is not a setting of this broker and is ignored"
                        + nearestUsedKey(key)
                                .map(near -> "; did you mean " + near + "?")
                                .orElse(""))
                .toList();
    }

    String text(String key, String defaultValue) {
        usedKeys.add(key);
        return values.getOrDefault(key, defaultValue).trim();
    }

    /** Returns a comma-separated list. */
    List<String> list(String key, String defaultValue) {
        return Arrays.stream(text(key, defaultValue).split(",", -1))
                .map(String::trim)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    int number(String key, int defaultValue) {
        return parseInt(key, text(key, Integer.toString(defaultValue)));
    }

    /** Returns a {@code long} setting, usually in milliseconds. */
    long duration(String key, long defaultValue) {
        String text = text(key, Long.toString(defaultValue));
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ConfigException(key, text, "expected an integer");
        }
    }

    static int parseInt(String key, String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new ConfigException(key, text, "expected an integer");
        }
    }

    boolean flag(String key, boolean defaultValue) {
        return (Boolean) ConfigDef.parseType(key, text(key, Boolean.toString(defaultValue)), ConfigDef.Type.BOOLEAN);
    }

    int atLeast(String key, int defaultValue, int min) {
        int value = number(key, defaultValue);
        if (value < min) {
            throw new ConfigException(key, value, "expected " + min + " or more");
        }
        return value;
    }

    private Optional<String> nearestUsedKey(String typed) {
        return usedKeys.stream()
                .filter(key -> editDistance(typed, key) <= MAX_EDIT_DISTANCE)
                .min(Comparator.comparingInt((String key) -> editDistance(typed, key))
                        .thenComparing(key -> key));
    }

    /** Computes the Levenshtein distance. */
    private static int editDistance(String from, String to) {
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
