package io.sunder.histories.convert;

import java.util.Arrays;

/** Builds the output of {@code kafka-dump-log --print-data-log} for one segment, with one record per batch. */
final class DumpText {
    private static final long PLAIN_PRODUCER = 900;

    private final StringBuilder text = new StringBuilder();

    private DumpText(String partitionPath, long startOffset) {
        text.append(
                "Dumping %s/%020d.log\nLog starting offset: %d\n".formatted(partitionPath, startOffset, startOffset));
    }

    /** Starts the first segment of {@code stock-0}. */
    static DumpText dump() {
        return dump("/var/kafka/stock-0", 0);
    }

    static DumpText dump(String partitionPath, long startOffset) {
        return new DumpText(partitionPath, startOffset);
    }

    /** Adds the values {@code v0}, {@code v1} and so on at their offsets. */
    DumpText plain(long... offsets) {
        Arrays.stream(offsets).forEach(offset -> record(offset, "v" + offset));
        return this;
    }

    DumpText record(long offset, String value) {
        return batch(offset, PLAIN_PRODUCER, false, value.length(), " payload: " + value);
    }

    DumpText keyed(long offset, String key, String value) {
        return batch(offset, PLAIN_PRODUCER, false, value.length(), " key: " + key + " payload: " + value);
    }

    DumpText tombstone(long offset, String key) {
        return batch(offset, PLAIN_PRODUCER, false, -1, " key: " + key);
    }

    DumpText transactional(long offset, long producerId, String value) {
        return batch(offset, producerId, false, value.length(), " payload: " + value);
    }

    DumpText transactional(long offset, long producerId, String key, String value) {
        return batch(offset, producerId, false, value.length(), " key: " + key + " payload: " + value);
    }

    DumpText commit(long offset, long producerId) {
        return batch(offset, producerId, true, 6, " endTxnMarker: COMMIT coordinatorEpoch: 2");
    }

    DumpText abort(long offset, long producerId) {
        return batch(offset, producerId, true, 6, " endTxnMarker: ABORT coordinatorEpoch: 2");
    }

    private DumpText batch(long offset, long producerId, boolean control, int valueSize, String content) {
        text.append("baseOffset: " + offset + " lastOffset: " + offset + " count: 1 baseSequence: 0 lastSequence: 0"
                + " producerId: " + producerId + " producerEpoch: 0 partitionLeaderEpoch: 1 isTransactional: "
                + (producerId != PLAIN_PRODUCER) + " isControl: " + control + " deleteHorizonMs: OptionalLong.empty"
                + " position: 0 CreateTime: 17 size: 80 magic: 2 compresscodec: none crc: "
                + Integer.toUnsignedString(content.hashCode()) + " isvalid: true\n");
        text.append("| offset: " + offset + " CreateTime: 17 keySize: 1 valueSize: " + valueSize
                + " sequence: 0 headerKeys: []" + content + "\n");
        return this;
    }

    /** Returns the output without {@code --print-data-log}. */
    String withoutRecords() {
        return text.toString().replaceAll("(?m)^\\|.*\n", "");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
