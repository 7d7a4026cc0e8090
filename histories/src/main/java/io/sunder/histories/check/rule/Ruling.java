package io.sunder.histories.check.rule;

import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.Role;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The answer of a rule to an observation: the contract permits it, forbids it, or leaves it undecided because evidence
 * is missing.
 *
 * <p>See {@code docs/explanation/contract.md#three-answers} for a timeline.
 *
 * @param reason the clause that permits the observation, or the evidence that is missing; empty if it is forbidden
 * @param role {@code NORMAL} if no guarantee is broken where the reason applies, and otherwise {@code BREACH}
 */
public record Ruling(Answer answer, String reason, Role role) implements Judgement {
    /** The possible answers, from the most lenient to the strictest. */
    public enum Answer {
        PERMITTED,
        /** The observation is legal only if something happened that the history neither shows nor rules out. */
        UNDECIDED,
        FORBIDDEN
    }

    public static final Ruling FORBIDDEN = new Ruling(Answer.FORBIDDEN, "", Role.BREACH);

    public static Ruling permitted(String clause) {
        return new Ruling(Answer.PERMITTED, clause, Role.BREACH);
    }

    public static Ruling undecided(String missingEvidence) {
        return new Ruling(Answer.UNDECIDED, missingEvidence, Role.BREACH);
    }

    /** Returns a permission with the clause if the condition holds, and otherwise {@link #FORBIDDEN}. */
    public static Ruling permittedIf(boolean condition, String clause) {
        return condition ? permitted(clause) : FORBIDDEN;
    }

    /** Returns the most lenient of several alternative explanations, and of equal ones the first. */
    public static Ruling anyOf(Stream<Ruling> alternatives) {
        Ruling best = FORBIDDEN;
        for (Iterator<Ruling> each = alternatives.iterator(); !best.isPermitted() && each.hasNext(); ) {
            best = best.or(each::next);
        }
        return best;
    }

    /** Returns this ruling, or that of an alternative explanation if it is more lenient. */
    public Ruling or(Supplier<Ruling> alternative) {
        if (isPermitted()) {
            return this;
        }
        Ruling other = alternative.get();
        return isStricterThan(other) ? other : this;
    }

    /**
     * Returns this ruling for an explanation that is normal operation, such as retention. No requirement forbids that.
     */
    public Ruling asNormal() {
        return isForbidden() ? this : new Ruling(answer, reason, Role.NORMAL);
    }

    public boolean isStricterThan(Ruling other) {
        return answer.compareTo(other.answer) > 0;
    }

    public boolean isPermitted() {
        return answer == Answer.PERMITTED;
    }

    public boolean isForbidden() {
        return answer == Answer.FORBIDDEN;
    }

    @Override
    public AnomalyClass anomalyClass() {
        return switch (answer) {
            case PERMITTED -> AnomalyClass.ALLOWED;
            case UNDECIDED -> AnomalyClass.UNDECIDED;
            case FORBIDDEN -> AnomalyClass.VIOLATION;
        };
    }

    /** Returns the reason, unless the observation is forbidden. */
    @Override
    public Optional<String> clause() {
        return isForbidden() ? Optional.empty() : Optional.of(reason);
    }
}
