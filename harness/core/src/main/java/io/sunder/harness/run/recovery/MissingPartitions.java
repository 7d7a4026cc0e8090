package io.sunder.harness.run.recovery;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Detects partitions that no longer exist. A single response may come from a broker with stale metadata, so a
 * partition must be reported missing several times in a row, over several seconds.
 */
public final class MissingPartitions {
    static final Duration QUERY_INTERVAL = Duration.ofSeconds(1);
    static final int REQUIRED_CONFIRMATIONS = 4;

    private final Function<Collection<String>, Set<String>> missing;
    private final Map<String, Integer> confirmations = new HashMap<>();
    private long lastQueryNanos;

    /** {@code missing} returns those of the given partitions that the cluster definitely does not have. */
    public MissingPartitions(Function<Collection<String>, Set<String>> missing) {
        this.missing = missing;
    }

    /**
     * Queries the cluster if the query interval has elapsed.
     *
     * @param undescribed all partitions that no broker currently describes
     * @param now the monotonic time in nanoseconds
     */
    public void poll(Collection<String> undescribed, long now) {
        confirmations.keySet().retainAll(undescribed);
        if (undescribed.isEmpty() || (!confirmations.isEmpty() && now - lastQueryNanos < QUERY_INTERVAL.toNanos())) {
            return;
        }
        lastQueryNanos = now;
        Set<String> absent = missing.apply(undescribed);
        confirmations.keySet().retainAll(absent);
        absent.forEach(partition -> confirmations.merge(partition, 1, Integer::sum));
    }

    /** Returns the partitions that are confirmed missing, sorted by name. */
    public Set<String> confirmed() {
        Set<String> confirmed = new TreeSet<>();
        confirmations.forEach((partition, times) -> {
            if (times >= REQUIRED_CONFIRMATIONS) {
                confirmed.add(partition);
            }
        });
        return confirmed;
    }
}
