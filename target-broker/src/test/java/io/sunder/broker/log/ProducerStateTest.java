package io.sunder.broker.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.ReplicaLog.Appended;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProducerStateTest {

    @TempDir(factory = MemoryBacked.class)
    Path path;

    private static Appended send(Broker broker, int epoch, int sequence, String... values) {
        return broker.lead(Batches.idempotent(9, epoch, sequence, values), 0);
    }

    @Test
    void aRetryOfOneOfTheLast25BatchesIsNotStoredAgain() {
        try (Broker broker = new Broker(path, Map.of())) {
            for (int i = 0; i < 26; i++) {
                assertEquals(2L * i, send(broker, 0, 2 * i, "a", "b").baseOffset());
            }
            Appended retry = send(broker, 0, 2, "a", "b");
            assertEquals(new Appended(2, 3, -1, true), retry);
            assertEquals(52, broker.log.endOffset());
            assertThrows(OutOfOrderSequenceException.class, () -> send(broker, 0, 0, "a", "b"), "too long ago");
            assertThrows(OutOfOrderSequenceException.class, () -> send(broker, 0, 53, "c"), "a gap");
            assertThrows(OutOfOrderSequenceException.class, () -> send(broker, 0, 2, "a"), "another size");
            assertFalse(send(broker, 0, 52, "c").duplicate());
        }
    }

    @Test
    void aNewEpochBeginsAtZeroAndFencesTheOldOne() {
        try (Broker broker = new Broker(path, Map.of())) {
            assertThrows(
                    OutOfOrderSequenceException.class,
                    () -> send(broker, 1, 40, "a"),
                    "the first batch has not arrived yet");
            assertEquals(0, send(broker, 1, 0, "a").baseOffset());
            assertThrows(OutOfOrderSequenceException.class, () -> send(broker, 2, 41, "b"));
            assertEquals(1, send(broker, 2, 0, "b").baseOffset());
            assertThrows(InvalidProducerEpochException.class, () -> send(broker, 1, 41, "c"));
        }
    }

    @Test
    void sequencesWrapAround() {
        try (Broker broker = new Broker(path, Map.of())) {
            broker.log.truncateFullyAndStartAt(5); // so that any first sequence is accepted

            send(broker, 0, Integer.MAX_VALUE - 1, "a", "b", "c");
            assertFalse(send(broker, 0, 1, "d").duplicate());
            broker.restart();
            assertTrue(send(broker, 0, 1, "d").duplicate());
        }
    }

    @Test
    void stateSurvivesCleanShutdownCrashAndRoll() throws Exception {
        try (Broker broker = new Broker(path, Map.of("segment.bytes", "400"))) {
            for (int i = 0; i < 20; i++) {
                send(broker, 0, i, "value " + i);
            }
            assertTrue(broker.files(".snapshot").size() > 2);
            broker.restart();
            assertTrue(send(broker, 0, 19, "value 19").duplicate());
            assertEquals(15, send(broker, 0, 15, "value 15").baseOffset(), "five may be in flight: KAFKA-12207");
            broker.restartAfterCrash();
            assertTrue(send(broker, 0, 19, "value 19").duplicate());
            for (Path snapshot : broker.files(".snapshot")) {
                Files.write(snapshot, new byte[] {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11});
            }
            broker.restartAfterCrash();
            assertTrue(send(broker, 0, 16, "value 16").duplicate(), "rebuilt from the log alone");
            assertEquals(20, broker.log.endOffset());
        }
    }

    @Test
    void truncationRollsBackSequences() {
        try (Broker broker = new Broker(path, Map.of("segment.bytes", "400"))) {
            for (int i = 0; i < 20; i++) {
                send(broker, 0, i, "value " + i);
            }
            broker.log.truncateTo(7);
            assertEquals(7, send(broker, 0, 7, "another").baseOffset());
            broker.log.truncateFullyAndStartAt(50);
            assertEquals(0, broker.log.producers().size());
        }
    }

    @Test
    void inactiveProducersExpire() {
        try (Broker broker = new Broker(path, Map.of("producer.id.expiration.ms", "1000"))) {
            send(broker, 0, 0, "a");
            broker.nowMs = 1_999;
            broker.directory.housekeep();
            assertEquals(1, broker.log.producers().size());
            broker.nowMs = 2_000;
            broker.directory.housekeep();
            assertEquals(0, broker.log.producers().size());
            assertEquals(1, send(broker, 0, 1, "b").baseOffset(), "the producer continues its sequence");
        }
    }

    @Test
    void deletingRecordsKeepsProducerStateExceptWithTheDefect() {
        for (Defect[] defects : new Defect[][] {{}, {Defect.KAFKA_7190}}) {
            try (Broker broker = new Broker(path.resolve("d" + defects.length), Map.of(), defects)) {
                send(broker, 0, 0, "a");
                broker.log.advanceStartOffset(1, 1);
                assertEquals(defects.length == 0, send(broker, 0, 0, "a").duplicate());
            }
        }
    }

    @Test
    void aRetryAfterARestartIsStoredTwiceOnlyWithTheDefect() {
        for (Defect[] defects : new Defect[][] {{}, {Defect.KAFKA_9892}}) {
            try (Broker broker = new Broker(path.resolve("d" + defects.length), Map.of(), defects)) {
                send(broker, 0, 0, "a");
                broker.restartAfterCrash();
                assertEquals(defects.length == 0, send(broker, 0, 0, "a").duplicate());
            }
        }
    }

    @Test
    void withoutAWindowARetryIsOutOfOrder() {
        try (Broker broker = new Broker(path, Map.of(), Defect.RP_3039)) {
            send(broker, 0, 0, "a");
            assertThrows(OutOfOrderSequenceException.class, () -> send(broker, 0, 0, "a"));
            assertEquals(1, send(broker, 1, 0, "a").baseOffset(), "and the client's next epoch writes it again");
        }
    }

    @Test
    void aFollowerBuildsProducerStateFromFetchedBatches() throws Exception {
        try (Broker leader = new Broker(path.resolve("leader"), Map.of());
                Broker follower = new Broker(path.resolve("follower"), Map.of())) {
            send(leader, 0, 0, "a");
            send(leader, 0, 1, "b");
            follower.follow(leader.log.read(0, 10_000, 2, true).inMemory());
            assertEquals(List.of("0=a", "1=b"), follower.contents());
            assertTrue(send(follower, 0, 0, "a").duplicate());
            assertEquals(leader.log.producers(), follower.log.producers());
        }
    }
}
