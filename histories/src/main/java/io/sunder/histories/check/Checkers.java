package io.sunder.histories.check;

import static io.sunder.histories.history.Guarantee.ATOMICITY;
import static io.sunder.histories.history.Guarantee.AVAILABILITY;
import static io.sunder.histories.history.Guarantee.CONSISTENT_READS;
import static io.sunder.histories.history.Guarantee.DURABILITY;
import static io.sunder.histories.history.Guarantee.MONOTONIC_READS;
import static io.sunder.histories.history.Guarantee.NO_DUPLICATES;
import static io.sunder.histories.history.Guarantee.ORDER;
import static io.sunder.histories.history.Guarantee.PROCESSING;
import static io.sunder.histories.history.Guarantee.REPLICATION;

import io.sunder.histories.check.anomaly.EndOffsetOrder;
import io.sunder.histories.check.anomaly.EpochOrder;
import io.sunder.histories.check.anomaly.GroupOrder;
import io.sunder.histories.check.anomaly.HangingTransactions;
import io.sunder.histories.check.anomaly.IncompleteFlushes;
import io.sunder.histories.check.anomaly.IsrMembers;
import io.sunder.histories.check.anomaly.MinIsrCommits;
import io.sunder.histories.check.anomaly.MissingRecords;
import io.sunder.histories.check.anomaly.NoProgress;
import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.anomaly.PartitionCheck.Scope;
import io.sunder.histories.check.anomaly.PollOrder;
import io.sunder.histories.check.anomaly.Processing;
import io.sunder.histories.check.anomaly.RevokedReads;
import io.sunder.histories.check.anomaly.SendOrder;
import io.sunder.histories.check.anomaly.UnstableEndOffsets;
import io.sunder.histories.check.client.FatalErrors;
import io.sunder.histories.check.cluster.ClusterHealth;
import io.sunder.histories.check.external.ExternalWrites;
import io.sunder.histories.check.external.RiskySettings;
import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.finding.ApplicationChecker;
import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.finding.CheckResult.PartitionSummary;
import io.sunder.histories.check.finding.Checker;
import io.sunder.histories.check.finding.DumpCoverage;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.finding.UsedSettings;
import io.sunder.histories.check.follower.FollowerCheck;
import io.sunder.histories.check.impact.LatencyLimits;
import io.sunder.histories.check.impact.OfferedLoad;
import io.sunder.histories.check.impact.PartitionImpacts;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.SendWindows;
import io.sunder.histories.check.invariant.InvariantCheck;
import io.sunder.histories.check.outage.OutageCheck;
import io.sunder.histories.check.replica.LogStructure;
import io.sunder.histories.check.replica.ReplicaAgreement;
import io.sunder.histories.check.replica.ReplicaRegressions;
import io.sunder.histories.check.transaction.DirtyReads;
import io.sunder.histories.check.transaction.TornTransactions;
import io.sunder.histories.check.transaction.TransactionCycles;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.UnknownReason;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs all {@link Checker}s: first those of each partition, then those of transactions, then those of the run. Within a
 * list they are in order of precedence, because later checkers skip the records that earlier ones have reported.
 *
 * <p>If the checker of a partition reads another partition, {@link MultiPassCheck} must also provide that data.
 */
final class Checkers {
    /** A checker, its name for error messages, and the guarantees that are undecided without it. */
    record Entry<S>(String name, Checker<S> checker, List<Guarantee> guarantees) {
        /** Runs the checker. An exception makes the verdict unknown, and does not stop the other checkers. */
        void run(S subject, String where, Report report) {
            try {
                checker.check(subject, report);
            } catch (RuntimeException e) {
                String prefix = "the checker for " + name + " crashed" + where + ": ";
                report.add(new UnknownReason(UnknownReason.Kind.CHECKER_CRASHED, prefix + e, guarantees));
                // The check of a saved history has no log file.
                StringWriter stackTrace = new StringWriter();
                e.printStackTrace(new PrintWriter(stackTrace));
                System.err.print("sunder: " + prefix + stackTrace);
            }
        }
    }

    /** What is kept of a {@link Report}, which is several times as large. */
    private record Output(String name, CheckResult result, List<Finding> matches, List<AnomalyLocations> locations) {
        static Output of(String name, Report report) {
            return new Output(
                    name,
                    report.result(),
                    List.copyOf(report.matches()),
                    List.copyOf(report.locations().toList()));
        }
    }

    private static final Entry<PartitionCheck> MISSING_RECORDS =
            entry("missing records", MissingRecords::check, DURABILITY, ATOMICITY, CONSISTENT_READS, NO_DUPLICATES);
    private static final Entry<PartitionCheck> POLL_ORDER =
            entry("poll order", PollOrder::check, MONOTONIC_READS, CONSISTENT_READS);
    private static final Entry<PartitionCheck> SUMMARY =
            entry("final reads and outages", Checkers::summarize, DURABILITY, AVAILABILITY);

    /** The checkers that remain if the reads have no value in common with the sends. */
    private static final List<Entry<PartitionCheck>> WITHOUT_VALUES = List.of(MISSING_RECORDS, POLL_ORDER, SUMMARY);

    private static final List<Entry<PartitionCheck>> OF_PARTITIONS = List.of(
            // All other checkers depend on the results of this one.
            MISSING_RECORDS,
            entry("dirty reads", DirtyReads::check, CONSISTENT_READS, ATOMICITY),
            POLL_ORDER,
            entry("groups", GroupOrder::check, MONOTONIC_READS, CONSISTENT_READS, PROCESSING),
            entry("revoked partitions", RevokedReads::check, PROCESSING),
            entry("progress", NoProgress::check, AVAILABILITY),
            entry("hanging transactions", HangingTransactions::check, AVAILABILITY),
            entry("send order", SendOrder::check, ORDER),
            entry("flushes", IncompleteFlushes::check, ORDER),
            entry("end offsets", EndOffsetOrder::check, MONOTONIC_READS, CONSISTENT_READS),
            entry("last stable offsets", UnstableEndOffsets::check, ATOMICITY),
            entry("the minimum ISR", MinIsrCommits::check, REPLICATION),
            entry("ISR members", IsrMembers::check, REPLICATION),
            entry("replica high watermarks", ReplicaRegressions::highWatermarks, REPLICATION),
            entry("replica truncations", ReplicaRegressions::truncations, DURABILITY),
            entry("replica agreement", ReplicaAgreement::check, REPLICATION),
            entry("leader epochs", ReplicaRegressions::epochs, REPLICATION),
            entry("leader epochs of polls", EpochOrder::check, REPLICATION),
            entry("dumped logs", LogStructure::check, Guarantee.values()),
            SUMMARY);

    private static final List<Entry<Scope>> OF_TRANSACTIONS = List.of(
            entry("torn transactions", TornTransactions::check, ATOMICITY),
            entry("precommitted reads", DirtyReads::amongTransactions, ATOMICITY),
            entry("exactly-once processing", Processing::check, NO_DUPLICATES, PROCESSING),
            entry("cycles", TransactionCycles::check, ATOMICITY));

    private static final List<Entry<RunEvidence>> OF_THE_RUN = List.of(
            entry("the coverage of dumps", TestedDumps::check, Guarantee.values()),
            entry("the writes of your clients", ExternalWrites::check, DURABILITY, NO_DUPLICATES),
            entry("missing evidence", UnknownReasons::check, Guarantee.values()),
            entry("nodes and metadata", ClusterHealth::check, REPLICATION, AVAILABILITY),
            entry("the errors of clients", FatalErrors::check, AVAILABILITY),
            entry("the latency of sends", LatencyLimits::check, AVAILABILITY),
            entry("the offered load", OfferedLoad::check, AVAILABILITY),
            entry("the application", Checkers::checkOwnPrograms, NO_DUPLICATES, ORDER, PROCESSING));

    /** The key of the transactions' result, which follows the names of all partitions. */
    private static final String TRANSACTIONS = String.valueOf(Character.MAX_VALUE);

    private final HistoryIndex history;
    private final TraceFile trace;
    private final int maxExamples;
    private final Optional<Predicate<Finding>> filter;
    private final List<Finding> matches = new ArrayList<>();
    private final List<Finding> acrossPartitions = new ArrayList<>();
    private final List<AnomalyLocations> locations = new ArrayList<>();

    /** Prepares the check of a history; see {@link Report#Report} for the last two parameters. */
    Checkers(HistoryIndex history, TraceFile trace, int maxExamples, Optional<Predicate<Finding>> filter) {
        this.history = history;
        this.trace = TraceBinding.bind(trace, history);
        this.maxExamples = maxExamples;
        this.filter = filter;
    }

    private static <S> Entry<S> entry(String name, Checker<S> checker, Guarantee... guarantees) {
        return new Entry<>(name, checker, List.of(guarantees));
    }

    /**
     * Checks some partitions in parallel, and returns the results by partition name.
     *
     * @param transactions true if the selection includes all partitions that transactions access, false if it includes
     *     none
     */
    SortedMap<String, CheckResult> checkPartitions(IntPredicate selected, boolean transactions) {
        Scope scope = new Scope(history, trace);
        List<Output> outputs = new ArrayList<>(inParallel(
                IntStream.range(0, history.partitionCount()).filter(selected),
                number -> Output.of(history.partition(number).name(), check(new PartitionCheck(scope, number)))));
        outputs.sort(Comparator.comparing(Output::name));
        if (transactions
                && history.transactions().any()
                && history.valueMismatch().isEmpty()) {
            outputs.add(Output.of(TRANSACTIONS, check(scope)));
        }
        SortedMap<String, CheckResult> results = new TreeMap<>();
        outputs.forEach(output -> results.put(output.name, keep(output)));
        return results;
    }

    /**
     * If memory runs out, all tasks end before the error is thrown, so that the caller gets the whole heap back. That
     * error is thrown even if another task has failed to initialize a class in consequence.
     */
    private static List<Output> inParallel(IntStream numbers, IntFunction<Output> task) {
        AtomicReference<@Nullable Error> failure = new AtomicReference<>();
        List<Output> outputs = numbers.parallel()
                .boxed()
                .<Output>mapMulti((number, results) -> {
                    try {
                        if (failure.get() == null) {
                            results.accept(task.apply(number));
                        }
                    } catch (OutOfMemoryError e) {
                        failure.set(e);
                    } catch (LinkageError | InternalError e) {
                        failure.compareAndSet(null, e);
                    }
                })
                .toList();
        Error error = failure.get();
        if (error != null) {
            throw error;
        }
        return outputs;
    }

    private CheckResult keep(Output output) {
        output.matches.stream().limit(Report.MAX_MATCHES - matches.size()).forEach(matches::add);
        locations.addAll(output.locations);
        return output.result;
    }

    private Report check(PartitionCheck partition) {
        Report report = new Report(history, maxExamples, filter, partition.servingBrokers());
        for (Entry<PartitionCheck> entry : history.valueMismatch().isPresent() ? WITHOUT_VALUES : OF_PARTITIONS) {
            entry.run(partition, " on " + partition.name(), report);
            partition.endCheck();
        }
        return report;
    }

    private Report check(Scope scope) {
        Report report = reportAcrossPartitions();
        for (Entry<Scope> entry : OF_TRANSACTIONS) {
            entry.run(scope, "", report);
            scope.endCheck();
        }
        return report;
    }

    private Report reportAcrossPartitions() {
        return new Report(history, maxExamples, filter.map(matching -> finding -> {
            if (acrossPartitions.size() < Report.MAX_MATCHES) {
                acrossPartitions.add(finding);
            }
            return matching.test(finding);
        }));
    }

    /** Checks the run, given the results of {@link #checkPartitions} for all partitions, and merges everything. */
    CheckResult checkRun(SortedMap<String, CheckResult> partitions) {
        RunEvidence run = new RunEvidence(
                history, trace, CheckResult.merge(partitions.values()).limited(maxExamples));
        Report report = reportAcrossPartitions();
        InvariantCheck invariants = new InvariantCheck(history, trace);
        FollowerCheck followers = new FollowerCheck(history, trace);
        OutageCheck outages = new OutageCheck(run);
        WitnessCheck witness = new WitnessCheck(run);
        OF_THE_RUN.forEach(entry -> entry.run(run, "", report));
        entry("the witness of the workload", witness::check, Guarantee.values()).run(run, "", report);
        entry("replication invariants", invariants::check, REPLICATION).run(run, "", report);
        entry("followers", followers::check, AVAILABILITY).run(run, "", report);
        entry("the causes of outages", outages::check, AVAILABILITY).run(run, "", report);
        // The operations in an application's history are Sunder's own: its input, and its queries.
        boolean application = hasApplication(history);
        if (!application) {
            requireInAllTopics(partitions, report);
        }
        return CheckResult.merge(List.of(
                keep(Output.of("", report)), application ? run.partitions().withoutComparisons() : run.partitions()));
    }

    /**
     * Reports each topic with acknowledged records in which a required guarantee was not tested. Testing it in one
     * topic says nothing about the others.
     */
    private void requireInAllTopics(SortedMap<String, CheckResult> partitions, Report report) {
        for (Guarantee required : history.requirements().guarantees()) {
            SortedMap<String, Boolean> compared = new TreeMap<>();
            partitions.forEach((name, result) -> {
                if (result.records().acknowledged() > 0) {
                    boolean any = result.comparisons().stream().anyMatch(made -> made.guarantee() == required);
                    compared.merge(HeaderTopic.nameOf(name), any, Boolean::logicalOr);
                }
            });
            // A group need not consume every topic.
            if (required != PROCESSING && compared.containsValue(true)) {
                compared.values().removeIf(any -> any);
                compared.keySet()
                        .forEach(topic -> report.untested(
                                required, "the topic " + topic, "no operation on it could have failed"));
            }
        }
    }

    /** The checker of an application also reports its risky settings. */
    private static void checkOwnPrograms(RunEvidence run, Report report) {
        if (hasApplication(run.history())) {
            ApplicationChecker.installed().check(run, report);
        } else {
            RiskySettings.check(run, report);
        }
    }

    private static boolean hasApplication(HistoryIndex history) {
        return history.header().flatMap(HistoryHeader::application).isPresent();
    }

    /** Returns the trace as the checkers have seen it. */
    TraceFile trace() {
        return trace;
    }

    /** Returns the findings so far that match the filter. */
    List<Finding> matches() {
        return List.copyOf(matches);
    }

    /** Returns the first findings about transactions and the run, if there is a filter. */
    List<Finding> acrossPartitions() {
        return List.copyOf(acrossPartitions);
    }

    /** Returns the locations of the findings so far. */
    List<AnomalyLocations> locations() {
        return List.copyOf(locations);
    }

    private static void summarize(PartitionCheck partition, Report report) {
        HistoryIndex history = partition.history();
        int number = partition.number();
        PartitionIndex index = history.partition(number);
        Optional<Long> lastReadNanos =
                MissingRecords.lastUnverifiedRead(partition).map(history.times()::time);
        if (lastReadNanos.isPresent()) {
            report.untested(DURABILITY, "losses after a read", "there is no final read");
        }
        if (index.records().hasReadsWithoutOffset()) {
            String why = "the history has reads without offsets";
            List.of(MONOTONIC_READS, ORDER, CONSISTENT_READS)
                    .forEach(guarantee -> report.untested(guarantee, "positions in the log", why));
        }
        report.add(UsedSettings.ofSends(history, index, partition.evidence()::survived));
        PartitionImpacts impacts = PartitionImpacts.of(history, number);
        report.add(new PartitionSummary(
                index.name(),
                IncompleteReads.incompleteRead(history, number),
                IncompleteReads.shortReread(history, number),
                history.stalls(number),
                Optional.of(index.windows())
                        .filter(SendWindows::attempted)
                        .map(windows -> windows.availability(
                                history.unavailableLimitMs(),
                                history.faults().notes().harnessPauses()))
                        .map(sends -> history.readDelays(number).stream()
                                .findFirst()
                                .map(wait -> sends.withReadDelay(wait.millis(), wait.consumer()))
                                .orElse(sends)),
                CleanedRecords.count(history, number),
                RemoteReads.wasReadRemotely(history, index),
                index.groupDeliveries(),
                lastReadNanos,
                DumpCoverage.of(index.name(), index.replicas().dumpedLogs()),
                impacts.byPeriod(),
                impacts.outages()));
    }
}
