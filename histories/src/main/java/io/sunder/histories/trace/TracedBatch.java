package io.sunder.histories.trace;

import io.sunder.histories.history.StrictJson;

/**
 * The header of a record batch.
 *
 * @param baseOffset the first offset; a producer sends 0
 * @param lastOffset the last offset, inclusive
 * @param leaderEpoch the epoch of the leader that appended the batch; a producer sends -1
 * @param checksum the CRC of the batch. It covers neither the base offset nor the leader epoch, so it is the same in
 *     Produce and Fetch unless the broker rewrites the batch (compression, log append time, compaction)
 * @param records the number of records, which compaction can reduce
 */
@StrictJson.Row
public record TracedBatch(
        long baseOffset,
        long lastOffset,
        int leaderEpoch,
        long checksum,
        int records,
        long producerId,
        int producerEpoch,
        int baseSequence,
        Kind kind) {
    /** What a batch contains. */
    public enum Kind {
        DATA,
        TRANSACTIONAL,
        COMMIT,
        ABORT,
        /** Control records other than transaction markers. */
        CONTROL
    }
}
