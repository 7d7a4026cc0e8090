package io.sunder.histories.convert.merge;

import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import it.unimi.dsi.fastutil.objects.ObjectOpenHashSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A set of values for each partition or topic. Numbers are stored as primitives, so that millions fit in memory. */
final class ValueSets {
    static final long NOT_A_NUMBER = -1;
    private static final int MAX_DIGITS = 18;

    private final Map<String, ValueSet> byKey = new HashMap<>();

    /** {@code numbers} has a word of bits for each 64 numbers, because values are mostly consecutive. */
    private record ValueSet(Long2LongOpenHashMap numbers, Set<String> strings) {
        private ValueSet() {
            this(new Long2LongOpenHashMap(), new ObjectOpenHashSet<>());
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
        if (number == NOT_A_NUMBER) {
            return values.strings.add(value);
        }
        long bits = values.numbers.get(number / Long.SIZE);
        return values.numbers.put(number / Long.SIZE, bits | bit(number)) != (bits | bit(number));
    }

    private static long bit(long number) {
        return 1L << (number % Long.SIZE);
    }

    boolean contains(String key, String value) {
        ValueSet values = byKey.get(key);
        if (values == null) {
            return false;
        }
        long number = number(value);
        return number == NOT_A_NUMBER
                ? values.strings.contains(value)
                : (values.numbers.get(number / Long.SIZE) & bit(number)) != 0;
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** Visits all values in key order, numbers before strings. */
    void forEach(BiConsumer<String, String> action) {
        new TreeMap<>(byKey).forEach((key, values) -> {
            values.numbers.forEach((word, bits) -> {
                for (long rest = bits; rest != 0; rest &= rest - 1) {
                    action.accept(key, Long.toString(word * Long.SIZE + Long.numberOfTrailingZeros(rest)));
                }
            });
            values.strings.forEach(string -> action.accept(key, string));
        });
    }
}
