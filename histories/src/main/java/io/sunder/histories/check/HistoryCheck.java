package io.sunder.histories.check;

import io.sunder.histories.check.anomaly.ClusterHealth;
import io.sunder.histories.check.application.ApplicationCheck;
import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.invariant.InvariantCheck;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.RunNotes;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks a history and returns its {@link Verdict}. One streaming pass indexes the history, then the checkers run on
 * all partitions in parallel. The verdict depends only on the file and its protocol trace, not on a clock, the
 * network or a cluster.
 */
public final class HistoryCheck {
    /**
     * The detailed result of a check.
     *
     * @param matches the findings that match the filter, including those beyond the verdict's examples
     * @param locations the locations of all findings other than notes
     */
    public record CheckedHistory(
            Verdict verdict, HistoryIndex history, List<Finding> matches, List<AnomalyLocations> locations) {
        /** Maximum number of matching findings to keep. Further ones are only counted in the verdict. */
        public static final int MAX_MATCHES = Report.MAX_MATCHES;

        public CheckedHistory {
            matches = List.copyOf(matches);
        }
    }

    private static final int MAX_LISTED = 10;

    private HistoryCheck() {}

    /** Checks a history file; see {@link #check(HistorySource)}. */
    public static Verdict check(Path file) {
        return check(HistorySource.of(file));
    }

    /**
     * Checks a history, and keeps {@link Findings#DEFAULT_EXAMPLES} examples of each kind and class.
     *
     * @param source JSON Lines or EDN, plain or compressed
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     */
    public static Verdict check(HistorySource source) {
        return check(source, Findings.DEFAULT_EXAMPLES);
    }

    /**
     * Checks a history as {@link #check(HistorySource)} does, with a different number of examples.
     *
     * @param maxExamples the maximum number of examples of each kind and class; all findings are counted
     */
    public static Verdict check(HistorySource source, int maxExamples) {
        return checkInterim(source, maxExamples).verdict();
    }

    /**
     * The verdict on a history that may still be growing.
     *
     * @param complete true if the history is not truncated, and every partition was read completely after the last
     *     fault
     */
    public record InterimVerdict(Verdict verdict, boolean complete) {}

    /** Checks a history that may still be growing; see {@link #check(HistorySource, int)}. */
    public static InterimVerdict checkInterim(HistorySource source, int maxExamples) {
        HistoryIndex history = HistoryIndex.of(source);
        Verdict verdict =
                verdict(source, history, Checkers.run(history, TraceFile.of(source), () -> new Report(maxExamples)));
        boolean complete = history.summary().truncation().isEmpty() && isFinalReadComplete(history);
        return new InterimVerdict(verdict, complete);
    }

    private static boolean isFinalReadComplete(HistoryIndex history) {
        return history.finalReads().attempted()
                && IntStream.range(0, history.partitionCount())
                        .allMatch(partition -> history.finalRead(partition)
                                .map(PartitionFinalRead::complete)
                                .orElse(history.partition(partition).records().size() == 0
                                        || history.wasDeletedOnRequest(partition)));
    }

    /**
     * Checks a history and collects the findings that match a filter, including those that the verdict omits.
     *
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     */
    public static CheckedHistory examine(Path file, Predicate<Finding> filter) {
        return examine(file, HistoryIndex.of(file), filter);
    }

    /** Checks an already indexed history and collects the findings that match a filter. */
    public static CheckedHistory examine(Path file, HistoryIndex history, Predicate<Finding> filter) {
        return examined(file, history, () -> new Report(filter));
    }

    /** Checks a history as {@link #check(Path)} does, and also returns its index. */
    public static CheckedHistory examine(Path file) {
        return examined(file, HistoryIndex.of(file), () -> new Report(Findings.DEFAULT_EXAMPLES));
    }

    private static CheckedHistory examined(Path file, HistoryIndex history, Supplier<Report> reports) {
        Checkers.Result checked = Checkers.run(history, TraceFile.of(file), reports);
        Verdict verdict = verdict(HistorySource.of(file), history, checked);
        ClusterHealth.check(history).findings().forEach(checked.report()::keepIfMatching);
        for (Findings found : verdict.findings()) {
            found.examples().stream()
                    .filter(example -> found.kind().isInvariant()
                            || found.kind().concernsApplication()
                            || history.externalLogs().isCitedBy(example.partition(), example.events()))
                    .forEach(example ->
                            checked.report().keepIfMatching(new Finding(found.kind(), found.anomalyClass(), example)));
        }
        return new CheckedHistory(
                verdict, history, checked.report().matches(), checked.report().locations());
    }

    private static Verdict verdict(HistorySource source, HistoryIndex history, Checkers.Result checked) {
        return verdict(
                source.name(),
                history,
                CheckedPartitions.of(history, checked, partition -> true),
                TraceFile.of(source));
    }

    /** Builds the verdict. The index need not contain any records, only the data that all partitions share. */
    static Verdict verdict(String name, HistoryIndex history, CheckedPartitions checked, TraceFile trace) {
        List<Findings> findings = checked.findings();
        List<UnknownReason> unknown = new ArrayList<>();
        checked.crashes().forEach(crash -> unknown.add(new UnknownReason(Kind.CHECKER_CRASHED, crash)));
        unknown.addAll(UnknownReasons.of(history, checked));
        Map<String, Availability> availability = new LinkedHashMap<>();
        checked.partitions()
                .forEach(partition ->
                        partition.availability().ifPresent(found -> availability.put(partition.name(), found)));
        Verdict verdict = new Verdict(
                Outcome.of(findings, unknown),
                name,
                history.summary().events(),
                history.tally().counts(),
                history.header().map(HistoryHeader::contract).orElseGet(Contract::strictest),
                history.header().flatMap(HistoryHeader::claim),
                history.header().map(HistoryHeader::topicContracts).orElseGet(Map::of),
                findings,
                unknown,
                history.faults().all().stream().map(RecordedFault::summary).toList(),
                availability,
                history.unavailableLimitMs(),
                warnings(history),
                history.header().flatMap(HistoryHeader::provenance),
                checked.cleanedRecords(),
                Optional.empty(),
                Optional.empty(),
                List.of());
        return withCauses(
                ApplicationCheck.addTo(
                        ExternalVerdict.addTo(ClusterHealth.check(history).addTo(verdict), history, trace),
                        history,
                        trace),
                InvariantCheck.of(history, verdict.violations(), trace));
    }

    /** Puts the broken invariants before the other findings, which may be their consequences. */
    private static Verdict withCauses(Verdict verdict, InvariantCheck invariants) {
        List<Findings> findings = concat(invariants.findings(), verdict.findings());
        List<UnknownReason> unknown = concat(verdict.unknown(), invariants.unknown());
        return new Verdict(
                Outcome.of(findings, unknown),
                verdict.history(),
                verdict.events(),
                verdict.operations(),
                verdict.contract(),
                verdict.claim(),
                verdict.topicContracts(),
                findings,
                unknown,
                verdict.faults(),
                verdict.availability(),
                verdict.unavailableLimitMs(),
                concat(invariants.warnings(), verdict.warnings()),
                verdict.provenance(),
                verdict.cleanedRecords(),
                verdict.clients(),
                verdict.application(),
                verdict.riskySettings());
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<String> warnings(HistoryIndex history) {
        List<String> warnings = new ArrayList<>(history.summary().warnings());
        warnings.addAll(history.faults().notes().warnings());
        for (RunNotes.HarnessPause pause : history.faults().notes().harnessPauses()) {
            warnings.add("nothing was recorded from " + EventTimes.seconds(pause.from()) + " to "
                    + EventTimes.seconds(pause.to()) + ": " + pause.cause()
                    + "; the cluster is not responsible for this gap");
        }
        Map<String, Integer> unpaired = history.faults().unpaired();
        if (!unpaired.isEmpty()) {
            warnings.add("nemesis events without an id and a phase were ignored: "
                    + unpaired.entrySet().stream()
                            .limit(MAX_LISTED)
                            .map(entry -> entry.getValue() + " " + entry.getKey())
                            .collect(Collectors.joining(", ")));
        }
        return warnings;
    }
}
