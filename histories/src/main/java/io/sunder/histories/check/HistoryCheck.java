package io.sunder.histories.check;

import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.finding.CheckResult.PartitionSummary;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.impact.ImpactTable;
import io.sunder.histories.check.impact.OfferedLoad;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Warning;
import io.sunder.histories.verdict.Warning.Advice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
     * @param trace the protocol trace, which reads as absent unless it is intact and belongs to the history
     * @param matches the findings that match the filter, including those beyond the verdict's examples
     * @param acrossPartitions if there is a filter, the first findings of the checkers of transactions and of the run,
     *     whether they match or not
     * @param locations the locations of all findings other than notes
     */
    public record CheckedHistory(
            Verdict verdict,
            HistoryIndex history,
            TraceFile trace,
            List<Finding> matches,
            List<Finding> acrossPartitions,
            List<AnomalyLocations> locations) {
        /** Maximum number of matching findings to keep. Further ones are only counted in the verdict. */
        public static final int MAX_MATCHES = Report.MAX_MATCHES;

        public CheckedHistory {
            matches = List.copyOf(matches);
        }
    }

    /** Needs the entries of the trace that the check is about to read; see {@link TraceFile#readLater}. */
    public interface TraceFollower {
        /** Called once. The provisional verdict lacks the findings about the trace, the nodes and an application. */
        void follow(Verdict provisional, HistoryIndex history, TraceFile trace);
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
        return checked(source, maxExamples).verdict();
    }

    static CheckedHistory checked(HistorySource source, int maxExamples) {
        HistoryIndex history = HistoryIndex.withLoadedTrace(source);
        Checkers checkers = new Checkers(history, history.unverifiedTrace(), maxExamples, Optional.empty());
        return finished(source, history, checkers, checkers.checkPartitions(partition -> true, true));
    }

    /** Checks an indexed history and collects the findings that match a filter, even those that the verdict omits. */
    public static CheckedHistory examine(Path file, HistoryIndex history, Predicate<Finding> filter) {
        return examined(HistorySource.of(file), history, Optional.of(filter), Optional.empty());
    }

    /** Checks a history as {@link #check(Path)} does, and also returns its index. */
    public static CheckedHistory examine(Path file) {
        return examine(HistorySource.of(file));
    }

    /** Checks a history as {@link #check(HistorySource)} does, and also returns its index. */
    public static CheckedHistory examine(HistorySource source) {
        return examined(source, HistoryIndex.of(source), Optional.empty(), Optional.empty());
    }

    /** Checks an indexed history, and lets a follower share the read of the trace. */
    public static CheckedHistory examine(HistorySource source, HistoryIndex history, TraceFollower follower) {
        return examined(source, history, Optional.empty(), Optional.of(follower));
    }

    /**
     * Applies another filter, which accepts only findings about one partition, to a history that was examined with a
     * filter. That takes much less time than a second check.
     */
    public static List<Finding> matchesIn(Path file, CheckedHistory checked, int partition, Predicate<Finding> filter) {
        if (checked.acrossPartitions().size() >= Report.MAX_MATCHES) {
            return examine(file, checked.history(), filter).matches();
        }
        HistoryIndex history = checked.history();
        Checkers checkers =
                new Checkers(history, history.unverifiedTrace(), Findings.DEFAULT_EXAMPLES, Optional.of(filter));
        checkers.checkPartitions(number -> number == partition, false);
        return Stream.concat(
                        checkers.matches().stream(),
                        checked.acrossPartitions().stream().filter(filter))
                .limit(Report.MAX_MATCHES)
                .toList();
    }

    private static CheckedHistory examined(
            HistorySource source,
            HistoryIndex history,
            Optional<Predicate<Finding>> filter,
            Optional<TraceFollower> follower) {
        Checkers checkers = new Checkers(history, history.unverifiedTrace(), Findings.DEFAULT_EXAMPLES, filter);
        SortedMap<String, CheckResult> partitions = checkers.checkPartitions(partition -> true, true);
        follower.ifPresent(early -> early.follow(
                verdict(
                        source.name(),
                        history,
                        CheckResult.merge(partitions.values()).limited(Findings.DEFAULT_EXAMPLES)),
                history,
                checkers.trace()));
        return finished(source, history, checkers, partitions);
    }

    private static CheckedHistory finished(
            HistorySource source, HistoryIndex history, Checkers checkers, SortedMap<String, CheckResult> partitions) {
        Verdict verdict = verdict(source.name(), history, checkers.checkRun(partitions));
        return new CheckedHistory(
                verdict,
                history,
                checkers.trace(),
                checkers.matches(),
                checkers.acrossPartitions(),
                checkers.locations());
    }

    /** Builds the verdict. The index need not contain any records, only the data that all partitions share. */
    static Verdict verdict(String name, HistoryIndex history, CheckResult result) {
        GuaranteeTable table = new GuaranteeTable(result, history.requirements());
        Map<String, Availability> availability = new TreeMap<>();
        for (PartitionSummary partition : result.partitions()) {
            partition.availability().ifPresent(found -> availability.put(partition.name(), found));
        }
        List<FaultImpact> impacts = ImpactTable.of(history, result);
        List<Warning> warnings = warnings(history);
        result.clients()
                .flatMap(ClientCoverage::warning)
                .map(Advice.OBSERVATION::of)
                .ifPresent(warnings::add);
        if (table.unknown().stream().noneMatch(reason -> reason.kind() == UnknownReason.Kind.RATE_NOT_OFFERED)) {
            OfferedLoad.warning(history, impacts).ifPresent(warnings::add);
        }
        boolean faultless = history.header().flatMap(HistoryHeader::provenance).isPresent()
                && history.faults().all().isEmpty();
        return new Verdict(
                table.outcome(),
                table.guarantees().with(result.settings()).withCaveats(faultless),
                name,
                history.summary().events(),
                history.tally().counts(),
                history.header().map(HistoryHeader::contract).orElseGet(Contract::strictest),
                history.requirements(),
                history.header().map(HistoryHeader::topicContracts).orElseGet(Map::of),
                table.findings(),
                table.breaches(),
                table.unknown(),
                history.faults().all().stream().map(RecordedFault::summary).toList(),
                impacts,
                availability,
                result.outages().stream()
                        .filter(outage -> outage.ms() > history.unavailableLimitMs())
                        .toList(),
                history.unavailableLimitMs(),
                Stream.concat(recordedWarnings(history), warnings.stream().map(Warning::text))
                        .toList(),
                history.header().flatMap(HistoryHeader::provenance),
                CleanedRecords.byTopic(result),
                result.clients(),
                result.application(),
                result.witness(),
                result.riskySettings(),
                result.followers().orElse(Followers.NONE));
    }

    /** Returns the warnings that the run has stored as texts. */
    private static Stream<String> recordedWarnings(HistoryIndex history) {
        return Stream.concat(
                history.faults().notes().warnings().stream(),
                history.header().flatMap(HistoryHeader::provenance).stream()
                        .flatMap(tested -> tested.warnings().stream()));
    }

    private static List<Warning> warnings(HistoryIndex history) {
        List<Warning> warnings = new ArrayList<>();
        for (HarnessPause pause : history.faults().notes().harnessPauses()) {
            warnings.add(Advice.OBSERVATION.of("nothing was recorded from " + EventTimes.seconds(pause.from()) + " to "
                    + EventTimes.seconds(pause.to()) + ": " + pause.cause()
                    + "; the cluster is not responsible for this gap"));
        }
        Map<String, Integer> unpaired = history.faults().unpaired();
        if (!unpaired.isEmpty()) {
            warnings.add(Advice.IGNORED_EXCUSE.of("nemesis events without an id and a phase excuse nothing: "
                    + unpaired.entrySet().stream()
                            .limit(MAX_LISTED)
                            .map(entry -> entry.getValue() + " " + entry.getKey())
                            .collect(Collectors.joining(", "))));
        }
        return warnings;
    }
}
