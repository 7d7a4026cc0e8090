package io.sunder.harness.report;

import io.sunder.harness.report.Console.Colour;
import io.sunder.harness.report.Console.ScreenLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a run shows while it goes on: a screen for a terminal, one line for a log.
 *
 * @param elapsed since the workload's start
 * @param limit when the workload ends
 * @param sends sends so far
 * @param polls polls so far
 * @param faults those that are active
 */
public record LiveStatus(
        Duration elapsed,
        Duration limit,
        Tally sends,
        Tally polls,
        List<PartitionNow> partitions,
        List<FaultNow> faults) {
    private static final int PARTITIONS_IN_A_LINE = 4;

    /** Completed operations of one kind. */
    public record Tally(long ok, long fail, long info) {}

    /** A partition, of so many replicas. */
    public record PartitionNow(String key, OptionalInt leader, int epoch, List<Integer> isr, int replicas) {
        private String inSync() {
            return isr.stream().map(String::valueOf).collect(Collectors.joining(","));
        }

        private Colour health() {
            return leader.isEmpty() ? Colour.RED : isr.size() < replicas ? Colour.YELLOW : Colour.GREEN;
        }
    }

    /** An active fault, and whether its effect was measured yet. */
    public record FaultNow(String id, String kind, List<String> targets, Duration began, boolean witnessed) {}

    public LiveStatus {
        partitions = List.copyOf(partitions);
        faults = List.copyOf(faults);
    }

    /** Before anything is done. */
    static LiveStatus none() {
        return new LiveStatus(
                Duration.ZERO, Duration.ZERO, new Tally(0, 0, 0), new Tally(0, 0, 0), List.of(), List.of());
    }

    /** One line; rates are those since the status before. */
    String line(LiveStatus before) {
        String line = Console.clock(elapsed) + "/" + Console.clock(limit) + "  acked "
                + tally(LiveStatus::sends, before) + "  polls " + tally(LiveStatus::polls, before) + "  "
                + partitions.stream()
                        .limit(PARTITIONS_IN_A_LINE)
                        .map(one -> one.key + (one.leader.isPresent() ? " L" + one.leader.getAsInt() : " no leader")
                                + " isr " + one.inSync())
                        .collect(Collectors.joining(", "));
        return faults.isEmpty()
                ? line
                : faults.stream()
                        .map(fault -> fault.id + " (" + fault.kind + ")")
                        .collect(Collectors.joining(", ", line + "  ! ", ""));
    }

    /** Time, rates, a line for each fault, and one for each partition: those in trouble first, since a screen has an end. */
    List<ScreenLine> screen(LiveStatus before) {
        List<ScreenLine> lines = new ArrayList<>();
        Duration left = elapsed.compareTo(limit) < 0 ? limit.minus(elapsed) : Duration.ZERO;
        lines.add(Colour.BOLD.of(Console.bar(elapsed.toMillis(), limit.toMillis()) + " " + Console.clock(elapsed) + ", "
                + Console.clock(left) + " left"));
        lines.add(Colour.PLAIN.of("sends     " + tally(LiveStatus::sends, before)));
        lines.add(Colour.PLAIN.of("polls     " + tally(LiveStatus::polls, before)));
        for (FaultNow fault : faults) {
            lines.add(Colour.YELLOW.of("fault     " + fault.id + ": " + fault.kind + " "
                    + String.join(" ", fault.targets) + ", for "
                    + elapsed.minus(fault.began).toSeconds() + " s" + (fault.witnessed ? "" : ", no effect seen yet")));
        }
        partitions.stream()
                .sorted(Comparator.comparing(PartitionNow::health))
                .forEach(one -> lines.add(one.health()
                        .of(String.format(
                                Locale.ROOT,
                                "%-9s %s, epoch %d, ISR %s (%d of %d)",
                                one.key,
                                one.leader.isPresent() ? "leader " + one.leader.getAsInt() : "no leader",
                                one.epoch,
                                one.inSync(),
                                one.isr.size(),
                                one.replicas))));
        return lines;
    }

    /** {@code 6,000 (500/s)}, and what did not succeed, if anything. */
    private String tally(Function<LiveStatus, Tally> kind, LiveStatus before) {
        Tally now = kind.apply(this);
        double seconds = Math.max(0.001, elapsed.minus(before.elapsed).toNanos() / 1e9);
        String words = String.format(Locale.ROOT, "%,d (%,.0f/s)", now.ok, (now.ok - kind.apply(before).ok) / seconds);
        return words + (now.fail > 0 ? " failed " + now.fail : "") + (now.info > 0 ? " unknown " + now.info : "");
    }
}
