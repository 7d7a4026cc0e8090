package io.sunder.harness.diagnosis;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The anomaly of a violation, and what is known about its cause.
 *
 * @param facts the cause in an application or, if no cause is known, the circumstances; may be empty
 * @param error the last error in the log of a node that exited, or the fatal error of a client;
 *     {@linkplain #withoutNumbers without numbers}
 * @param bugs the tickets of the {@linkplain Recognizers known bugs} that cover it, in whatever version; rarely several
 * @param application for the violation of an application, the topics that it reads, separated by commas
 */
public record Signature(
        AnomalyKind anomaly, Set<Fact> facts, Optional<String> error, List<String> bugs, Optional<String> application) {
    public Signature {
        bugs = bugs.stream().sorted().toList();
        Set<Fact> sorted = EnumSet.noneOf(Fact.class);
        sorted.addAll(facts);
        facts = Collections.unmodifiableSet(sorted);
        error = error.map(Signature::withoutNumbers);
    }

    /** Creates the signature of a broker's violation that no known bug covers. */
    public Signature(AnomalyKind anomaly, Set<Fact> facts, Optional<String> error) {
        this(anomaly, facts, error, List.of(), Optional.empty());
    }

    /** Returns a copy with another anomaly and other facts. */
    public Signature with(AnomalyKind otherAnomaly, Set<Fact> otherFacts) {
        return new Signature(otherAnomaly, otherFacts, error, bugs, application);
    }

    /** Creates a signature without an error. */
    public Signature(AnomalyKind anomaly, Set<Fact> facts) {
        this(anomaly, facts, Optional.empty());
    }

    /** Replaces each number in an error with {@code N}, because ids, offsets and times differ between runs. */
    public static String withoutNumbers(String error) {
        return error.replaceAll("\\d+", "N");
    }

    /** Returns whether the settings allow the violation, and only the requirements forbid it. */
    public boolean isAllowedBySettings() {
        return facts.contains(Fact.ALLOWED_BY_SETTINGS);
    }

    /** Returns whether more than the circumstances is known. */
    public boolean hasCause() {
        return error.isPresent() || !bugs.isEmpty() || !mechanism().isEmpty();
    }

    /** Returns the facts that are more than circumstances. */
    public Set<Fact> mechanism() {
        return facts.stream().filter(fact -> !fact.isCircumstance()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether another signature differs at most in its circumstances. */
    public boolean hasCauseOf(Signature other) {
        return anomaly == other.anomaly
                && mechanism().equals(other.mechanism())
                && error.equals(other.error)
                && bugs.equals(other.bugs);
    }

    /** Returns a text such as {@code facts: after-crash, after-election}, or the known bug, or the error. */
    public String describeFacts() {
        if (!bugs.isEmpty()) {
            return "cause of " + String.join(" or ", bugs);
        }
        if (error.isPresent()) {
            return "error: " + error.get();
        }
        return facts.isEmpty()
                ? "no facts"
                : facts.stream().map(Fact::json).collect(Collectors.joining(", ", "facts: ", ""));
    }
}
