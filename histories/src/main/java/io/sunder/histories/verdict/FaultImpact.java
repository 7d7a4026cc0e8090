package io.sunder.histories.verdict;

import io.sunder.histories.verdict.Verdict.FaultSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What some overlapping faults have cost the clients, or what the clients saw without faults. Rates and latencies cover
 * the time in which the faults were active. Failures and outages also cover the recovery, until every ISR was full.
 *
 * @param faults the faults that share the figures; empty for the time without faults
 * @param measuredMs the time that the rates and latencies cover
 * @param latency empty if no send that was due in that time was acknowledged
 * @param offeredPerSecond the sends that the producers have invoked
 * @param failedSends the sends that failed, or whose outcome is unknown
 * @param writtenAnyway those of them that a read has found
 * @param writeOutage the longest time in which a partition acknowledged no send; empty below 100 ms
 * @param readOutage the longest wait of a consumer for an acknowledged record; empty below 100 ms
 * @param isr empty without faults, if one was not healed, or if the history shows no ISR
 */
public record FaultImpact(
        List<FaultSummary> faults,
        long measuredMs,
        Optional<Latency> latency,
        double offeredPerSecond,
        double acknowledgedPerSecond,
        long failedSends,
        long writtenAnyway,
        Optional<Downtime> writeOutage,
        Optional<Downtime> readOutage,
        Optional<IsrRecovery> isr) {
    /** The caveat for the figures of a simulation. */
    public static final String SIMULATED = "simulated figures omit CPU and disk time";

    /** The milliseconds from when a send was due until its acknowledgement, accurate to one percent. */
    public record Latency(double p50Ms, double p99Ms) {}

    /** An outage, with its start in milliseconds since the start of the history, and a clause that gives its reason. */
    public record Downtime(String partition, long fromMs, long ms, Optional<String> reason) {}

    /** The milliseconds from the last heal until every ISR was full; empty if that did not happen. */
    public record IsrRecovery(OptionalLong ms) {}

    public FaultImpact {
        faults = List.copyOf(faults);
    }

    /** Returns a text such as {@code f1 (kill), f2 (delay)}, or {@code no fault}. */
    public String label() {
        return faults.isEmpty()
                ? "no fault"
                : faults.stream()
                        .map(fault -> fault.id() + " (" + fault.kind() + ")")
                        .collect(Collectors.joining(", "));
    }

    /** Returns the longest time in milliseconds for which clients were kept waiting, by which faults are ranked. */
    public double costMs() {
        return Math.max(
                longestOutage().map(outage -> (double) outage.ms()).orElse(0.0),
                latency.map(Latency::p99Ms).orElse(0.0));
    }

    /** Returns the longer of the two outages. */
    public Optional<Downtime> longestOutage() {
        return Stream.concat(writeOutage.stream(), readOutage.stream()).max(Comparator.comparingLong(Downtime::ms));
    }

    /** Returns the figures that matter, as in {@code sends p50 13 ms, p99 30 ms; no writes for 2.3 s; 12 failed}. */
    public String describe() {
        List<String> parts = new ArrayList<>();
        latency.ifPresent(sends -> parts.add("sends p50 " + time(sends.p50Ms) + ", p99 " + time(sends.p99Ms)));
        writeOutage.ifPresent(outage -> parts.add("no writes " + time((double) outage.ms)));
        readOutage.ifPresent(outage -> parts.add("no reads " + time((double) outage.ms)));
        if (failedSends > 0) {
            parts.add(String.format(Locale.ROOT, "%,d failed (%,d written)", failedSends, writtenAnyway));
        }
        return parts.isEmpty() ? "no sends" : String.join("; ", parts);
    }

    /** Formats milliseconds, as in {@code 0.4 ms}, {@code 13 ms} or {@code 4.2 s}. */
    public static String time(double ms) {
        return ms >= 1000
                ? String.format(Locale.ROOT, "%,.1f s", ms / 1000)
                : String.format(Locale.ROOT, ms < 1 && ms > 0 ? "%.1f ms" : "%.0f ms", ms);
    }
}
