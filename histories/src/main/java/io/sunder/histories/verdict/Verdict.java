package io.sunder.histories.verdict;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.Finding;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of checking a history. A verdict depends only on the history and its trace, and is immutable.
 *
 * @param outcome invalid if any finding is a violation; otherwise unknown if {@code unknown} is not empty; otherwise
 *     valid
 * @param guarantees what happened, and the status of each guarantee
 * @param history the name of the history file, without its directory
 * @param events the number of events in the history
 * @param operations completion counts by operation name ({@code send}, {@code poll} and so on)
 * @param contract the guarantees of the effective configuration; the strictest contract if the history has no header
 * @param requirements what was demanded beyond {@code contract}
 * @param topicContracts the effective contracts that differ from {@code contract}, by topic name; assumed settings
 *     apply to them too
 * @param findings the anomalies by kind and class, in report order; every entry has a positive count
 * @param breaches those that break a guarantee, and the consequences that {@code findings} leaves out, in report order
 * @param unknown the reasons why the history cannot be valid even without a violation; may also be non-empty for an
 *     invalid verdict
 * @param faults the faults of the run, in order of injection
 * @param impacts what the time without faults and each fault have cost; empty if the history has no sends with times
 * @param availability the unavailability of each partition with attempted sends, by partition name
 * @param outages the outages that are longer than {@code unavailableLimitMs}, with their causes, by time
 * @param unavailableLimitMs the length in milliseconds above which a partition's unavailability window is listed
 * @param warnings caveats about the history, for example an incomplete last line
 * @param provenance what was tested; empty if the history does not say
 * @param cleanedRecords the number of acknowledged records that compaction or retention removed before the final read,
 *     by topic; it has only the topics that are compacted or have limited retention, and were read to their end
 * @param clients which writes of the user's own clients were checked; empty if the run had no external clients
 * @param application the work of the application under test; empty if the run has none
 * @param witness how often the workload exercised what it is about; empty if it names nothing, or evidence is missing
 * @param riskySettings the settings of the user's own clients that can lose or duplicate records
 * @param followers how the followers fared
 */
public record Verdict(
        Outcome outcome,
        Guarantees guarantees,
        String history,
        long events,
        Map<String, CompletionCounts> operations,
        Contract contract,
        Requirements requirements,
        Map<String, Contract> topicContracts,
        List<Findings> findings,
        List<Findings> breaches,
        List<UnknownReason> unknown,
        List<FaultSummary> faults,
        List<FaultImpact> impacts,
        Map<String, Availability> availability,
        List<Outage> outages,
        long unavailableLimitMs,
        List<String> warnings,
        Optional<Provenance> provenance,
        Map<String, Long> cleanedRecords,
        Optional<ClientCoverage> clients,
        Optional<ApplicationSummary> application,
        Optional<WitnessCount> witness,
        List<RiskySetting> riskySettings,
        Followers followers) {
    /** The overall result. {@code INVALID} takes precedence over {@code UNKNOWN}, and that over {@code VALID}. */
    public enum Outcome {
        /** The history has enough evidence, and no guarantee was violated. */
        VALID(0),
        /** At least one guarantee was violated. */
        INVALID(1),
        /** No violation was found, but the evidence is insufficient; see {@link Verdict#unknown()}. */
        UNKNOWN(2);

        private final int exitCode;

        Outcome(int exitCode) {
            this.exitCode = exitCode;
        }

        /** Returns the outcome that follows from the findings and the unknown reasons. */
        public static Outcome of(List<Findings> findings, List<UnknownReason> unknown) {
            boolean violated = findings.stream().anyMatch(f -> f.anomalyClass() == AnomalyClass.VIOLATION);
            return violated ? INVALID : unknown.isEmpty() ? VALID : UNKNOWN;
        }

        /** Returns the exit code of a command with this outcome: 0 for valid, 1 for invalid, 2 for unknown. */
        public int exitCode() {
            return exitCode;
        }

        /** Returns the name used in files: {@code valid}, {@code invalid} or {@code unknown}. */
        public String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Counts the completions of one kind of operation.
     *
     * @param ok the number of operations that succeeded
     * @param fail the number of operations that certainly had no effect
     * @param info the number of operations with an unknown outcome, including those that never completed
     * @param failReasons the number of failures by error message, most frequent first; messages that differ only
     *     in numbers are counted under the first of them
     * @param infoReasons the number of unknown outcomes by error message, in the form of {@code failReasons}
     */
    public record CompletionCounts(
            long ok, long fail, long info, Map<String, Long> failReasons, Map<String, Long> infoReasons) {
        public CompletionCounts {
            failReasons = Collections.unmodifiableMap(new LinkedHashMap<>(failReasons));
            infoReasons = Collections.unmodifiableMap(new LinkedHashMap<>(infoReasons));
        }
    }

    /**
     * A fault as recorded by the nemesis events of the history.
     *
     * @param id the fault's id in its schedule
     * @param kind the fault's kind, for example {@code blackhole}
     * @param targets the affected nodes or links, for example {@code 2>1}
     * @param beginNanos when the fault was injected, in nanoseconds since the start of the history
     * @param endNanos when the fault was healed; empty if it never was
     * @param optional whether the run can be valid even if this fault had no effect
     * @param witness evidence that the fault took effect, if any
     */
    public record FaultSummary(
            String id,
            String kind,
            List<String> targets,
            long beginNanos,
            OptionalLong endNanos,
            boolean optional,
            Optional<String> witness) {
        private static final int MAX_LISTED_TARGETS = 12;
        private static final int ABBREVIATED_TARGETS = 3;

        public FaultSummary {
            targets = List.copyOf(targets);
        }

        /** Returns the kind and the targets, for example {@code kill broker-2}. */
        public String describe() {
            return describe(kind, targets);
        }

        /** Formats a fault kind and its targets. A long list is shortened to its first targets and a count. */
        public static String describe(String kind, List<String> targets) {
            List<String> names = targets.stream().map(LinkNames::printed).toList();
            String listed = names.size() <= MAX_LISTED_TARGETS
                    ? String.join(", ", names)
                    : String.join(", ", names.subList(0, ABBREVIATED_TARGETS)) + " and "
                            + (names.size() - ABBREVIATED_TARGETS) + " more";
            return (kind + " " + listed).strip();
        }
    }

    /**
     * The periods in which a partition acknowledged no send, and its longest read delay. A window starts with an
     * attempt, or with the previous acknowledgement if other sends are in flight, and ends with the next
     * acknowledgement.
     *
     * @param longestMs the length of the longest window in milliseconds, even if it is not listed
     * @param windows the windows longer than {@link Verdict#unavailableLimitMs()}, by time
     * @param longestReadDelayMs the longest time that a consumer or group waited for an acknowledged record
     * @param slowestConsumer who waited that long, such as {@code consumer 4}; empty if nobody waited
     */
    public record Availability(
            long longestMs, List<Window> windows, long longestReadDelayMs, Optional<String> slowestConsumer) {
        public Availability {
            windows = List.copyOf(windows);
        }

        /** Creates the availability of a partition for which no consumer waited. */
        public Availability(long longestMs, List<Window> windows) {
            this(longestMs, windows, 0, Optional.empty());
        }

        /** Returns a copy with the longest read delay. */
        public Availability withReadDelay(long delayMs, String consumer) {
            return new Availability(longestMs, windows, delayMs, Optional.of(consumer));
        }

        /**
         * One period of unavailability.
         *
         * @param fromMs the start, in milliseconds since the start of the history
         * @param toMs the end, in milliseconds since the start of the history
         */
        public record Window(long fromMs, long toMs) {}
    }

    public Verdict {
        operations = Collections.unmodifiableMap(new LinkedHashMap<>(operations));
        topicContracts = Collections.unmodifiableMap(new LinkedHashMap<>(topicContracts));
        findings = List.copyOf(findings);
        breaches = List.copyOf(breaches);
        unknown = List.copyOf(unknown);
        faults = List.copyOf(faults);
        impacts = List.copyOf(impacts);
        availability = Collections.unmodifiableMap(new LinkedHashMap<>(availability));
        outages = List.copyOf(outages);
        warnings = List.copyOf(warnings);
        riskySettings = List.copyOf(riskySettings);
        cleanedRecords = Collections.unmodifiableMap(new LinkedHashMap<>(cleanedRecords));
    }

    /** Returns the guarantees of the effective configuration for a partition, such as {@code orders-0}. */
    public Contract contract(String partition) {
        return topicContracts.getOrDefault(HeaderTopic.nameOf(partition), contract);
    }

    /** Returns whether a guarantee concerns this run. Atomicity needs transactions, and processing needs commits. */
    public boolean applies(Guarantee guarantee) {
        if (application.isPresent() || requirements.has(guarantee)) {
            return true;
        }
        return switch (guarantee) {
            case ATOMICITY -> operations.containsKey(OperationKind.TXN.json());
            case PROCESSING -> operations.containsKey(OperationKind.COMMIT.json());
            default -> true;
        };
    }

    /** Returns whether the run was a simulation, whose latencies omit CPU and disk time. */
    public boolean isSimulated() {
        return provenance.filter(Provenance::simulated).isPresent();
    }

    /**
     * Describes an extent in one line. If it has only a part of the lost records, the line also has their total, so
     * that the part is not taken for the whole loss.
     */
    public String describe(Findings found, Extent extent) {
        long lost = guarantees.records().lost();
        boolean partial =
                found.kind().isAcknowledgedLoss() && found.role() != Findings.Role.NORMAL && extent.count() < lost;
        return partial ? extent.asPartOfLoss(lost) : extent.headline(found.kind());
    }

    /**
     * Returns all losses if {@link #findings()} lists another anomaly in place of some, and otherwise none.
     */
    List<Findings> incompletelyListedLosses() {
        List<Findings> losses =
                breaches.stream().filter(found -> found.kind().isLoss()).toList();
        boolean listed = losses.stream().allMatch(loss -> count(loss.kind(), loss.anomalyClass()) >= loss.count());
        return listed ? List.of() : losses;
    }

    /** Returns the messages of {@link #unknown()}, in the same order. */
    public List<String> unknownMessages() {
        return unknown.stream().map(UnknownReason::message).toList();
    }

    /** Returns whether any of the {@link #unknown()} reasons belongs to the category. */
    public boolean hasUnknown(UnknownReason.Category category) {
        return unknown.stream().anyMatch(reason -> reason.category() == category);
    }

    /** Returns the findings of a kind: one entry for each class that occurred, most severe first. */
    public List<Findings> findings(AnomalyKind kind) {
        return findings.stream().filter(f -> f.kind() == kind).toList();
    }

    /** Returns the findings that violate a guarantee, in report order. */
    public List<Findings> violations() {
        return findings.stream()
                .filter(f -> f.anomalyClass() == AnomalyClass.VIOLATION)
                .toList();
    }

    /** Returns the findings that break a guarantee, or that are of a kind, with violations first. */
    public List<Findings> breaches(AnomalySelector selector) {
        return breaches.stream()
                .filter(found -> selector.includes(found.kind()))
                .sorted(Comparator.comparing(Findings::anomalyClass).reversed())
                .toList();
    }

    /**
     * Returns the findings that the headline begins with: a violation, or else an allowed loss or allowed duplicates.
     */
    public Optional<Findings> leading() {
        Comparator<Findings> order = Comparator.comparing(Findings::anomalyClass)
                .reversed()
                .thenComparing(found -> found.kind().guarantee());
        return breaches.stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION
                        || (found.anomalyClass() == AnomalyClass.ALLOWED
                                && found.kind().guarantee().isDamaging()))
                .min(order);
    }

    /**
     * Returns the violation with the earliest faulty step: a broken invariant, or an application's explained anomaly.
     */
    public Optional<Finding> cause() {
        return violations().stream()
                .flatMap(Findings::each)
                .filter(found -> found.example().step().isPresent())
                .min(Comparator.comparingLong(
                        found -> found.example().step().orElseThrow().sequence()));
    }

    /**
     * Says why the {@link #leading} findings came about, and then why each other guarantee was violated: one statement
     * for each, without a final period. A statement that would only repeat the guarantee's row is left out.
     */
    public List<String> reasons() {
        return Reasons.of(this);
    }

    /**
     * Says whether the settings allow a violation, and which, or whether a lost record or a read that went back breaks
     * the broker's promise. One sentence without a final period; empty if there is no such violation.
     */
    public Optional<String> responsibility() {
        return Responsibility.of(this);
    }

    /** Returns the leader that went on acknowledging after an election, with the total of those lost records. */
    public Optional<Extent.ReplacedLeader> replacedLeader(Extent.Cause election) {
        return breaches.stream()
                .flatMap(found -> found.extents().stream())
                .filter(extent -> extent.decisive().equals(Optional.of(election)))
                .flatMap(extent -> extent.replacedLeader().stream())
                .reduce(Extent.ReplacedLeader::plus)
                .filter(Extent.ReplacedLeader::proven);
    }

    /** Returns the number of anomalies of a kind, in all classes. */
    public long count(AnomalyKind kind) {
        return findings(kind).stream().mapToLong(Findings::count).sum();
    }

    /** Returns the number of anomalies of a kind and class. */
    public long count(AnomalyKind kind, AnomalyClass anomalyClass) {
        return findings(kind).stream()
                .filter(f -> f.anomalyClass() == anomalyClass)
                .mapToLong(Findings::count)
                .sum();
    }

    /** Returns the verdict as one line of JSON, in the format {@code sunder-verdict/1}. */
    public String toJson() {
        return VerdictJson.write(this).toString();
    }

    /** Returns the verdict as indented JSON, as written to {@code verdict.json}. */
    public String toPrettyJson() {
        return VerdictJson.write(this).toPrettyString();
    }
}
