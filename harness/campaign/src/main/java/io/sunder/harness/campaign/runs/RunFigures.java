package io.sunder.harness.campaign.runs;

import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.Verdict;
import java.util.List;
import java.util.OptionalLong;

/**
 * What a run has cost its clients and its followers.
 *
 * @param outageMs the longest wait for an acknowledgement or for an acknowledged record; empty if it was not measured
 * @param p99Ms the highest 99th percentile of the sends' latency, during any fault or without faults, rounded up
 * @param followers how each broker fared as a follower
 */
public record RunFigures(OptionalLong outageMs, OptionalLong p99Ms, List<FollowerResult> followers) {
    /** The figures of a run that has measured nothing. */
    public static final RunFigures NONE = new RunFigures(OptionalLong.empty(), OptionalLong.empty(), List.of());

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
                verdict.impacts().stream()
                        .flatMap(impact -> impact.latency().stream())
                        .mapToLong(latency -> (long) Math.ceil(latency.p99Ms()))
                        .max(),
                verdict.followers().brokers());
    }
}
