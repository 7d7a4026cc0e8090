package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.FaultPeriods;
import io.sunder.histories.check.progress.StalledService;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.ApplicationSummary;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.DurabilitySettings;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.RiskySetting;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.WitnessCount;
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
 * @param outages those of the partitions and of the controller quorum, with their causes, by time
 */
public record CheckResult(
        List<Findings> findings,
        List<UnknownReason> unknown,
        List<Comparisons> comparisons,
        List<Untested> untested,
        RecordCounts records,
        List<PartitionSummary> partitions,
        List<Outage> outages,
        Optional<ClientCoverage> clients,
        Optional<ApplicationSummary> application,
        Optional<WitnessCount> witness,
        List<RiskySetting> riskySettings,
        DurabilitySettings settings,
        Optional<Followers> followers) {
    /**
     * Comparisons that a checker has made and that could have broken a guarantee. No guarantee holds without some.
     *
     * @param count positive
     */
    public record Comparisons(Guarantee guarantee, long count, Unit unit) {}

    /**
     * What was compared. Counts of the same unit are added up.
     *
     * @param noun a noun with a regular plural, such as {@code record}
     * @param phrase a text in which {@code %s} stands for the count and the noun, such as {@code %s of your clients}
     */
    public record Unit(String noun, String phrase) {
        /** Returns a text such as {@code 3,715 records of your clients}. */
        public String describe(long count) {
            return phrase.replace("%s", Plurals.counted(count, noun));
        }
    }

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
     * @param readRemotely whether a client read a record that only the remote storage had
     * @param groupDeliveries the number of records that polls returned to members of groups
     * @param lastReadNanos the time of the last read of a record that no final read has verified, if there is one
     * @param dumps present if the history has dumps of the partition's replicas
     * @param impacts one for each period with an outage or a failed send that was written
     * @param outages those that exceed the limit of the history, still without their causes
     */
    public record PartitionSummary(
            String name,
            Optional<String> incompleteRead,
            Optional<String> shortReread,
            List<StalledService> stalls,
            Optional<Availability> availability,
            Optional<Long> cleanedRecords,
            boolean readRemotely,
            long groupDeliveries,
            Optional<Long> lastReadNanos,
            Optional<DumpCoverage> dumps,
            List<PartitionImpact> impacts,
            List<Outage> outages) {}

    /**
     * One partition's part of a {@link FaultImpact}.
     *
     * @param period the position among the {@link FaultPeriods}
     */
    public record PartitionImpact(
            int period, Optional<Outage> writeOutage, Optional<Outage> readOutage, long writtenAnyway) {}

    /** Merges the results of different checkers, partitions or passes. Examples keep the order of the parts. */
    public static CheckResult merge(Collection<CheckResult> parts) {
        return new CheckResult(
                Findings.merge(all(parts, CheckResult::findings).toList()),
                all(parts, CheckResult::unknown).toList(),
                all(parts, CheckResult::comparisons).toList(),
                all(parts, CheckResult::untested).distinct().toList(),
                parts.stream().map(CheckResult::records).reduce(RecordCounts.NONE, RecordCounts::plus),
                all(parts, CheckResult::partitions).toList(),
                all(parts, CheckResult::outages).toList(),
                parts.stream().flatMap(part -> part.clients.stream()).findFirst(),
                parts.stream().flatMap(part -> part.application.stream()).findFirst(),
                parts.stream().flatMap(part -> part.witness.stream()).findFirst(),
                all(parts, CheckResult::riskySettings).toList(),
                parts.stream().map(CheckResult::settings).reduce(DurabilitySettings.NONE, DurabilitySettings::plus),
                parts.stream().flatMap(part -> part.followers.stream()).findFirst());
    }

    private static <T> Stream<T> all(Collection<CheckResult> parts, Function<CheckResult, List<T>> component) {
        return parts.stream().flatMap(part -> component.apply(part).stream());
    }

    /** Returns this result without its comparisons, so that it can break a guarantee but not make one hold. */
    public CheckResult withoutComparisons() {
        return new CheckResult(
                findings,
                unknown,
                List.of(),
                untested,
                records,
                partitions,
                outages,
                clients,
                application,
                witness,
                riskySettings,
                settings,
                followers);
    }

    /** Returns this result with at most {@code maxExamples} examples in each entry of its findings. */
    public CheckResult limited(int maxExamples) {
        List<Findings> fewer =
                findings.stream().map(found -> found.limited(maxExamples)).toList();
        return new CheckResult(
                fewer,
                unknown,
                comparisons,
                untested,
                records,
                partitions,
                outages,
                clients,
                application,
                witness,
                riskySettings,
                settings,
                followers);
    }
}
