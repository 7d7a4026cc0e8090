package io.sunder.testkit.comparison;

import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.TimeBounds;
import io.sunder.testkit.oracle.FollowerTruth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the bounds that the checker gives for the followers with the oracle's figures. */
final class FollowerComparison {
    /** A message takes a moment from a broker to its link, and a broker to learn of an election. */
    private static final long LAG_ERROR_MS = 200;

    /** The observer reports each change of an ISR up to two polls after it is committed. */
    private static final long ISR_ERROR_MS = 300;

    /** From this lag on, a follower must count as disturbed, unless its lag is marked as a bound. */
    private static final long DISTURBED_MS = 1_000 + LAG_ERROR_MS;

    private FollowerComparison() {}

    /** Returns a line for each figure that lies outside its bounds. */
    static List<String> disagreements(Followers followers, List<FollowerTruth> truths) {
        List<String> lines = new ArrayList<>();
        for (FollowerTruth truth : truths) {
            String name = "follower " + truth.broker() + " of " + truth.partition();
            Optional<FollowerResult> own = followers.disturbed().stream()
                    .filter(result -> result.broker() == truth.broker()
                            && result.partition().equals(truth.partition()))
                    .findFirst();
            long lagMs = truth.lagNanos() / 1_000_000;
            long outsideMs = truth.outOfIsrNanos() / 1_000_000;
            if (own.isEmpty()) {
                boolean covered = followers.broker(truth.broker()).stream()
                        .anyMatch(all -> !all.lag().isWithin(lagMs - LAG_ERROR_MS));
                if ((truth.followed() && truth.isrExits() > 0) || (lagMs > DISTURBED_MS && !covered)) {
                    lines.add(name + " does not count as disturbed: " + truth);
                }
                continue;
            }
            FollowerResult result = own.get();
            if (!contains(result.lag(), truth.lagOfOffsetsNanos() / 1_000_000, lagMs, LAG_ERROR_MS)) {
                lines.add(name + " lagged by " + lagMs + " ms, not " + result.lag());
            }
            if (!contains(result.outOfIsr(), outsideMs, outsideMs, ISR_ERROR_MS * truth.isrExits())
                    || (result.outOfIsr().isExact() && result.isrExitCount() != truth.isrExits())) {
                lines.add(name + " left the ISR " + truth.isrExits() + " times for " + outsideMs + " ms, not "
                        + result.isrExitCount() + " times for " + result.outOfIsr());
            }
        }
        return lines;
    }

    private static boolean contains(TimeBounds bounds, long highMs, long lowMs, long errorMs) {
        return bounds.atLeastMs() <= highMs + errorMs && !bounds.isWithin(lowMs - errorMs - 1);
    }
}
