package io.sunder.harness.signature;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The anomaly of a violation, and what is known about its cause.
 *
 * @param facts the facts about its mechanism or, if none is known, its circumstances; may be empty
 * @param error for the exit of a node, the last error in its log, {@linkplain #withoutNumbers without numbers}
 */
public record Signature(AnomalyKind anomaly, Set<Fact> facts, Optional<String> error) {
    public Signature {
        Set<Fact> sorted = EnumSet.noneOf(Fact.class);
        sorted.addAll(facts);
        facts = Collections.unmodifiableSet(sorted);
        error = error.map(Signature::withoutNumbers);
    }

    /** Creates a signature without an error. */
    public Signature(AnomalyKind anomaly, Set<Fact> facts) {
        this(anomaly, facts, Optional.empty());
    }

    /** Replaces each number in an error with {@code N}, because ids, offsets and times differ between runs. */
    public static String withoutNumbers(String error) {
        return error.replaceAll("\\d+", "N");
    }

    /** Returns whether more than the circumstances is known. */
    public boolean hasCause() {
        return error.isPresent() || !mechanism().isEmpty();
    }

    /**
     * Returns the facts that are more than circumstances. An error says more about an exit than the state of the quorum
     * does, so that state is then only a circumstance.
     */
    public Set<Fact> mechanism() {
        return facts.stream()
                .filter(fact -> !fact.isCircumstance() && !(error.isPresent() && fact.concernsQuorum()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether another signature differs at most in its circumstances. */
    public boolean hasCauseOf(Signature other) {
        return anomaly == other.anomaly && mechanism().equals(other.mechanism()) && error.equals(other.error);
    }

    /** Returns a text such as {@code facts: marker-missing, partition-without-leader}, or the error. */
    public String describeFacts() {
        if (error.isPresent()) {
            return "error: " + error.get();
        }
        return facts.isEmpty()
                ? "no facts"
                : facts.stream().map(Fact::json).collect(Collectors.joining(", ", "facts: ", ""));
    }
}
