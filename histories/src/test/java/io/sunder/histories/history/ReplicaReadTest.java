package io.sunder.histories.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.ReplicaLogs;
import io.sunder.histories.history.read.ValueIds;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.HistoryRecorderTest;
import io.sunder.histories.history.write.ReplicaLogRead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaReadTest {
    @TempDir
    Path folder;

    /** Formats the replica reads that it receives as text. */
    private static final class ReplicaReadFormatter implements HistoryVisitor {
        private final PartitionIds keys = new PartitionIds();
        private final List<String> completed = new ArrayList<>();

        @Override
        public void completed(Event event, OpenOperation operation) {
            ReplicaLogs logs = event.replicaLogs();
            StringBuilder text = new StringBuilder(event.type().json() + " " + logs.replica());
            for (int log = 0; log < logs.logs(); log++) {
                text.append(' ')
                        .append(keys.name(logs.partition(log)))
                        .append(' ')
                        .append(logs.start(log));
                text.append(' ').append(logs.highWatermark(log)).append(' ').append(logs.end(log));
                for (int i = logs.recordStart(log); i < logs.recordEnd(log); i++) {
                    text.append(' ').append(event.recordOffset(i)).append('=').append(event.recordValue(i));
                }
                for (int i = logs.epochFirst(log); i < logs.epochEnd(log); i++) {
                    text.append(' ').append(logs.epoch(i)).append('@').append(logs.epochStart(i));
                }
                logs.transactions(log)
                        .forEach(entry -> text.append(" " + entry.offset() + ":" + entry.producerId() + ":"
                                + entry.type().json()));
            }
            completed.add(text.toString());
        }
    }

    private List<String> read(Path file) {
        ReplicaReadFormatter text = new ReplicaReadFormatter();
        HistoryReader.read(file, text.keys, new ValueIds(), text);
        return text.completed;
    }

    @Test
    void recordedReplicaReadIsReadBack() throws IOException {
        Path file = folder.resolve("history.jsonl");
        ReplicaLogRead logs = new ReplicaLogRead(2).log("orders-0", 5, 1010, (1L << 40) + 1);
        logs.record(1009, 317).record(1L << 40, 318).epoch(4, 5).epoch(5, 1009);
        logs.transaction(new TransactionEntry(1009, 7, TransactionEntry.Type.RECORD));
        logs.transaction(new TransactionEntry(1010, 7, TransactionEntry.Type.ABORT));
        logs.log("orders-1", 0, 0, 0);
        try (HistoryRecorder recorder = HistoryRecorder.create(file, HistoryRecorderTest.header(), () -> 7)) {
            recorder.invokeReplicaRead(5, 2, List.of("orders-0", "orders-1"));
            recorder.okReplicaRead(5, logs);
            recorder.invokeReplicaRead(5, 3, List.of("orders-0"));
            recorder.completeReplicaRead(EventType.FAIL, 5, 3, List.of("orders-0"), "node is down");
        }
        assertEquals(
                List.of(
                        "ok 2 orders-0 5 1010 1099511627777 1009=317 1099511627776=318 4@5 5@1009 1009:7:record 1010:7:abort orders-1 0 0 0",
                        "fail 3"),
                read(file));
        String line = Files.readAllLines(file).get(1);
        assertTrue(line.endsWith("\"value\":{\"replica\":2,\"keys\":[\"orders-0\",\"orders-1\"]}}"), line);
    }

    @Test
    void builderValidatesLikeTheReader() {
        ReplicaLogRead read = new ReplicaLogRead(1);
        assertThrows(IllegalStateException.class, () -> read.record(0, 1));
        read.log("a", 0, 2, 2).record(1, 10);
        assertThrows(IllegalArgumentException.class, () -> read.record(1, 11));
        assertThrows(IllegalArgumentException.class, () -> new ReplicaLogRead(-1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "{'replica':-1,'a':{'start':0,'hw':1}}; replica must not be negative",
                "{'replica':4294967296,'a':{'start':0,'hw':1}}; replica must fit in 32 bits",
                "{'replica':1,'a':{'hw':1}}; a log must have start and hw",
                "{'replica':1,'a':{'start':0,'hw':2,'records':[[1,10],[1,11]]}}; log must increase",
                "{'replica':1,'a':{'start':0,'hw':2,'records':7}}; expected a list of records",
                "{'replica':1,'a':{'start':0,'hw':2,'epochs':[[1,2,3]]}}; too many elements",
                "{'replica':1,'a':{'start':0,'hw':2,'epochs':[4]}}; expected an epoch",
                "{'replica':1,'a':{'start':0,'hw':2,'transactions':[[1,7,'end']]}}; must be record, commit or abort",
                "{'replica':1,'a':{'start':0,'hw':2,'transactions':[[1,7,'record'],[1,7,'abort']]}}; must increase",
                "{'replica':1,'a':7}; expected a log",
                "[7]; expected a map with replica"
            },
            quoteCharacter = '`')
    void malformedValueIsReported(String value, String reason) throws IOException {
        Path file = folder.resolve("bad.jsonl");
        String row = "{'index':%d,'process':5,'type':'%s','f':'replica-read','value':%s}\n";
        String text = row.formatted(0, "invoke", "null") + row.formatted(1, "ok", value);
        Files.writeString(file, text.replace('\'', '"'));
        HistoryException thrown = assertThrows(HistoryException.class, () -> read(file));
        assertTrue(thrown.getMessage().contains(reason), thrown.getMessage());
    }
}
