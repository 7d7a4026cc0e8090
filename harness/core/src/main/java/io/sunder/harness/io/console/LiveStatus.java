package io.sunder.harness.io.console;

import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.Console.ScreenLine;
import io.sunder.histories.history.TargetText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The status of a run in progress, formatted as a status area for a terminal or as one line for a log.
 *
 * @param elapsed the time since the workload started
 * @param expected how long the workload is expected to run
 * @param sends the sends completed so far
 * @param polls the polls completed so far
 * @param faults the active faults
 */
public record LiveStatus(
        Duration elapsed,
        Duration expected,
        Tally sends,
        Tally polls,
        List<PartitionStatus> partitions,
        List<ActiveFault> faults) {
    /** The numbers of completed operations of one kind, by outcome. */
    public record Tally(long ok, long fail, long info) {}

    /** The current state of a partition; {@code replicas} is its replication factor. */
    public record PartitionStatus(String name, OptionalInt leader, int epoch, List<Integer> isr, int replicas) {
        private String inSync() {
            return isr.stream().map(String::valueOf).collect(Collectors.joining(","));
        }

        private Colour health() {
            return leader.isEmpty() ? Colour.RED : isr.size() < replicas ? Colour.YELLOW : Colour.GREEN;
        }
    }

    /** An active fault, and whether its effect has been observed. */
    public record ActiveFault(String id, String kind, List<String> targets, Duration start, boolean witnessed) {}

    public LiveStatus {
        partitions = List.copyOf(partitions);
        faults = List.copyOf(faults);
    }

    /** Returns the status at the start of a run. */
    static LiveStatus none() {
        return new LiveStatus(
                Duration.ZERO, Duration.ZERO, new Tally(0, 0, 0), new Tally(0, 0, 0), List.of(), List.of());
    }

    /** Returns a text such as {@code 12 s of about 20 s}, or only {@code 25 s} once the expected time has passed. */
    public static String progress(Duration elapsed, Duration expected) {
        return elapsed.toSeconds() + " s"
                + (elapsed.compareTo(expected) < 0 ? " of about " + expected.toSeconds() + " s" : "");
    }

    /** Formats the status as one line, which shows that the run is alive. */
    String line() {
        String active = faults.stream().map(ActiveFault::kind).distinct().collect(Collectors.joining(", "));
        return String.format(Locale.ROOT, "running for %d s: %,d sends succeeded", elapsed.toSeconds(), sends.ok)
                + (active.isEmpty() ? "" : "; active: " + active);
    }

    /** Formats the time, rates, faults and partitions. Unhealthy partitions come first, in case of truncation. */
    List<ScreenLine> screen(LiveStatus before) {
        List<ScreenLine> lines = new ArrayList<>();
        lines.add(Colour.BOLD.of(
                Console.bar(elapsed.toMillis(), expected.toMillis()) + " " + progress(elapsed, expected)));
        lines.add(Colour.PLAIN.of("sends     " + tally(LiveStatus::sends, before)));
        lines.add(Colour.PLAIN.of("polls     " + tally(LiveStatus::polls, before)));
        for (ActiveFault fault : faults) {
            lines.add(Colour.YELLOW.of("fault     " + fault.kind + " on " + TargetText.list(fault.targets) + ", for "
                    + elapsed.minus(fault.start).toSeconds() + " s" + (fault.witnessed ? "" : ", no effect seen yet")));
        }
        partitions.stream()
                .sorted(Comparator.comparing(PartitionStatus::health))
                .forEach(one -> lines.add(one.health()
                        .of(String.format(
                                Locale.ROOT,
                                "%-9s %s, epoch %d, ISR %s (%d of %d)",
                                one.name,
                                one.leader.isPresent() ? "leader " + one.leader.getAsInt() : "no leader",
                                one.epoch,
                                one.inSync(),
                                one.isr.size(),
                                one.replicas))));
        return lines;
    }

    /** Formats a count and rate such as {@code 6,000 (500/s)}, followed by any failed and unknown counts. */
    private String tally(Function<LiveStatus, Tally> kind, LiveStatus before) {
        Tally now = kind.apply(this);
        double seconds = Math.max(0.001, elapsed.minus(before.elapsed).toNanos() / 1e9);
        String text = String.format(Locale.ROOT, "%,d (%,.0f/s)", now.ok, (now.ok - kind.apply(before).ok) / seconds);
        return text + (now.fail > 0 ? " failed " + now.fail : "") + (now.info > 0 ? " unknown " + now.info : "");
    }
}
