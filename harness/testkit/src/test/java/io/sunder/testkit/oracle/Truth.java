package io.sunder.testkit.oracle;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Why a record went missing or a consumer moved, with a description of the facts. */
public record Truth(Mechanism mechanism, String explanation) {
    /** The legal ways to remove a record, and {@link #FORBIDDEN} for all others. */
    public enum Mechanism {
        /** The record was neither committed nor promised to a client, as with {@code acks=1}. */
        UNCOMMITTED,
        UNCLEAN_ELECTION,
        POWER_FAILURE,
        WIPED_DISK,
        RETENTION,
        COMPACTION,
        DELETION,
        FORBIDDEN;

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    static Truth forbidden(String explanation) {
        return new Truth(Mechanism.FORBIDDEN, explanation);
    }

    public boolean isForbidden() {
        return mechanism == Mechanism.FORBIDDEN;
    }

    /** Returns the first forbidden one, or else the first. */
    static Optional<Truth> strictest(Stream<Truth> all) {
        return all.min(Comparator.comparing(truth -> !truth.isForbidden()));
    }

    /** Returns the first permitted one, or else the first. */
    static Optional<Truth> mostLenient(Stream<Truth> all) {
        return all.min(Comparator.comparing(Truth::isForbidden));
    }
}
