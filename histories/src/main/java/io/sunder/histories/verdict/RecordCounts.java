package io.sunder.histories.verdict;

import io.sunder.histories.history.StrictJson.OmittedIfEmpty;

/**
 * What became of the acknowledged records. A record of a transaction is acknowledged if its commit was.
 *
 * @param lost those that the final leader does not serve, although neither retention, compaction nor a requested
 *     deletion was entitled to remove them; whether or not the settings permit the loss
 * @param forbidden those of the lost records whose loss is a violation
 * @param lostAfterRead those of the lost records that a consumer had received
 * @param undecided those of which the evidence does not show whether they were lost
 * @param onlySent those that were sent with {@code acks=0}, so that no broker has acknowledged them
 */
public record RecordCounts(
        long acknowledged,
        long lost,
        long forbidden,
        long lostAfterRead,
        long undecided,
        @OmittedIfEmpty long onlySent) {
    /** The counts of no records. */
    public static final RecordCounts NONE = new RecordCounts(0, 0, 0, 0, 0);

    /** Creates the counts of records that a broker has acknowledged. */
    public RecordCounts(long acknowledged, long lost, long forbidden, long lostAfterRead, long undecided) {
        this(acknowledged, lost, forbidden, lostAfterRead, undecided, 0);
    }

    /** Returns a text such as {@code 3 acknowledged records} for some of these records. With acks=0, they are sent. */
    public String describe(long count) {
        return Plurals.counted(count, noun());
    }

    String noun() {
        return onlySent == 0
                ? "acknowledged record"
                : onlySent == acknowledged ? "sent record" : "acknowledged or sent record";
    }

    /** Returns the counts of both sets of records. */
    public RecordCounts plus(RecordCounts other) {
        return new RecordCounts(
                acknowledged + other.acknowledged,
                lost + other.lost,
                forbidden + other.forbidden,
                lostAfterRead + other.lostAfterRead,
                undecided + other.undecided,
                onlySent + other.onlySent);
    }
}
