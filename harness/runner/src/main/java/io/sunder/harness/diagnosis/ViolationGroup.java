package io.sunder.harness.diagnosis;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The violations of one run that have the same signature.
 *
 * @param counts their numbers by partition or node, sorted by name
 * @param ticket the ticket of the baseline entry that matches; empty if the violations are new
 */
public record ViolationGroup(Signature signature, Map<String, Long> counts, Optional<String> ticket) {

    private static final int MAX_LISTED_PARTITIONS = 3;

    public ViolationGroup {
        counts = Collections.unmodifiableMap(new TreeMap<>(counts));
    }

    /** Creates a group of new violations. */
    public ViolationGroup(Signature signature, Map<String, Long> counts) {
        this(signature, counts, Optional.empty());
    }

    /** Returns the number of violations. */
    public long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the affected partitions or nodes, sorted by name. */
    public List<String> partitions() {
        return List.copyOf(counts.keySet());
    }

    /** Returns whether a baseline entry matches. */
    public boolean isKnown() {
        return ticket.isPresent();
    }

    /** Returns a copy with another ticket, or without one. */
    public ViolationGroup withTicket(Optional<String> newTicket) {
        return new ViolationGroup(signature, counts, newTicket);
    }

    /** Returns a copy with other violations of the same signature. */
    public ViolationGroup withCounts(Map<String, Long> newCounts) {
        return new ViolationGroup(signature, newCounts, ticket);
    }

    /** Returns a text such as {@code 3 duplicate in orders-0}. */
    public String describe() {
        int omitted = counts.size() - MAX_LISTED_PARTITIONS;
        return count() + " " + signature.anomaly().json() + " in "
                + counts.keySet().stream().limit(MAX_LISTED_PARTITIONS).collect(Collectors.joining(", "))
                + (omitted > 0 ? " and " + omitted + " more" : "");
    }
}
