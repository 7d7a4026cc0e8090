package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.OffsetRanges;
import io.sunder.histories.check.rule.Excuse.Truncated;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets one election excuse one repetition of each offset. An election replaces one log by another, and a group
 * processes a record once in each. Not thread-safe.
 *
 * <p>See {@code docs/contributing/contract/consumers.md#a-commit-is-lost-only-like-a-record} for a timeline.
 */
public final class UsedElections {
    private final Map<Truncated, OffsetRanges> repeated = new HashMap<>();

    /**
     * Rules on a repetition of the offsets from {@code from} (inclusive) to {@code to} (exclusive), and uses up an
     * election for them. The history may not show which of several logs holds a commit, so one is used in each log.
     *
     * @param losses the rulings on the losses that can have caused the repetition, in the order of their elections
     */
    public Ruling use(Stream<Ruling> losses, long from, long to) {
        Set<String> chargedLogs = new HashSet<>();
        Ruling best = Ruling.FORBIDDEN;
        for (Ruling loss : losses.toList()) {
            if (!(loss.excuse().orElse(null) instanceof Truncated truncated)) {
                best = best.or(() -> loss);
                continue;
            }
            OffsetRanges used = repeated.computeIfAbsent(truncated, _ -> new OffsetRanges());
            if (used.overlaps(from, to)) {
                best = best.or(() -> again(truncated));
            } else if (chargedLogs.add(truncated.partition())) {
                used.add(from, to);
                best = best.or(() -> loss);
            }
        }
        return best;
    }

    private static Ruling again(Truncated truncated) {
        return truncated.election().afterMissedEpochs()
                ? Ruling.undecided(
                        "a further election would explain it, and the history does not record every leader of "
                                + truncated.partition())
                : Ruling.FORBIDDEN;
    }
}
