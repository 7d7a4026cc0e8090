package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.RunOutcome.Checked;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.TimeBounds;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;

/** A column of a {@link ResultTable} that has the worst figure of a row's runs. */
enum Measure {
    LOST("lost", "lost"),
    OUTAGE("outage", "outage_ms"),
    LATENCY("p99", "p99_ms"),
    LAG("follower lag", "follower_lag_ms"),
    OUT_OF_ISR("outside ISR", "outside_isr_ms");

    final String heading;
    final String csvColumn;

    /**
     * A number of records or of milliseconds.
     *
     * @param exact false if the evidence gives only a lower bound
     */
    record Figure(long value, boolean exact) {
        /** Returns false for a lower bound of zero, which says nothing. */
        boolean isKnown() {
            return exact || value > 0;
        }
    }

    Measure(String heading, String csvColumn) {
        this.heading = heading;
        this.csvColumn = csvColumn;
    }

    /** Returns the worst figure of at least one run. It is only a lower bound if that of any run may be higher. */
    Figure worstOf(List<Checked> runs) {
        return switch (this) {
            case LOST ->
                new Figure(
                        runs.stream()
                                .mapToLong(run -> run.guarantees().records().lost())
                                .reduce(0, Math::max),
                        runs.stream().allMatch(Measure::knowsAllLosses));
            case OUTAGE -> longest(runs, Measure::outage);
            case LATENCY ->
                longest(
                        runs,
                        run -> time(
                                run.figures().p99Ms().orElse(0),
                                run.figures().p99Ms().isPresent()));
            case LAG -> longest(runs, run -> ofFollowers(run, FollowerResult::lag));
            case OUT_OF_ISR -> longest(runs, run -> ofFollowers(run, FollowerResult::outOfIsr));
        };
    }

    /** Returns a text such as {@code 4.2 s}, {@code >=4.2 s} or {@code ?}. */
    String format(Figure figure) {
        String value = this == LOST
                ? String.format(Locale.ROOT, "%,d", figure.value)
                : FaultImpact.time((double) figure.value);
        return figure.exact ? value : figure.isKnown() ? ">=" + value : "?";
    }

    private static boolean knowsAllLosses(Checked run) {
        GuaranteeResult durability = run.guarantees().of(Guarantee.DURABILITY);
        return durability.status() != Status.UNDECIDED
                && durability.gaps().isEmpty()
                && run.guarantees().records().undecided() == 0;
    }

    /** An outage from which the cluster did not recover has no end. Earlier releases have stored only long outages. */
    private static TimeBounds outage(Checked run) {
        OptionalLong measured = run.figures().outageMs();
        boolean ended = run.liveness().recovered() && !run.violations().containsKey(AnomalyKind.NO_PROGRESS.json());
        return time(measured.orElse(run.liveness().unavailableMs()), measured.isPresent() && ended);
    }

    private static TimeBounds ofFollowers(Checked run, Function<FollowerResult, TimeBounds> figure) {
        return run.figures().followers().stream()
                .map(figure)
                .reduce(TimeBounds::max)
                .orElse(time(0, false));
    }

    private static TimeBounds time(long ms, boolean exact) {
        return new TimeBounds(ms, exact ? OptionalLong.of(ms) : OptionalLong.empty());
    }

    private static Figure longest(List<Checked> runs, Function<Checked, TimeBounds> time) {
        TimeBounds longest = runs.stream().map(time).reduce(TimeBounds::max).orElseThrow();
        return new Figure(longest.atLeastMs(), longest.isExact());
    }
}
