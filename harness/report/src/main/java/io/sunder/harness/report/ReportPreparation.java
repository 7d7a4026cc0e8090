package io.sunder.harness.report;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the trace for the report while the check reads it. Which entries the report shows depends on the findings, so
 * the trace is read again only if the check then finds more than the history has shown.
 */
public final class ReportPreparation implements HistoryCheck.TraceFollower {
    /** What the view of the trace depends on. */
    private record Subject(List<DiagramFinding> findings, List<String> partitions) {}

    private final Map<Subject, ReportTrace> prepared = new HashMap<>();

    @Override
    public void follow(Verdict provisional, HistoryIndex history, TraceFile trace) {
        List<String> partitions = ReportPartitions.shown(ReportPartitions.all(provisional, history, BrokerLogs.NONE));
        view(provisional, partitions, history, trace);
    }

    /** Returns the view of the trace for a verdict. */
    ReportTrace view(Verdict verdict, List<String> partitions, HistoryIndex history, TraceFile trace) {
        return prepared.computeIfAbsent(new Subject(DiagramFinding.all(verdict), partitions), _ -> {
            ReportTrace view = ReportTrace.of(verdict, partitions, history);
            view.follow(trace);
            return view;
        });
    }
}
