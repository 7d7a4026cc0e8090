package io.sunder.histories.check.rule;

import io.sunder.histories.check.rule.Excuse.Permission;
import io.sunder.histories.check.rule.Excuse.Undecided;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.Grounds;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The answer of a rule to an observation: the contract permits it, forbids it, or leaves it undecided because evidence
 * is missing.
 *
 * <p>See {@code docs/contributing/contract.md#three-answers} for a timeline.
 *
 * @param excuse what permits the observation, or the evidence that is missing; empty if it is forbidden
 * @param role {@code NORMAL} if no guarantee is broken where the excuse applies, and otherwise {@code BREACH}
 */
public record Ruling(Optional<Excuse> excuse, Role role) implements Judgement {
    /** The possible answers, from the most lenient to the strictest. */
    public enum Answer {
        PERMITTED,
        /** The observation is legal only if something happened that the history neither shows nor rules out. */
        UNDECIDED,
        FORBIDDEN
    }

    public static final Ruling FORBIDDEN = new Ruling(Optional.empty(), Role.BREACH);

    public static Ruling permitted(Permission permission) {
        return new Ruling(Optional.of(permission), Role.BREACH);
    }

    public static Ruling undecided(String missingEvidence) {
        return new Ruling(Optional.of(new Undecided(missingEvidence)), Role.BREACH);
    }

    /** Returns the permission if the condition holds, and otherwise {@link #FORBIDDEN}. */
    public static Ruling permittedIf(boolean condition, Permission permission) {
        return condition ? permitted(permission) : FORBIDDEN;
    }

    /** Returns the most lenient of several alternative explanations, and of equal ones the first. */
    public static Ruling anyOf(Stream<Ruling> alternatives) {
        Ruling best = FORBIDDEN;
        for (Iterator<Ruling> each = alternatives.iterator(); !best.isPermitted() && each.hasNext(); ) {
            best = best.or(each::next);
        }
        return best;
    }

    /**
     * Returns this ruling, or that of an alternative explanation if it is more lenient. Of two undecided ones, normal
     * operation is the more lenient.
     */
    public Ruling or(Supplier<Ruling> alternative) {
        if (isPermitted()) {
            return this;
        }
        Ruling other = alternative.get();
        boolean mayBeNormal = answer() == other.answer() && role != Role.NORMAL && other.role == Role.NORMAL;
        return isStricterThan(other) || mayBeNormal ? other : this;
    }

    /**
     * Returns this ruling, or that on a further condition of the same explanation if it is stricter. A breach remains
     * one, even if the condition is normal operation.
     */
    public Ruling and(Supplier<Ruling> condition) {
        if (isForbidden()) {
            return this;
        }
        Ruling other = condition.get();
        return other.isStricterThan(this) ? new Ruling(other.excuse, role == Role.BREACH ? role : other.role) : this;
    }

    /** Returns this ruling, unless other evidence refutes its excuse. */
    public Ruling unless(BooleanSupplier refuted) {
        return isForbidden() || refuted.getAsBoolean() ? FORBIDDEN : this;
    }

    /**
     * Returns this ruling for an explanation that is normal operation, such as retention. No requirement forbids that.
     */
    public Ruling asNormal() {
        return isForbidden() ? this : new Ruling(excuse, Role.NORMAL);
    }

    @Override
    public Optional<Permission> permission() {
        return excuse.filter(Permission.class::isInstance).map(Permission.class::cast);
    }

    @Override
    public Optional<Grounds> grounds() {
        return excuse.map(Excuse::grounds);
    }

    public Answer answer() {
        if (excuse.isEmpty()) {
            return Answer.FORBIDDEN;
        }
        return excuse.get() instanceof Permission ? Answer.PERMITTED : Answer.UNDECIDED;
    }

    public boolean isStricterThan(Ruling other) {
        return answer().compareTo(other.answer()) > 0;
    }

    public boolean isPermitted() {
        return answer() == Answer.PERMITTED;
    }

    public boolean isForbidden() {
        return excuse.isEmpty();
    }

    @Override
    public AnomalyClass anomalyClass() {
        return switch (answer()) {
            case PERMITTED -> AnomalyClass.ALLOWED;
            case UNDECIDED -> AnomalyClass.UNDECIDED;
            case FORBIDDEN -> AnomalyClass.VIOLATION;
        };
    }

    @Override
    public Optional<String> clause() {
        return excuse.map(Excuse::describe);
    }
}
