package io.sunder.harness.campaign;

import io.sunder.harness.campaign.runs.RunKey;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One machine's share of a campaign or hunt. Shards do not communicate: each derives its share from the same command.
 *
 * @param number from 1 to {@code count}
 */
public record WorkShard(int number, int count) {
    /** The only shard of work that is not split. */
    public static final WorkShard ALL = new WorkShard(1, 1);

    private static final Pattern FORMAT = Pattern.compile("(\\d{1,4})/(\\d{1,4})");

    public WorkShard {
        if (number < 1 || number > count) {
            throw new IllegalArgumentException("there is no shard " + number + " of " + count + "; the first is 1");
        }
    }

    /**
     * Parses a text such as {@code 3/10}.
     *
     * @throws IllegalArgumentException if it is not a shard
     */
    public static WorkShard parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("expected a shard such as 3/10, found '" + text + "'");
        }
        return new WorkShard(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    }

    /**
     * Returns this shard's entries in their original order. Entries are assigned round-robin after sorting by scenario.
     * In seed order, with as many scenarios as shards, one shard would get all runs of the slowest scenario.
     */
    public List<RunKey> of(List<RunKey> all) {
        List<RunKey> sorted = all.stream()
                .sorted(Comparator.comparing(RunKey::scenario).thenComparingLong(RunKey::seed))
                .toList();
        Set<RunKey> assigned = IntStream.iterate(number - 1, i -> i < sorted.size(), i -> i + count)
                .mapToObj(sorted::get)
                .collect(Collectors.toSet());
        return all.stream().filter(assigned::contains).toList();
    }

    /** Returns the number, in the entire hunt, of this shard's n-th episode. Both numbers start at 1. */
    public int episode(int n) {
        return (n - 1) * count + number;
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }
}
