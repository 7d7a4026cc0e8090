package io.sunder.histories.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.HistoryRecorderTest;
import io.sunder.histories.history.write.PolledRecords;
import io.sunder.histories.history.write.ReplicaLogRead;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderEpochsTest {
    private static final class Evidence implements HistoryVisitor {
        private final PartitionIds partitions = new PartitionIds();
        private final List<String> seen = new ArrayList<>();

        @Override
        public void completed(Event event, OpenOperation operation) {
            for (int i = 0; i < event.leaderEpochs(); i++) {
                seen.add(partitions.name(event.leaderEpochPartition(i)) + " " + event.leaderEpoch(i) + "@"
                        + event.leaderEpochOffset(i));
            }
            for (int log = 0; log < event.replicaLogs().logs(); log++) {
                seen.add("end " + event.replicaLogs().hasEnd(log));
            }
        }
    }

    @Test
    void changesOfEpochAndKnownLogEndsAreReadBackAndSurvivePacking(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path file = folder.resolve("history.jsonl");
        try (HistoryRecorder recorder = HistoryRecorder.create(file, HistoryRecorderTest.header(), () -> 7)) {
            PolledRecords records = new PolledRecords();
            poll(recorder, records, 0, 4);
            poll(recorder, records, 1, 4);
            poll(recorder, records, 2, 5);
            records.resetLeaderEpochs();
            poll(recorder, records, 3, 5);
            recorder.invokeEndOffsets(2, List.of("b"));
            recorder.okEndOffsets(2, Map.of("b", 9L), Map.of("b", 6));
            recorder.invokeReplicaRead(3, 1, List.of("a", "b"));
            recorder.okReplicaRead(
                    3, new ReplicaLogRead(1).logFrom("a", 0, 0, 4).log("b", 0, 9, 9));
        }
        List<String> expected = List.of("a 4@0", "a 5@2", "a 5@3", "b 6@9", "end false", "end true");

        Evidence read = new Evidence();
        HistoryReader.read(file, read.partitions, new ValueIds(), read);
        assertEquals(expected, read.seen);

        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        var piece = HistoryPacker.pack(HistorySource.of(file), "piece", bytes);
        Evidence replayed = new Evidence();
        new PackedHistory(replayed.partitions, new ValueIds(), partition -> true, Set.of())
                .replay(List.of(piece), name -> new ByteArrayInputStream(bytes.toByteArray()), replayed);
        assertEquals(expected, replayed.seen);
    }

    private static void poll(HistoryRecorder recorder, PolledRecords records, long offset, int epoch) {
        records.clear();
        records.add("a", offset, 100 + offset, epoch);
        recorder.invokePoll(1);
        recorder.okPoll(1, records);
    }
}
