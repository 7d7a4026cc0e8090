package io.sunder.histories.verdict;

import java.util.Optional;

/**
 * What the protocol trace shows to have kept a follower behind, during some time.
 *
 * @param fromMs since the start of the history; likewise {@code toMs}
 * @param gap the records that the follower lacked at the end of that time
 * @param bytesPerFetch the mean size of the partition's records in a response, during the fetches that it limited
 * @param msPerFetch the mean duration of these fetches. If no fetch arrived, the longest time without one
 * @param error the last error that the follower received for the partition
 */
public record Bottleneck(
        Kind kind,
        int leader,
        long fromMs,
        long toMs,
        Trend trend,
        long gap,
        long copiedBytesPerSecond,
        long bytesPerFetch,
        long msPerFetch,
        Optional<String> error) {
    /** Where the follower's time went. */
    public enum Kind {
        /** The follower sent no fetch, or its link did not pass the fetch on. */
        NO_FETCH,
        /** Its fetches got errors, or it stopped fetching after one. */
        ERRORS,
        /** The leader withheld records from it, or it left the partition out of its fetches for a while. */
        THROTTLE,
        /** Each response was as large as permitted, and a larger one would not have taken longer on the link. */
        FETCH_SIZE,
        /** Its fetches and their responses spent most of the time on the link. */
        LINK,
        /** The leader had the records and the fetch, and did not respond. */
        LEADER
    }

    /** How the gap changed, at least in the second half of the time. */
    public enum Trend {
        GREW,
        STEADY,
        SHRANK
    }

    boolean overlaps(Bottleneck other) {
        return kind == other.kind && leader == other.leader && fromMs < other.toMs && other.fromMs < toMs;
    }
}
