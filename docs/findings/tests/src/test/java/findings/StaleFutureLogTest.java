package findings;

import static findings.Broker.PARTITION;
import static findings.Broker.TOPIC_ID;
import static findings.Broker.publish;
import static findings.Broker.state;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clean restart during a move between log directories must keep all records. See kafka-stale-future-log.md. */
class StaleFutureLogTest {
    @TempDir Path directory;

    @Test
    void theFutureLogHasFallenBehindAgain() throws Exception {
        restartDuringAMove(true);
    }

    @Test
    @Tag("control")
    void theFutureLogIsComplete() throws Exception {
        restartDuringAMove(false);
    }

    private void restartDuringAMove(boolean laterRecord) throws Exception {
        Broker one = new Broker(1, directory);
        Broker two = new Broker(2, directory);
        publish(state(1, 0, 0, 1, 2), one, two);
        one.produce("a", "before the move");

        // The future log catches up. At that point, a broker asks the controller to assign the new directory.
        one.logs.maybeUpdatePreferredLogDir(PARTITION, one.directories.get(1).getPath());
        UnifiedLog future = one.logs.getOrCreateLog(PARTITION, false, true, Optional.of(TOPIC_ID));
        future.appendAsFollower(Broker.inMemory(one.log().read(0, 4096, FetchIsolation.LOG_END, true)), 0);
        Uuid assigned = one.directoryId(1);
        if (laterRecord) {
            one.produce("b", "before the promotion");
        }
        two.catchUp(one);
        long committed = one.log().highWatermark();

        // BrokerMetadataPublisher makes the last call when it receives its first metadata.
        one.logs.shutdown(1);
        one.start();
        one.logs.recoverAbandonedFutureLogs(1, (topic, partition, broker) -> assigned);

        assertEquals(committed, one.log().logEndOffset(), "the log end offset after a clean restart");
    }
}
