package io.sunder.histories.check;

import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.history.Claim;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.GuaranteeText;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Derives the status of each guarantee from the result of all checkers. The verdict agrees with the table: it is invalid
 * if a guarantee is violated, and not valid if one is undecided, or was claimed and not checked.
 */
final class GuaranteeTable {
    private final CheckResult result;
    private final List<Findings> listed;
    private final List<Findings> breaches;
    private final List<UnknownReason> unknown;

    GuaranteeTable(CheckResult result, Claim claim) {
        this.result = result;
        this.listed = listed(result.findings(), claim);
        this.breaches = Findings.mergeRoles(result.findings().stream()
                .filter(found -> found.role() != Role.NORMAL)
                .toList());
        this.unknown = new ArrayList<>(result.unknown());
        listed.stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.UNDECIDED)
                .forEach(found -> unknown.add(undecided(found)));
        claim.guarantees().forEach(this::requireChecked);
        GuaranteeResult durability = of(Guarantee.DURABILITY);
        if (durability.status() == Status.UNDECIDED && !accountsForUndecidedRecords()) {
            unknown.add(new UnknownReason(Kind.UNREAD_RECORDS, durability.summary()));
        }
    }

    /**
     * No reader can pass a hanging transaction, or tell which of two records has an offset. Any other violation leaves
     * the records unexplained, so a job that accepts it must not pass.
     */
    private boolean accountsForUndecidedRecords() {
        return unknown.stream().anyMatch(reason -> reason.guarantees().contains(Guarantee.DURABILITY))
                || listed.stream()
                        .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                        .map(Findings::kind)
                        .anyMatch(kind ->
                                kind == AnomalyKind.HANGING_TRANSACTION || kind == AnomalyKind.INCONSISTENT_OFFSETS);
    }

    /** A consequence is left out only if a finding that is at least as severe is listed in its place. One that
     * violates a claim is always listed, so that accepting another anomaly never accepts it.
     */
    private static List<Findings> listed(List<Findings> all, Claim claim) {
        AnomalyClass worstCause = all.stream()
                .filter(found -> found.role() == Role.BREACH)
                .map(Findings::anomalyClass)
                .max(Comparator.naturalOrder())
                .orElse(AnomalyClass.NOTE);
        return Findings.mergeRoles(all.stream()
                .filter(found -> found.role() != Role.CONSEQUENCE
                        || found.anomalyClass().compareTo(worstCause) > 0
                        || claim.guarantees().contains(found.kind().guarantee()))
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

    private void requireChecked(Guarantee claimed) {
        of(claimed).gaps().stream()
                .findFirst()
                .ifPresent(gap -> unknown.add(new UnknownReason(
                        Kind.CLAIM_NOT_CHECKED, claimed.json() + " is claimed, but " + gap.describe())));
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
                new TestedDumps(result).headline());
    }

    private GuaranteeResult of(Guarantee guarantee) {
        List<Gap> gaps = result.untested().stream()
                .filter(untested -> untested.guarantee() == guarantee)
                .map(CheckResult.Untested::gap)
                .toList();
        Optional<String> violated = summary(guarantee, AnomalyClass.VIOLATION);
        Optional<String> undecided = unknown.stream()
                .filter(reason -> reason.guarantees().contains(guarantee))
                .map(UnknownReason::message)
                .findFirst()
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
            String records = GuaranteeText.counted(result.records().undecided(), "acknowledged record");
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
        String evidence = result.tested().stream()
                .filter(tested -> tested.guarantee() == guarantee)
                .map(CheckResult.Tested::evidence)
                .collect(Collectors.joining("; "));
        if (!evidence.isEmpty()) {
            return new GuaranteeResult(guarantee, Status.HELD, evidence, gaps);
        }
        List<Gap> reasons = gaps.isEmpty() ? List.of(TestedOperations.lackOfEvidence(guarantee)) : gaps;
        return new GuaranteeResult(guarantee, Status.NOT_CHECKED, reasons.get(0).why(), reasons);
    }
}
