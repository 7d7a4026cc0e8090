package io.sunder.histories.verdict;

import io.sunder.histories.history.FollowerLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The comparison of the followers with one limit. It has held only if nothing is exceeded or unmeasured.
 *
 * @param compared the number of followers that have a figure
 * @param exceeded a sentence for each follower whose figure is certainly above its limit, by id
 * @param unmeasured a sentence for each reason why the evidence does not decide
 */
public record FollowerLimitResult(int compared, Map<Integer, String> exceeded, List<String> unmeasured) {
    /**
     * Compares the followers with limits in milliseconds.
     *
     * @param ofOthers the limit of the followers that have none of their own. At least one of them needs a figure
     * @param byBroker the limits of single brokers, each of which needs a figure
     */
    public static FollowerLimitResult of(
            Followers followers, FollowerLimit limit, Optional<Long> ofOthers, Map<Integer, Long> byBroker) {
        Map<Integer, Long> limits = new TreeMap<>(byBroker);
        ofOthers.ifPresent(ms -> followers.brokers().stream()
                .filter(result -> result.figure(limit).isPresent())
                .forEach(result -> limits.putIfAbsent(result.broker(), ms)));
        Map<Integer, String> exceeded = new TreeMap<>();
        List<String> unmeasured = new ArrayList<>();
        String unknown = limit.key() + " could not be measured: ";
        String lack = limit == FollowerLimit.CATCH_UP
                ? " was a follower when a fault of it or of its links was healed"
                : " was observed as a follower";
        if (limits.isEmpty()) {
            unmeasured.add(unknown + "no broker" + lack);
        }
        int compared = 0;
        for (var entry : limits.entrySet()) {
            long ms = entry.getValue();
            Optional<FollowerResult> found = followers.broker(entry.getKey());
            Optional<TimeBounds> figure = found.flatMap(result -> result.figure(limit));
            if (figure.isEmpty()) {
                unmeasured.add(unknown + "broker " + entry.getKey() + " never" + lack);
                continue;
            }
            compared++;
            FollowerResult result = found.orElseThrow();
            if (result.exceeds(limit, ms + followers.suspendedMs())) {
                exceeded.put(
                        result.broker(),
                        describe(result, limit) + ", although " + limit.key() + " is " + FaultImpact.time((double) ms));
            } else if (result.exceeds(limit, ms)) {
                unmeasured.add(unknown + describe(result, limit) + ", but the harness was suspended");
            } else if (!figure.get().isWithin(ms)) {
                unmeasured.add(unknown + "for broker " + result.broker() + ", the evidence shows " + range(figure.get())
                        + followers.missing().stream().map("; "::concat).reduce("", String::concat));
            }
        }
        return new FollowerLimitResult(compared, exceeded, unmeasured);
    }

    private static String range(TimeBounds time) {
        return time.atMostMs().isEmpty()
                ? "no upper bound"
                : "only that it was between " + FaultImpact.time((double) time.atLeastMs()) + " and "
                        + FaultImpact.time((double) time.atMostMs().getAsLong());
    }

    private static String describe(FollowerResult result, FollowerLimit limit) {
        TimeBounds figure = result.figure(limit).orElseThrow();
        String time = figure.describe();
        return "broker " + result.broker()
                + switch (limit) {
                    case LAG -> " was " + time + " behind in " + result.partition();
                    case OUT_OF_ISR -> figure.atLeastMs() == 0 ? " left the ISR" : " was outside the ISR for " + time;
                    case CATCH_UP -> " took " + time + " to catch up after a heal";
                };
    }
}
