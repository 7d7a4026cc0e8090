package io.sunder.harness.campaign.runs;

import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.Verdict;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a run has cost its clients and its followers.
 *
 * @param outageMs the longest wait for an acknowledgement or for an acknowledged record; empty if it was not measured
 * @param outageUntilHeal whether an outage above the scenario's {@code unavailable-limit} lasted until a heal
 * @param p99Ms the highest 99th percentile of the sends' latency, during any fault or without faults, rounded up
 * @param followers how each broker fared as a follower
 */
public record RunFigures(
        OptionalLong outageMs, boolean outageUntilHeal, OptionalLong p99Ms, List<FollowerResult> followers) {
    /** The figures of a run that has measured nothing. */
    public static final RunFigures NONE = new RunFigures(OptionalLong.empty(), false, OptionalLong.empty(), List.of());

    public RunFigures {
        followers = List.copyOf(followers);
    }

    static RunFigures of(Verdict verdict) {
        return new RunFigures(
                verdict.impacts().isEmpty()
                        ? OptionalLong.empty()
                        : verdict.availability().values().stream()
                                .mapToLong(waits -> Math.max(waits.longestMs(), waits.longestReadDelayMs()))
                                .max(),
                verdict.impacts().stream().anyMatch(impact -> lastsUntilHeal(impact, verdict.unavailableLimitMs())),
                verdict.impacts().stream()
                        .flatMap(impact -> impact.latency().stream())
                        .mapToLong(latency -> (long) Math.ceil(latency.p99Ms()))
                        .max(),
                verdict.followers().brokers());
    }

    private static boolean lastsUntilHeal(FaultImpact impact, long limitMs) {
        return impact.faults().stream()
                .flatMapToLong(fault -> fault.endNanos().stream())
                .map(TimeUnit.NANOSECONDS::toMillis)
                .anyMatch(heal -> Stream.concat(impact.writeOutage().stream(), impact.readOutage().stream())
                        .anyMatch(outage -> outage.fromMs() + limitMs < heal && heal <= outage.fromMs() + outage.ms()));
    }
}
