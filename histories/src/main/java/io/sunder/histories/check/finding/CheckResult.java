package io.sunder.histories.check.finding;

import io.sunder.histories.check.progress.StalledService;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.ApplicationSummary;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.RiskySetting;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict.Availability;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What some checkers have reported. A verdict can be built from it without the records, and Spark passes it between
 * machines as JSON.
 *
 * @param findings one entry for each kind, class and role, in report order
 */
public record CheckResult(
        List<Findings> findings,
        List<UnknownReason> unknown,
        List<Tested> tested,
        List<Untested> untested,
        RecordCounts records,
        List<PartitionSummary> partitions,
        Optional<ClientCoverage> clients,
        Optional<ApplicationSummary> application,
        List<RiskySetting> riskySettings) {
    /** Evidence on which a guarantee was checked, such as {@code 3,715 polls}. No guarantee holds without some. */
    public record Tested(Guarantee guarantee, String evidence) {}

    /** A part of a guarantee that was not checked. */
    public record Untested(Guarantee guarantee, Gap gap) {}

    /**
     * The results for one partition other than its findings.
     *
     * @param incompleteRead the message if the final read was incomplete
     * @param shortReread the message if a client reread the partition and stopped too early
     * @param stalls the stalls after the last heal
     * @param availability present if sends were attempted
     * @param cleanedRecords the number of records that compaction or retention removed, if they can have
     * @param lacksOffsets whether a record was read without an offset
     * @param dumps present if the history has dumps of the partition's replicas
     */
    public record PartitionSummary(
            String name,
            Optional<String> incompleteRead,
            Optional<String> shortReread,
            List<StalledService> stalls,
            Optional<Availability> availability,
            Optional<Long> cleanedRecords,
            boolean lacksOffsets,
            Optional<DumpCoverage> dumps) {}

    /** Merges the results of different checkers, partitions or passes. Examples keep the order of the parts. */
    public static CheckResult merge(Collection<CheckResult> parts) {
        return new CheckResult(
                Findings.merge(all(parts, CheckResult::findings).toList()),
                all(parts, CheckResult::unknown).toList(),
                all(parts, CheckResult::tested).toList(),
                all(parts, CheckResult::untested).toList(),
                parts.stream().map(CheckResult::records).reduce(RecordCounts.NONE, RecordCounts::plus),
                all(parts, CheckResult::partitions).toList(),
                parts.stream().flatMap(part -> part.clients.stream()).findFirst(),
                parts.stream().flatMap(part -> part.application.stream()).findFirst(),
                all(parts, CheckResult::riskySettings).toList());
    }

    private static <T> Stream<T> all(Collection<CheckResult> parts, Function<CheckResult, List<T>> component) {
        return parts.stream().flatMap(part -> component.apply(part).stream());
    }

    /** Returns this result with at most {@code maxExamples} examples in each entry of its findings. */
    public CheckResult limited(int maxExamples) {
        List<Findings> fewer =
                findings.stream().map(found -> found.limited(maxExamples)).toList();
        return new CheckResult(
                fewer, unknown, tested, untested, records, partitions, clients, application, riskySettings);
    }
}
