package io.sunder.harness.campaign.runs;

import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run must show to reproduce a failure. Replay, shrinking, the self-test and the hunt all use this definition
 * of "reproduced". A harness error never shows a symptom, and does not count in a rate.
 */
public final class Symptom {
    private final String description;
    private final Predicate<RunSummary> test;

    private Symptom(String description, Predicate<RunSummary> test) {
        this.description = description;
        this.test = test;
    }

    /** Returns the symptom of a violation of any of the anomalies with these names, such as {@code lost-write}. */
    public static Symptom anyOf(List<String> anomalies) {
        return new Symptom(
                String.join(" or ", anomalies),
                result -> anomalies.stream().anyMatch(result.violations()::containsKey));
    }

    /** Returns the symptom of a violation of one anomaly. */
    public static Symptom of(AnomalyKind anomaly) {
        return anyOf(List.of(anomaly.json()));
    }

    /**
     * Returns the symptom of a guarantee that is broken as in another run: a violation if that has one, and otherwise
     * with or without permission. If that run has lost records, records must be lost.
     */
    public static Symptom of(Guarantee guarantee, Guarantees original) {
        boolean violated = original.of(guarantee).status() == GuaranteeResult.Status.VIOLATED;
        boolean lost = guarantee == Guarantee.DURABILITY && original.records().lost() > 0;
        return new Symptom(
                guarantee.json(),
                result -> result.guarantees().of(guarantee).isBroken()
                        && (!violated || result.guarantees().of(guarantee).status() == GuaranteeResult.Status.VIOLATED)
                        && (!lost || result.guarantees().records().lost() > 0));
    }

    /** Returns the symptom of any of several. */
    public static Symptom either(Collection<Symptom> symptoms) {
        return new Symptom(
                symptoms.stream().map(Symptom::toString).collect(Collectors.joining(" or ")),
                result -> symptoms.stream().anyMatch(symptom -> symptom.test.test(result)));
    }

    /**
     * Returns the symptom of a new violation, or of a recognized bug, with the anomaly and the cause of a signature.
     */
    public static Symptom of(Signature signature) {
        return new Symptom(
                signature.anomaly().json(),
                result -> result.findings().groups().stream()
                        .filter(group -> !signature.bugs().isEmpty()
                                || result.newFindings().contains(group))
                        .anyMatch(group -> group.signature().hasCauseOf(signature)));
    }

    /** Returns the symptom of a verdict, whatever its reason. */
    public static Symptom verdict(Outcome outcome) {
        return new Symptom("the verdict " + outcome.json(), result -> result.hasVerdict(outcome));
    }

    /**
     * Returns this symptom, but not shown by a result in which one of the anomalies of {@code hit} has another cause.
     */
    public Symptom withCausesOf(RunSummary hit) {
        List<Signature> known = signatures(hit).toList();
        Predicate<Signature> otherCause =
                found -> known.stream().anyMatch(signature -> signature.anomaly() == found.anomaly())
                        && known.stream().noneMatch(found::hasCauseOf);
        return new Symptom(description, test.and(result -> signatures(result).noneMatch(otherCause)));
    }

    /** Returns this symptom, but not shown by a result whose settings allow all of its violations. */
    Symptom forbiddenBySettings() {
        return new Symptom(description, test.and(Predicate.not(Symptom::hasOnlyAllowedViolations)));
    }

    private static boolean hasOnlyAllowedViolations(RunSummary result) {
        return signatures(result).findAny().isPresent() && signatures(result).allMatch(Signature::isAllowedBySettings);
    }

    private static Stream<Signature> signatures(RunSummary result) {
        return result.findings().groups().stream().map(ViolationGroup::signature);
    }

    public boolean isShownBy(RunSummary result) {
        return result.hasVerdict() && test.test(result);
    }

    /** Returns whether a result counts in a rate. A run whose faults had no record to act on is not a miss. */
    public boolean counts(RunSummary result) {
        return isShownBy(result) || (result.hasVerdict() && result.liveness().exercised());
    }

    /**
     * Returns whether a result shows that its target has or lacks the symptom. A run with an unknown verdict, or in
     * which a node exited by itself, may never have reached the faulty step.
     */
    boolean isDecidedBy(RunSummary result) {
        return isShownBy(result)
                || (counts(result)
                        && !result.hasVerdict(Outcome.UNKNOWN)
                        && !of(AnomalyKind.NODE_EXIT).isShownBy(result));
    }

    /** Returns how many of the results that {@linkplain #counts count} show the symptom. */
    public Proportion rate(List<RunSummary> results) {
        return new Proportion((int) results.stream().filter(this::isShownBy).count(), (int)
                results.stream().filter(this::counts).count());
    }

    /** Returns a description such as {@code lost-write or duplicate}. */
    @Override
    public String toString() {
        return description;
    }
}
