package io.sunder.histories.convert.merge;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A set of values for each partition or topic. Numbers are stored as primitives, so that millions fit in memory. */
final class ValueSets {
    static final long NOT_A_NUMBER = -1;
    private static final int MAX_DIGITS = 18;

    private final Map<String, ValueSet> byKey = new HashMap<>();

    private record ValueSet(LongOpenHashSet numbers, Set<String> strings) {
        private ValueSet() {
            this(new LongOpenHashSet(), new HashSet<>());
        }
    }

    /** Parses a non-negative integer of at most 18 digits without leading zeros, or returns {@link #NOT_A_NUMBER}. */
    static long number(String value) {
        int length = value.length();
        if (length == 0 || length > MAX_DIGITS || (length > 1 && value.charAt(0) == '0')) {
            return NOT_A_NUMBER;
        }
        long number = 0;
        for (int i = 0; i < length; i++) {
            int digit = value.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return NOT_A_NUMBER;
            }
            number = 10 * number + digit;
        }
        return number;
    }

    /** Returns whether the value is new. */
    boolean add(String key, String value) {
        ValueSet values = byKey.computeIfAbsent(key, k -> new ValueSet());
        long number = number(value);
        return number == NOT_A_NUMBER ? values.strings.add(value) : values.numbers.add(number);
    }

    boolean contains(String key, String value) {
        ValueSet values = byKey.get(key);
        if (values == null) {
            return false;
        }
        long number = number(value);
        return number == NOT_A_NUMBER ? values.strings.contains(value) : values.numbers.contains(number);
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** Visits all values in key order, numbers before strings. */
    void forEach(BiConsumer<String, String> action) {
        new TreeMap<>(byKey).forEach((key, values) -> {
            values.numbers.forEach((long number) -> action.accept(key, Long.toString(number)));
            values.strings.forEach(string -> action.accept(key, string));
        });
    }
}
