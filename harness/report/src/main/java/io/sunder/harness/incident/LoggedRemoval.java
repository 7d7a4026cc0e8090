package io.sunder.harness.incident;

import io.sunder.histories.history.event.LoggedChange.RoleChange;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Offsets that a broker's log has lost, according to server logs.
 *
 * @param firstOffset the log end offset afterwards
 * @param endOffset the log end offset before, if the logs show it
 * @param highWatermark the highest high watermark that was logged before; the real one may have been higher
 * @param election the last election before, if the logs of the new leader are present
 */
public record LoggedRemoval(
        String partition,
        int broker,
        Instant time,
        long firstOffset,
        OptionalLong endOffset,
        OptionalLong highWatermark,
        Way way,
        Optional<RoleChange> election) {

    /** How a log came to lack the offsets. */
    public enum Way {
        /** A follower removed what its leader does not have. */
        TRUNCATION,
        /** A starting broker removed a damaged batch, and all that followed. */
        RECOVERY,
        /** The broker became leader without them. */
        ELECTION
    }

    /** Returns the number of offsets that are known to have been committed, so that consumers could read them. */
    public long committed() {
        return Math.max(0, highWatermark.orElse(0) - firstOffset);
    }

    /** Returns a text such as {@code broker 1 removed offsets 104-239 of pay-0; 129 were below its high watermark}. */
    public String describe() {
        String offsets = endOffset.isEmpty()
                ? "the offsets from " + firstOffset + " on"
                : range(firstOffset, endOffset.getAsLong() - 1);
        if (way == Way.ELECTION) {
            return "broker " + broker + " became leader of " + partition + " without "
                    + range(firstOffset, highWatermark.orElseThrow() - 1) + ", which had been below the high watermark";
        }
        return "broker " + broker + " removed " + offsets + " of " + partition + "; " + describeHighWatermark();
    }

    private String describeHighWatermark() {
        return committed() == 0
                ? "none is known to have been below its high watermark"
                : String.format(
                        Locale.ROOT, "%,d %s below its high watermark", committed(), committed() == 1 ? "was" : "were");
    }

    /** Says when it happened, and after which election. */
    public String describeCircumstances() {
        if (way == Way.RECOVERY) {
            return "at " + time + ", when it started with a damaged segment";
        }
        return "at " + time
                + election.map(leader -> (way == Way.TRUNCATION
                                        ? ", after broker " + leader.broker() + " had become leader"
                                        : ",")
                                + " in epoch " + leader.epoch() + ", with log end offset " + leader.logEnd())
                        .orElse("; the logs lack the election, which is in the new leader's state-change.log");
    }

    private static String range(long first, long last) {
        return first == last ? "offset " + first : "offsets " + first + "-" + last;
    }
}
