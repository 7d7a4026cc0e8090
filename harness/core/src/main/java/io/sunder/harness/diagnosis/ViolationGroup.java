package io.sunder.harness.diagnosis;

import io.sunder.harness.diagnosis.bug.Signature;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The violations of one run that have the same signature.
 *
 * @param count the number of violations, at least 1
 * @param partitions their partitions or nodes, sorted by name
 * @param ticket the ticket of the baseline entry that matches; empty if the violations are new
 */
public record ViolationGroup(Signature signature, long count, List<String> partitions, Optional<String> ticket) {
    private static final int MAX_LISTED_PARTITIONS = 3;

    public ViolationGroup {
        partitions = partitions.stream().distinct().sorted().toList();
    }

    /** Returns whether a baseline entry matches. */
    public boolean isKnown() {
        return ticket.isPresent();
    }

    /** Returns a copy with another ticket, or without one. */
    public ViolationGroup withTicket(Optional<String> newTicket) {
        return new ViolationGroup(signature, count, partitions, newTicket);
    }

    ViolationGroup plus(ViolationGroup other) {
        List<String> both =
                Stream.concat(partitions.stream(), other.partitions.stream()).toList();
        return new ViolationGroup(signature, count + other.count, both, ticket);
    }

    /** Returns a text such as {@code 3 duplicate in orders-0}. */
    public String describe() {
        int omitted = partitions.size() - MAX_LISTED_PARTITIONS;
        return count + " " + signature.anomaly().json() + " in "
                + partitions.stream().limit(MAX_LISTED_PARTITIONS).collect(Collectors.joining(", "))
                + (omitted > 0 ? " and " + omitted + " more" : "");
    }
}
