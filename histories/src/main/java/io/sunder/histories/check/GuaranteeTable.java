package io.sunder.histories.check;

import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.finding.CheckResult.Unit;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.GuaranteeText;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the status of each guarantee from the result of all checkers. The verdict agrees with the table: it is
 * invalid if a guarantee is violated. It is not valid if one is undecided, if one was written in the requirements and
 * not checked, or if none was checked.
 */
final class GuaranteeTable {
    private static final Gap NO_FETCHES = new Gap("the invariants", "the trace has no fetches of followers");

    private final CheckResult result;
    private final List<Findings> listed;
    private final List<Findings> breaches;
    private final List<UnknownReason> unknown;
    private final List<String> waived = new ArrayList<>();

    GuaranteeTable(CheckResult result, Requirements requirements) {
        this.result = result;
        this.listed = listed(result.findings(), requirements);
        this.breaches = Findings.mergeRoles(result.findings().stream()
                .filter(found -> found.role() != Role.NORMAL)
                .toList());
        this.unknown = new ArrayList<>();
        for (UnknownReason reason : merged(result.unknown())) {
            if (reason.kind() == Kind.EVIDENCE_MISSING && requirements.allowsMissingEvidence()) {
                waived.add(reason.message());
            } else {
                unknown.add(reason.kind() == Kind.EVIDENCE_MISSING ? namingWaiver(reason) : reason);
            }
        }
        listed.stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.UNDECIDED)
                .forEach(found -> unknown.add(undecided(found)));
        requirements.guarantees().forEach(this::requireChecked);
        GuaranteeResult durability = of(Guarantee.DURABILITY);
        if (durability.status() == Status.UNDECIDED && !accountsForUndecidedRecords()) {
            unknown.add(new UnknownReason(Kind.UNREAD_RECORDS, durability.summary()));
        }
        if (outcome() == Outcome.VALID
                && Stream.of(Guarantee.values())
                        .allMatch(guarantee -> of(guarantee).status() == Status.NOT_CHECKED)) {
            unknown.add(new UnknownReason(
                    Kind.NOTHING_COMPARED,
                    "vacuous: no guarantee has held; compare the reads with the sends, or with other reads"));
        }
    }

    /** Joins the reasons that differ only in their partitions. Values that do not match explain all others. */
    private static List<UnknownReason> merged(List<UnknownReason> reasons) {
        return reasons.stream()
                .collect(Collectors.groupingBy(
                        reason -> new UnknownReason(reason.kind(), reason.message(), reason.guarantees()),
                        LinkedHashMap::new,
                        Collectors.flatMapping(reason -> reason.unreadPartitions().stream(), Collectors.toList())))
                .entrySet()
                .stream()
                .map(same -> new UnknownReason(
                        same.getKey().kind(),
                        same.getKey().message(),
                        same.getKey().guarantees(),
                        same.getValue()))
                .sorted(Comparator.comparing(reason -> reason.kind() != Kind.NO_COMMON_VALUE))
                .toList();
    }

    private static UnknownReason namingWaiver(UnknownReason reason) {
        return new UnknownReason(
                reason.kind(), reason.message() + " (--" + Requirements.WAIVER + " waives this)", reason.guarantees());
    }

    /**
     * No reader can pass a hanging transaction. Any other violation leaves the records unexplained, so a job that
     * accepts it must not pass.
     */
    private boolean accountsForUndecidedRecords() {
        return unknown.stream().anyMatch(reason -> reason.guarantees().contains(Guarantee.DURABILITY))
                || listed.stream()
                        .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                        .map(Findings::kind)
                        .anyMatch(kind -> kind == AnomalyKind.HANGING_TRANSACTION);
    }

    /**
     * A consequence is left out only if a finding that is at least as severe by the contract is listed in its place.
     * One that breaks a written guarantee, or that only the requirements forbid, is always listed, so that accepting
     * another anomaly never accepts it.
     */
    private static List<Findings> listed(List<Findings> all, Requirements requirements) {
        AnomalyClass worstCause = all.stream()
                .filter(found -> found.role() == Role.BREACH)
                .map(Findings::classByContract)
                .max(Comparator.naturalOrder())
                .orElse(AnomalyClass.NOTE);
        return Findings.mergeRoles(all.stream()
                .filter(found -> found.role() != Role.CONSEQUENCE
                        || found.anomalyClass().compareTo(worstCause) > 0
                        || found.anomalyClass() != found.classByContract()
                        || requirements.has(found.kind().guarantee()))
                .toList());
    }

    private static UnknownReason undecided(Findings found) {
        String missing = found.examples().stream()
                .flatMap(example -> example.clause().stream())
                .findFirst()
                .orElse("evidence is missing");
        return new UnknownReason(
                Kind.UNDECIDED_ANOMALY,
                found.count() + " " + found.kind().json() + " cannot be decided: " + missing,
                List.of(found.kind().guarantee()));
    }

    private void requireChecked(Guarantee required) {
        of(required).gaps().stream()
                .findFirst()
                .ifPresent(gap -> unknown.add(new UnknownReason(
                        Kind.REQUIREMENT_NOT_CHECKED, required.json() + " is required, but " + gap.describe())));
    }

    /** Returns the anomalies that the verdict lists. */
    List<Findings> findings() {
        return listed;
    }

    /** Returns the findings that break a guarantee, including the consequences that are not listed. */
    List<Findings> breaches() {
        return breaches;
    }

    List<UnknownReason> unknown() {
        return unknown;
    }

    Outcome outcome() {
        return Outcome.of(listed, unknown);
    }

    Guarantees guarantees() {
        List<GuaranteeResult> results =
                Arrays.stream(Guarantee.values()).map(this::of).toList();
        return GuaranteeText.answer(
                        outcome(),
                        results,
                        result.records(),
                        breaches,
                        result.application(),
                        Stream.concat(verifiedUntil().stream(), new TestedDumps(result).headline().stream())
                                .toList())
                .waiving(waived);
    }

    /** Returns the clause for the first line if records may have been lost after their last read. */
    private Optional<String> verifiedUntil() {
        return result.partitions().stream()
                .flatMap(partition -> partition.lastReadNanos().stream())
                .max(Comparator.naturalOrder())
                .map(Extent::seconds)
                .map(time -> "there is no final read, so each record was verified only until its last read"
                        + (time.equals(Extent.seconds(0)) ? "" : ", at " + time + " or earlier"));
    }

    private GuaranteeResult of(Guarantee guarantee) {
        List<Gap> gaps = result.untested().stream()
                .filter(untested -> untested.guarantee() == guarantee)
                .map(CheckResult.Untested::gap)
                .toList();
        Optional<String> violated = summary(guarantee, AnomalyClass.VIOLATION);
        long lost = guarantee == Guarantee.DURABILITY ? result.records().lost() : 0;
        Optional<String> undecided = unknown.stream()
                .filter(reason -> reason.guarantees().contains(guarantee))
                .map(UnknownReason::message)
                .findFirst()
                .map(reason -> lost == 0 ? reason : Plurals.counted(lost, "record") + " lost; " + reason)
                .or(() -> summary(guarantee, AnomalyClass.UNDECIDED));
        Optional<String> allowed = summary(guarantee, AnomalyClass.ALLOWED);
        if (violated.isPresent()) {
            return new GuaranteeResult(guarantee, Status.VIOLATED, violated.get(), gaps);
        } else if (undecided.isPresent()) {
            return new GuaranteeResult(guarantee, Status.UNDECIDED, undecided.get(), gaps);
        } else if (allowed.isPresent()) {
            // Records that a permitted loss may have removed or hidden need no decision: either fate is legal.
            return new GuaranteeResult(guarantee, Status.ALLOWED, allowed.get(), gaps);
        } else if (guarantee == Guarantee.DURABILITY && result.records().undecided() > 0) {
            String records = result.records().describe(result.records().undecided());
            return new GuaranteeResult(guarantee, Status.UNDECIDED, "no read shows what became of " + records, gaps);
        }
        return unbroken(guarantee, gaps);
    }

    private Optional<String> summary(Guarantee guarantee, AnomalyClass anomalyClass) {
        return Optional.of(breaches.stream()
                        .filter(found -> found.kind().guarantee() == guarantee && found.anomalyClass() == anomalyClass)
                        .toList())
                .filter(found -> !found.isEmpty())
                .map(found -> GuaranteeText.summary(found, result.records()));
    }

    private GuaranteeResult unbroken(Guarantee guarantee, List<Gap> gaps) {
        Map<Unit, Long> counts = new LinkedHashMap<>();
        result.comparisons().stream()
                .filter(made -> made.guarantee() == guarantee)
                .forEach(made -> counts.merge(made.unit(), made.count(), Long::sum));
        if (counts.isEmpty()) {
            List<Gap> reasons = gaps.isEmpty() ? List.of(lackOfEvidence(guarantee)) : gaps;
            return new GuaranteeResult(
                    guarantee, Status.NOT_CHECKED, reasons.get(0).why(), reasons);
        }
        List<String> clauses = new ArrayList<>();
        counts.forEach((unit, count) -> clauses.add(unit.describe(count)));
        if (guarantee == Guarantee.AVAILABILITY && result.application().isEmpty()) {
            longest(Availability::longestMs).ifPresent(time -> clauses.add("longest outage " + time));
            longest(Availability::longestReadDelayMs).ifPresent(time -> clauses.add("longest read delay " + time));
        }
        return new GuaranteeResult(guarantee, Status.HELD, String.join("; ", clauses), gaps);
    }

    private Optional<String> longest(Function<Availability, Long> millis) {
        return result.partitions().stream()
                .flatMap(partition -> partition.availability().stream())
                .map(millis)
                .max(Comparator.naturalOrder())
                .map(longest -> Extent.seconds(TimeUnit.MILLISECONDS.toNanos(longest)));
    }

    /** Returns why nothing was compared, if no checker has given a reason. */
    private Gap lackOfEvidence(Guarantee guarantee) {
        if (result.application().isPresent()) {
            return switch (guarantee) {
                case DURABILITY -> new Gap("writes", "no write of the application to Kafka was read back");
                case MONOTONIC_READS, CONSISTENT_READS -> new Gap("reads", "the application's reads are not recorded");
                case ATOMICITY -> new Gap("transactions", "the application's transactions are not recorded");
                case NO_DUPLICATES, ORDER, PROCESSING -> new Gap("results", "no results could be compared");
                case REPLICATION -> NO_FETCHES;
                case AVAILABILITY -> new Gap("the recovery", "the application did not finish any input");
            };
        }
        return switch (guarantee) {
            case DURABILITY, NO_DUPLICATES ->
                new Gap(
                        "writes",
                        "no " + (result.records().onlySent() > 0 ? "sent" : "acknowledged") + " record was read back");
            case ORDER -> new Gap("writes", "no record was sent after another of its partition");
            case MONOTONIC_READS -> new Gap("reads", "no consumer kept a position while the log could change");
            case CONSISTENT_READS -> new Gap("reads", "no record was both sent and read, or read twice");
            case ATOMICITY -> new Gap("transactions", "no transaction was read back");
            case PROCESSING -> new Gap("committed offsets and results", "no group or application processed records");
            case REPLICATION -> NO_FETCHES;
            case AVAILABILITY -> new Gap("outages", "no acknowledgement with a time follows a recovery");
        };
    }
}
