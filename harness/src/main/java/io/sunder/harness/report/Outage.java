package io.sunder.harness.report;

import static io.sunder.harness.report.PageSeries.ms;
import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.harness.report.PageSeries.Term;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A time in which a partition acknowledged nothing, in milliseconds, and what went on in it. */
record Outage(String key, double from, double to, String length, String span, String why) {

    /** Those of all partitions, by time. */
    static List<Outage> all(Verdict verdict, PageSeries series) {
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
                            reasons(verdict, series.terms(key), from, to)));
                }));
        outages.sort(Comparator.comparingDouble(Outage::from));
        return outages;
    }

    private static String reasons(Verdict verdict, List<Term> terms, long from, long to) {
        Set<String> reasons = new LinkedHashSet<>();
        verdict.faults().stream()
                .filter(fault -> fault.witness().isPresent()
                        && fault.beginNanos() <= to
                        && fault.endNanos().orElse(to) >= from)
                .forEach(fault -> reasons.add(fault.what()));

        for (int i = 0; i < terms.size(); i++) {
            Term term = terms.get(i);
            // The observer sees the change that ends an outage a moment after the clients.
            if (term.time() > to + 300_000_000
                    || (i + 1 < terms.size() && terms.get(i + 1).time() < from)) {
                continue;
            }
            if (term.leader() < 0) {
                reasons.add("no leader");
            } else if (i > 0 && term.time() >= from && terms.get(i - 1).leader() != term.leader()) {
                reasons.add("broker " + term.leader() + " was elected");
            } else if (i > 0
                    && term.time() >= from
                    && terms.get(i - 1).isr().size() > term.isr().size()) {
                reasons.add("the ISR shrank");
            }
            if (!term.isr().isEmpty() && term.isr().size() < verdict.contract().minInsyncReplicas()) {
                reasons.add("ISR below min.insync.replicas");
            }
        }
        return reasons.isEmpty() ? "no fault and no election is recorded in that time" : String.join("; ", reasons);
    }
}
