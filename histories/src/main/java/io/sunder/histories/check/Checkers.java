package io.sunder.histories.check;

import io.sunder.histories.check.anomaly.DirtyReads;
import io.sunder.histories.check.anomaly.EndOffsetOrder;
import io.sunder.histories.check.anomaly.GroupOrder;
import io.sunder.histories.check.anomaly.HangingTransactions;
import io.sunder.histories.check.anomaly.IncompleteFlushes;
import io.sunder.histories.check.anomaly.IsrMembers;
import io.sunder.histories.check.anomaly.LostWrites;
import io.sunder.histories.check.anomaly.MinIsrCommits;
import io.sunder.histories.check.anomaly.MissingRecord;
import io.sunder.histories.check.anomaly.NoProgress;
import io.sunder.histories.check.anomaly.OffsetConflicts;
import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.anomaly.PartitionFindings;
import io.sunder.histories.check.anomaly.PollOrder;
import io.sunder.histories.check.anomaly.Processing;
import io.sunder.histories.check.anomaly.ReplicaAgreement;
import io.sunder.histories.check.anomaly.ReplicaRegressions;
import io.sunder.histories.check.anomaly.SendOrder;
import io.sunder.histories.check.anomaly.TornTransactions;
import io.sunder.histories.check.anomaly.TransactionCycles;
import io.sunder.histories.check.anomaly.UnknownOutcomes;
import io.sunder.histories.check.anomaly.UnstableEndOffsets;
import io.sunder.histories.check.anomaly.VanishedReads;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs all checkers in order of precedence. A partition checker is a function from the data collected for a partition
 * to its findings. Later checkers skip the records that earlier ones reported; see {@link ReportedRecords}. The transaction
 * checkers run last, across partitions.
 *
 * <p>If a checker reads another partition, {@link MultiPassCheck} must also provide that data.
 *
 * <p>A checker that throws an exception makes the verdict unknown, and does not stop the other checkers.
 */
final class Checkers {
    /** A partition checker and its name for error messages. */
    private record PartitionChecker(String name, Function<PartitionCheck, PartitionFindings> checker) {}

    private static final List<PartitionChecker> PARTITION_CHECKERS = List.of(
            // The first six checkers find the missing and conflicting records. All others depend on their results.
            new PartitionChecker("lost writes", LostWrites::check),
            new PartitionChecker("transactions of unknown outcome", UnknownOutcomes::check),
            new PartitionChecker("replaced reads", VanishedReads::checkReplaced),
            new PartitionChecker("offset conflicts", OffsetConflicts::check),
            new PartitionChecker("lost copies", LostWrites::checkDuplicated),
            new PartitionChecker("vanished reads", VanishedReads::check),
            new PartitionChecker("dirty reads", DirtyReads::check),
            new PartitionChecker("poll order", PollOrder::check),
            new PartitionChecker("groups", GroupOrder::check),
            new PartitionChecker("progress", NoProgress::check),
            new PartitionChecker("hanging transactions", HangingTransactions::check),
            new PartitionChecker("send order", SendOrder::check),
            new PartitionChecker("flushes", IncompleteFlushes::check),
            new PartitionChecker("end offsets", EndOffsetOrder::check),
            new PartitionChecker("last stable offsets", UnstableEndOffsets::check),
            new PartitionChecker("the minimum ISR", MinIsrCommits::check),
            new PartitionChecker("ISR members", IsrMembers::check),
            new PartitionChecker("replica high watermarks", ReplicaRegressions::highWatermarks),
            new PartitionChecker("replica truncations", ReplicaRegressions::truncations),
            new PartitionChecker("replica agreement", ReplicaAgreement::check),
            new PartitionChecker("leader epochs", ReplicaRegressions::epochs));

    private final PartitionCheck.Scope scope;
    private final List<ReportedRecords> reportedRecords;
    private final List<String> crashes = new ArrayList<>();

    private Checkers(PartitionCheck.Scope scope, List<ReportedRecords> reportedRecords) {
        this.scope = scope;
        this.reportedRecords = reportedRecords;
    }

    /** The results of all checkers, with a message for each crashed checker. */
    record Result(Report report, List<String> crashes) {}

    private record PartitionResult(Report report, List<MissingRecord> missing, List<String> crashes) {}

    /** Runs all checkers on all partitions, in parallel; {@code reports} creates empty reports. */
    static Result run(HistoryIndex history, TraceFile trace, Supplier<Report> reports) {
        return run(history, trace, reports, partition -> true, true);
    }

    /**
     * Runs all checkers on the selected partitions.
     *
     * @param transactions true if the selection includes all partitions that transactions access, false if it includes
     *     none
     */
    static Result run(
            HistoryIndex history,
            TraceFile trace,
            Supplier<Report> reports,
            IntPredicate partitions,
            boolean transactions) {
        PartitionCheck.Scope scope = new PartitionCheck.Scope(history, trace, reports);
        List<ReportedRecords> reportedRecords = IntStream.range(0, history.partitionCount())
                .mapToObj(partition -> new ReportedRecords())
                .toList();
        Checkers checkers = new Checkers(scope, reportedRecords);
        List<PartitionResult> results = IntStream.range(0, history.partitionCount())
                .filter(partitions)
                .parallel()
                .mapToObj(checkers::checkPartition)
                .toList();
        Report report = reports.get();
        List<MissingRecord> missing = new ArrayList<>();
        for (PartitionResult result : results) {
            report.addAll(result.report);
            missing.addAll(result.missing);
            checkers.crashes.addAll(result.crashes);
        }
        if (transactions && history.transactions().any()) {
            checkers.checkAcrossPartitions(missing, report);
        }
        return new Result(report, checkers.crashes);
    }

    private PartitionResult checkPartition(int number) {
        PartitionCheck partition = new PartitionCheck(scope, number, reportedRecords.get(number));
        PartitionResult result = new PartitionResult(scope.reports().get(), new ArrayList<>(0), new ArrayList<>(0));
        for (PartitionChecker entry : PARTITION_CHECKERS) {
            guard(entry.name, " on " + partition.name(), result.crashes, () -> {
                PartitionFindings found = entry.checker.apply(partition);
                result.report.addAll(found.report());
                result.missing.addAll(found.missing());
                reportedRecords.get(number).add(found.reportedRecords());
            });
        }
        return result;
    }

    private void checkAcrossPartitions(List<MissingRecord> missing, Report report) {
        Map<Integer, PartitionFindings> findingsByPartition = new HashMap<>(); // caches lookups across findings
        IntFunction<PartitionFindings> partitions = number -> findingsByPartition.computeIfAbsent(
                number,
                partition -> new PartitionFindings(
                        new PartitionCheck(scope, partition, reportedRecords.get(partition)), report));
        guard("torn transactions", "", crashes, () -> TornTransactions.check(scope, missing, report));
        guard("precommitted reads", "", crashes, () -> DirtyReads.amongTransactions(scope.history(), partitions));
        findingsByPartition.forEach(
                (partition, found) -> reportedRecords.get(partition).add(found.reportedRecords()));
        guard("exactly-once processing", "", crashes, () -> Processing.check(scope.history(), partitions));
        guard("cycles", "", crashes, () -> TransactionCycles.check(scope, reportedRecords, report));
    }

    private static void guard(String checker, String where, List<String> crashes, Runnable check) {
        try {
            check.run();
        } catch (RuntimeException e) {
            crashes.add("the checker for " + checker + " crashed" + where + ": " + e);
        }
    }
}
