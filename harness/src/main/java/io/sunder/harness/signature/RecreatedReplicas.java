package io.sunder.harness.signature;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds the replicas that a broker created again while one of its log directories was failing; see
 * {@code docs/findings/kafka-recreated-replica.md}.
 */
final class RecreatedReplicas {
    private RecreatedReplicas() {}

    /** Returns whether a broker had created the partition again that the error of its exit names. */
    static boolean precede(HistoryIndex history, Exit exit) {
        long exitNanos = history.times().latestNanos(exit.exitedEvent());
        return IntStream.range(0, history.partitionCount())
                .mapToObj(id -> history.partition(id).name())
                .filter(name -> exit.error().orElse("").contains(" " + TopicIncarnations.kafkaName(name) + " "))
                .flatMap(name -> creations(history, name, exitNanos).stream())
                .anyMatch(creation -> creation.broker() == exit.node());
    }

    /** Returns whether a step lost a log from offset 0 on, while a replica that was created again was still empty. */
    static boolean explain(HistoryIndex history, AnomalyExample example) {
        if (example.offset().orElse(-1) != 0 || example.step().isEmpty()) {
            return false;
        }
        long stepNanos = example.step().get().timeNanos();
        List<ReplicaReport> reports = history.cluster().replicas().of(example.partition());
        return creations(history, example.partition(), stepNanos).stream()
                .anyMatch(creation -> reports.stream()
                        .noneMatch(later -> later.broker() == creation.broker()
                                && creation.time() < later.time()
                                && later.time() < stepNanos
                                && later.logEnd() > 0));
    }

    /** Returns the role changes, up to a time, at which a broker with a failing directory had lost all its records. */
    private static List<ReplicaReport> creations(HistoryIndex history, String partition, long untilNanos) {
        List<ReplicaReport> creations = new ArrayList<>();
        Map<Integer, Long> logEnds = new HashMap<>();
        for (ReplicaReport report : history.cluster().replicas().of(partition)) {
            if (report.time() > untilNanos || report.logEnd() < 0) {
                continue;
            }
            if (!report.role().isEmpty()
                    && report.logEnd() == 0
                    && logEnds.getOrDefault(report.broker(), 0L) > 0
                    && hasFailingDirectory(history, report)) {
                creations.add(report);
            }
            logEnds.put(report.broker(), report.truncatedTo() >= 0 ? report.truncatedTo() : report.logEnd());
        }
        return creations;
    }

    private static boolean hasFailingDirectory(HistoryIndex history, ReplicaReport report) {
        return history.faults().all().stream()
                .anyMatch(fault -> fault.effects().on(report.broker(), Effect.LOG_DIR_FAILURE)
                        && fault.activeBetween(report.time(), report.time()));
    }
}
