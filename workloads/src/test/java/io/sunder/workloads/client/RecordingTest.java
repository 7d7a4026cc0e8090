package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.write.HistoryRecorder.ProducerInfo;
import io.sunder.workloads.client.Recording.Totals;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingTest {
    @TempDir
    private Path folder;

    @Test
    void countsEachOutcomeAndWhatIsStillInFlight() {
        try (RecordedRun run = new RecordedRun(folder)) {
            Recording recording = new Recording(run.recorder(), ScriptedConsumer.records(2));
            ProducerInfo producer = new ProducerInfo(0, Optional.empty(), Optional.empty());
            for (int process = 0; process < 10; process++) {
                recording.invokeSend(process, 0, process, producer, null, 0);
            }
            recording.okSend(0, 0, 7, 0);
            recording.okSend(1, 0, 9, 1);
            recording.okSend(2, 0, 8, 2);
            recording.failedSend(EventType.FAIL, 3, 0, 3, "refused");
            recording.failedSend(EventType.FAIL, 4, 0, 4, "refused");
            recording.failedSend(EventType.INFO, 5, 0, 5, "no answer");

            assertEquals(new Totals(3, 2, 1, 4), recording.stats().send());
            assertEquals(Map.of("orders-0", 9L), recording.lastAcknowledged());
        }
    }
}
