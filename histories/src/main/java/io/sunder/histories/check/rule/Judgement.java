package io.sunder.histories.check.rule;

import io.sunder.histories.check.rule.Excuse.Permission;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.Grounds;
import java.util.Optional;

/**
 * What an observation means under the contract: the {@link Ruling} of a rule, or a note that needs none.
 *
 * <p>See {@code docs/contributing/contract.md#three-answers} for a timeline.
 */
public sealed interface Judgement permits Ruling, Judgement.Note {
    /** Returns the class of an anomaly with this judgement. */
    AnomalyClass anomalyClass();

    /** Returns what such an anomaly means for the guarantee of its kind. */
    Role role();

    /** Returns why such an anomaly is not a violation. */
    Optional<String> clause();

    /** Returns the grounds of the excuse, if a rule has found one. */
    default Optional<Grounds> grounds() {
        return Optional.empty();
    }

    /** Returns what permits such an anomaly, if a rule does. */
    default Optional<Permission> permission() {
        return Optional.empty();
    }

    /** An observation that no guarantee covers. It is listed for information, and decides nothing. */
    record Note(Optional<String> clause) implements Judgement {
        @Override
        public AnomalyClass anomalyClass() {
            return AnomalyClass.NOTE;
        }

        @Override
        public Role role() {
            return Role.NORMAL;
        }
    }
}
