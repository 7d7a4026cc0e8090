package findings;

import static findings.Broker.publish;
import static findings.Broker.state;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failed write during log recovery must not delete intact records. See kafka-recovery-deletes-log.md. */
class RecoveryDeletesLogTest {
    @TempDir Path directory;

    @Test
    void theProducerSnapshotCannotBeWritten() throws Exception {
        recover(true);
    }

    @Test
    @Tag("control")
    void theProducerSnapshotCanBeWritten() throws Exception {
        recover(false);
    }

    private void recover(boolean writeFails) throws Exception {
        Broker broker = new Broker(1, directory);
        publish(state(1, 0, 0, 1, 2), broker);
        broker.produce("a", "intact");
        broker.produce("b", "intact");
        Path segment = broker.log().activeSegment().log().file().toPath();
        Path snapshot = LogFileUtils.producerSnapshotFile(broker.log().dir(), 2).toPath();
        long size = Files.size(segment);

        // A crash leaves neither of these files.
        broker.logs.shutdown(1);
        Files.delete(broker.directories.get(0).toPath().resolve(".kafka_cleanshutdown"));
        Files.delete(snapshot);
        if (writeFails) {
            // The write then throws an IOException, as it does on a full disk.
            Files.createDirectory(snapshot);
        }
        broker.start();

        assertEquals(size, Files.size(segment), "the segment's size in bytes after recovery");
    }
}
