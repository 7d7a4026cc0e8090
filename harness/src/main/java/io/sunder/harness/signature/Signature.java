package io.sunder.harness.signature;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The anomaly of a violation, and what is known about its cause.
 *
 * @param facts the facts about its mechanism or, if none is known, its circumstances; may be empty
 */
public record Signature(AnomalyKind anomaly, Set<Fact> facts) {
    public Signature {
        Set<Fact> sorted = EnumSet.noneOf(Fact.class);
        sorted.addAll(facts);
        facts = Collections.unmodifiableSet(sorted);
    }

    /** Returns the facts that are more than circumstances. */
    public Set<Fact> mechanism() {
        return facts.stream().filter(fact -> !fact.isCircumstance()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether another signature differs at most in its circumstances. */
    public boolean hasCauseOf(Signature other) {
        return anomaly == other.anomaly && mechanism().equals(other.mechanism());
    }

    /** Returns a text such as {@code facts: marker-missing, partition-without-leader}. */
    public String describeFacts() {
        return facts.isEmpty()
                ? "no facts"
                : facts.stream().map(Fact::json).collect(Collectors.joining(", ", "facts: ", ""));
    }
}
