package io.sunder.histories.verdict;

/**
 * What became of the acknowledged records. A record of a transaction is acknowledged if its commit was.
 *
 * @param lost those that the final leader does not serve, although neither retention, compaction nor a requested
 *     deletion was entitled to remove them; whether or not the settings permit the loss
 * @param forbidden those of the lost records whose loss is a violation
 * @param lostAfterRead those of the lost records that a consumer had received
 * @param undecided those of which the evidence does not show whether they were lost
 */
public record RecordCounts(long acknowledged, long lost, long forbidden, long lostAfterRead, long undecided) {
    /** The counts of no records. */
    public static final RecordCounts NONE = new RecordCounts(0, 0, 0, 0, 0);

    /** Returns the counts of both sets of records. */
    public RecordCounts plus(RecordCounts other) {
        return new RecordCounts(
                acknowledged + other.acknowledged,
                lost + other.lost,
                forbidden + other.forbidden,
                lostAfterRead + other.lostAfterRead,
                undecided + other.undecided);
    }
}
