package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;
import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.Set;

/**
 * A fault as the HTML report shows it. Times are in milliseconds.
 *
 * @param category the name of its colour in {@code run.css}
 * @param instant whether the fault is a single action, whose heal does nothing; if so, {@code to} equals {@code from}
 * @param witnessedAt when the effect was observed, which came about between {@code from} and then; equals {@code from}
 *     without a witness
 * @param problem why the injection or the heal failed; may be empty
 */
record ReportFault(
        String id,
        String kind,
        String what,
        String category,
        boolean instant,
        boolean witnessed,
        String witness,
        String problem,
        double from,
        double witnessedAt,
        double to,
        String span) {
    /** The kinds that request one election. Their effect is the same as that of a lasting {@code shuffle-leaders}. */
    private static final Set<String> INSTANT_KINDS = Set.of("elect", "elect-unclean");

    /** Returns the faults of a history in order of injection. */
    static List<ReportFault> all(HistoryIndex index) {
        return index.cluster().faults().all().stream()
                .map(fault -> of(fault, index.times().lastTime()))
                .toList();
    }

    private static ReportFault of(RecordedFault fault, long lastNanos) {
        boolean instant = INSTANT_KINDS.contains(fault.kind());
        long fromNanos = fault.beginTime();
        long toNanos = instant ? fromNanos : fault.endTime().orElse(lastNanos);
        String end = fault.endTime().isPresent() ? seconds(toNanos) : "the end";
        return new ReportFault(
                fault.id(),
                fault.kind(),
                fault.summary().describe(),
                category(fault.kind(), fault.effects()),
                instant,
                fault.witness().isPresent(),
                fault.witness().orElse("no effect was measured"),
                fault.problem().orElse(""),
                ms(fromNanos),
                ms(fault.witnessTime().orElse(fromNanos)),
                ms(toNanos),
                instant ? "at " + seconds(fromNanos) : seconds(fromNanos) + " to " + end);
    }

    private static String category(String kind, FaultEffects effects) {
        if (effects.any(Effect.DATA_LOSS, Effect.CORRUPTION, Effect.EXIT)) {
            return "disk";
        }
        // A fault on an application's instance has no effect on a node.
        if (effects.any(Effect.CRASH, Effect.SHUTDOWN) || kind.equals("kill") || kind.equals("stop")) {
            return "process";
        }
        if (effects.any(Effect.PAUSE, Effect.SLOWDOWN, Effect.CLOCK_SKEW) || kind.equals("pause")) {
            return "timing";
        }
        return effects.any(Effect.PARTITION, Effect.CONTROLLER_PARTITION) ? "network" : "admin";
    }
}
