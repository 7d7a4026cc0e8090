package io.sunder.harness.cli;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.PolledRecords;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Generates a valid history of any size. It has sends to four partitions, three consumers that read every record in
 * polls of forty, and a final read. Ten of eleven events belong to sends, which are expensive to check.
 */
public final class SampleHistory {
    private static final int PARTITIONS = 4;
    private static final int READERS = 3;
    private static final int BATCH = 10 * PARTITIONS;
    private static final int POLLER = 100;
    private static final long NANOS_PER_EVENT = 20_000;

    private SampleHistory() {}

    /** Writes a history with at least the given number of events, and not many more. */
    public static void write(Path file, long events) {
        long perBatch = 2L * BATCH + 2L * READERS + 2;
        long sends = (events / perBatch + 1) * BATCH;
        HistoryHeader header =
                new HistoryHeader("bench", 1, "none", Contract.strictest(), List.of(), Expectations.none());
        long[] clock = {0};
        try (HistoryRecorder recorder = HistoryRecorder.create(file, header, () -> clock[0] += NANOS_PER_EVENT)) {
            PolledRecords records = new PolledRecords();
            for (long i = 0; i < sends; i++) {
                int producer = (int) (i % PARTITIONS);
                String partition = "orders-" + producer;
                recorder.invokeSend(producer, partition, i);
                recorder.completeSend(EventType.OK, producer, partition, i / PARTITIONS, i, null);
                if ((i + 1) % BATCH == 0) {
                    for (int reader = 0; reader < READERS; reader++) {
                        poll(recorder, records, POLLER + reader, i);
                    }
                }
            }
            finalRead(recorder, records, sends);
        }
    }

    /** Records a poll of the batch of values that ends with {@code last}. */
    private static void poll(HistoryRecorder recorder, PolledRecords records, int process, long last) {
        records.clear();
        for (int k = 0; k < PARTITIONS; k++) {
            for (long i = last - BATCH + 1 + k; i <= last; i += PARTITIONS) {
                records.add("orders-" + i % PARTITIONS, i / PARTITIONS, i);
            }
        }
        recorder.invokePoll(process);
        recorder.okPoll(process, records);
    }

    private static void finalRead(HistoryRecorder recorder, PolledRecords records, long sends) {
        int process = POLLER + READERS;
        List<String> partitions = List.of("orders-0", "orders-1", "orders-2", "orders-3");
        long end = sends / PARTITIONS;
        recorder.invokeEndOffsets(process, partitions);
        recorder.okEndOffsets(process, Map.of("orders-0", end, "orders-1", end, "orders-2", end, "orders-3", end));
        recorder.assign(EventType.INVOKE, process, partitions, true, null);
        recorder.assign(EventType.OK, process, partitions, true, null);
        for (long last = BATCH - 1; last < sends; last += BATCH) {
            poll(recorder, records, process, last);
        }
    }
}
