package io.sunder.harness.report;

import static io.sunder.harness.report.ReportSeries.ms;
import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.harness.report.ReportSeries.LeaderState;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A period, in milliseconds, during which a partition acknowledged no writes, and the events during that period. */
record Outage(String key, double from, double to, String length, String span, String why) {

    /** Returns the outages of all partitions in time order. */
    static List<Outage> all(Verdict verdict, List<ReportFault> faults, ReportSeries series) {
        List<Outage> outages = new ArrayList<>();
        verdict.availability()
                .forEach((key, availability) -> availability.windows().forEach(window -> {
                    long from = TimeUnit.MILLISECONDS.toNanos(window.fromMs());
                    long to = TimeUnit.MILLISECONDS.toNanos(window.toMs());
                    outages.add(new Outage(
                            key,
                            ms(from),
                            ms(to),
                            seconds(to - from),
                            seconds(from) + " to " + seconds(to),
                            reasons(verdict, faults, key, series.states(key), from, to)));
                }));
        outages.sort(Comparator.comparingDouble(Outage::from));
        return outages;
    }

    private static String reasons(
            Verdict verdict, List<ReportFault> faults, String partition, List<LeaderState> states, long from, long to) {
        Set<String> reasons = new LinkedHashSet<>();
        faults.stream()
                .filter(fault -> fault.witnessed() && fault.from() <= ms(to) && fault.to() >= ms(from))
                .forEach(fault -> reasons.add(fault.what()));

        for (int i = 0; i < states.size(); i++) {
            LeaderState state = states.get(i);
            // The observer sees the change that ends an outage slightly later than the clients do.
            if (state.time() > to + 300_000_000
                    || (i + 1 < states.size() && states.get(i + 1).time() < from)) {
                continue;
            }
            if (state.leader() < 0) {
                reasons.add("no leader");
            } else if (i > 0 && state.time() >= from && states.get(i - 1).leader() != state.leader()) {
                reasons.add("broker " + state.leader() + " was elected");
            } else if (i > 0
                    && state.time() >= from
                    && states.get(i - 1).isr().size() > state.isr().size()) {
                reasons.add("the ISR shrank");
            }
            if (!state.isr().isEmpty()
                    && state.isr().size() < verdict.contract(partition).effectiveMinIsr()) {
                reasons.add("ISR below min.insync.replicas");
            }
        }
        return reasons.isEmpty() ? "no fault or election was recorded" : String.join("; ", reasons);
    }
}
