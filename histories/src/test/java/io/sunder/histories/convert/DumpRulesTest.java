package io.sunder.histories.convert;

import static io.sunder.histories.convert.DumpText.dump;
import static io.sunder.histories.convert.ImportRun.console;
import static io.sunder.histories.convert.ImportRun.kcat;
import static io.sunder.histories.convert.ImportRun.producer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dumps are checked against the rules of a Kafka log, alone and against each other. */
class DumpRulesTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String OUT_OF_ORDER = "invalid, violation 1 nonmonotonic-send";
    private static final String DUPLICATE = "invalid, violation 1 duplicate";
    private static final String ENDS_EARLY = "unknown, undecided 1 incomplete-isr-member";

    private static final String CRASH = """
            Exception in thread "main" java.util.NoSuchElementException
            \tat org.apache.kafka.tools.DumpLogSegments.main(DumpLogSegments.java:120)
            """;

    @TempDir
    Path folder;

    private ImportRun run(Object... files) throws IOException {
        return new ImportRun(folder, files).waived(); // most rules need only one dump
    }

    private String check(Object... files) throws IOException {
        return describe(run(files));
    }

    private String compacted(Object... files) throws IOException {
        return describe(run(files).contract("cleanup-policy", "compact"));
    }

    private static String describe(ImportRun run) throws IOException {
        Verdict verdict = run.verdict();
        // These tests are about what a file breaks. It may be too short to make any guarantee hold.
        boolean sound =
                verdict.unknown().stream().anyMatch(reason -> reason.kind() == UnknownReason.Kind.NOTHING_COMPARED);
        return (sound ? "valid" : verdict.outcome().json())
                + verdict.findings().stream()
                        .map(found -> ", " + found.anomalyClass().json() + " " + found.count() + " "
                                + found.kind().json())
                        .collect(Collectors.joining());
    }

    private static DumpText twoBatches() {
        return dump().idempotent(0, 0).idempotent(1, 1);
    }

    private static DumpText openTransaction() {
        return dump().transactional(0, 4, "t");
    }

    @Test
    void offsetsMustRise() throws IOException {
        String expected = "invalid, violation 1 inconsistent-offsets";
        assertEquals(expected, check(dump().plain(0, 1).record(1, "other").plain(2)));
        assertEquals(expected, check(dump().plain(0, 1, 0).withoutRecords()));
        assertEquals(expected, check(dump("/d/stock-0", 5).plain(4, 5)));
        assertEquals(expected, compacted(dump().plain(0, 5, 3)));
    }

    @Test
    void onlyCompactionLeavesGaps() throws IOException {
        assertEquals("unknown, undecided 1 committed-truncation", check(dump().plain(0, 3), dump().plain(0, 3)));
        assertEquals("valid", compacted(dump().plain(0, 3)));
        assertEquals("valid", check(dump("/d/stock-0", 3).plain(3, 4)), "retention");
    }

    @Test
    void leaderEpochsMustRiseAndBeTheSameOnAllReplicas() throws IOException {
        assertEquals("valid", check(dump().plain(0).leaderEpoch(7).plain(1)));
        assertEquals(
                "invalid, violation 1 epoch-regression",
                check(dump().plain(0).leaderEpoch(0).plain(1)));
        assertEquals(
                "invalid, violation 1 replica-divergence",
                check(
                        dump().plain(0).leaderEpoch(2).plain(1),
                        dump().plain(0).leaderEpoch(3).plain(1)));
    }

    @Test
    void aBatchMustNotBeWrittenTwice() throws IOException {
        DumpText twice = twoBatches().idempotent(2, 0).idempotent(3, 2);
        assertEquals(DUPLICATE, check(twice));
        assertEquals(DUPLICATE, check(twice, twice));
        assertEquals(DUPLICATE, check(twice.withoutRecords()));
        assertEquals(
                DUPLICATE, check(twoBatches(), dump("/var/kafka/stock-0", 2).idempotent(2, 1)));
        assertEquals("valid", check(twoBatches().producerEpoch(1).idempotent(2, 0)));
        assertEquals("valid", check(dump().record(0, "x").record(1, "x")), "no sequence numbers");
    }

    @Test
    void aDuplicateThatTheProducersLogShowsTooIsCountedOnce() throws IOException {
        assertEquals(
                DUPLICATE,
                check(producer(1, 1), dump().sequence(0).plain(0).sequence(0).record(1, "v0")));
    }

    @Test
    void sequenceNumbersMustBeConsecutive() throws IOException {
        assertEquals(OUT_OF_ORDER, check(twoBatches().idempotent(2, 3).idempotent(3, 4)));
        assertEquals(OUT_OF_ORDER, check(twoBatches().sequence(0).plain(2)));
        assertEquals(OUT_OF_ORDER, check(twoBatches().producerEpoch(1).idempotent(2, 2)));
        assertEquals(
                "valid",
                check(dump("/d/stock-0", 1L << 31)
                        .idempotent(1L << 31, Integer.MAX_VALUE)
                        .idempotent((1L << 31) + 1, 0)));
        assertEquals("valid", check(dump("/d/stock-0", 9).idempotent(9, 7).idempotent(10, 8)));
    }

    @Test
    void theFirstSequenceNumbersMustFitIntoTheOffsetsThatAreMissing() throws IOException {
        String undecided = "unknown, undecided 1 nonmonotonic-send";
        assertEquals(undecided, check(dump().idempotent(0, 1).idempotent(1, 2)));
        assertEquals(undecided, check(dump("/d/stock-0", 9).idempotent(9, 10)));
        assertEquals("valid", check(dump("/d/stock-0", 9).idempotent(9, 9)));
        assertEquals("valid", compacted(dump().idempotent(2, 1)));
    }

    @Test
    void pastedLinesNeedNoHeader() throws IOException {
        DumpText start = dump("/d/stock-0", 9).idempotent(9, 7);
        assertEquals("valid", check(withoutHeader(start) + "...\n"));
        assertEquals(OUT_OF_ORDER, check("This is what we saw:\n" + withoutHeader(start.idempotent(10, 9))));
    }

    @Test
    void aBatchOutsideOfASegmentIsRefused() {
        String lines = withoutHeader(twoBatches());
        for (String dump :
                List.of(lines.substring(4), dump() + "Dumping /d/stock-0/" + "0".repeat(20) + ".index\n" + lines)) {
            String message =
                    assertThrows(HistoryException.class, () -> check(dump)).getMessage();
            assertTrue(message.contains("belongs to no segment"), message);
        }
    }

    @Test
    void spacesBeyondTheSizeOfAValueAreNoPartOfIt() throws IOException {
        String clean = dump().record(0, "a").record(1, "b ").toString();
        String padded = clean.replaceAll("(?m)(payload: .*)$", "$1   ");
        assertEquals("valid", new ImportRun(folder, clean, padded).result());
        String other = dump().record(0, "a ").record(1, "b ").toString();
        assertEquals("invalid, 1 replica-divergence", new ImportRun(folder, other, padded).result());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Found 5 invalid bytes at the end of 0.log\n",
                "offset: 2\n",
                "baseOffset: 2 lastOffset: 2 count: 1 isControl: false deleteHorizonMs: OptionalLong.empty\n",
                "offset: 2Exception in thread \"main\" java.lang.IllegalArgumentException: Invalid magic\n",
                "Exception in thread \"main\" org.apache.kafka.common.KafkaException: x\n\tat a.B.c(B.java:1)\n",
                "org.apache.kafka.common.errors.CorruptRecordException: Found record size 0\n\tat a.B.c(B.java:1)\n"
            })
    void aDumpThatStopsWithAFailureIsNotValid(String failure) throws IOException {
        String binary = dump().record(0, "\uFFFD").toString();
        assertEquals("unknown", check(twoBatches() + failure));
        assertEquals("unknown", check(binary + failure, binary));
        assertEquals("valid", check(binary + failure + withoutHeader(dump().plain(1))), "a part of the payload");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders-0/00000000000000000000.index", "orders-0.0a1b-delete/00000000000000000000.log"})
    void aCrashInASkippedFileHidesTheLaterSegments(String file) throws IOException {
        String dump = twoBatches() + "Dumping /data/" + file + "\n";
        assertEquals("valid", check(dump));
        assertEquals("unknown", check(dump + CRASH));
    }

    @Test
    void aCrashCountsWhereverStandardErrorAppears() throws IOException {
        String binary = dump().record(0, "\uFFFD").toString();
        assertEquals("unknown", check(binary + CRASH + withoutHeader(dump().plain(1))));
        assertEquals("unknown", check(CRASH + binary));
        String corrupt = "Exception in thread \"main\" org.apache.kafka.common.errors.CorruptRecordException: size 0\n";
        assertEquals("unknown", check(binary + corrupt + withoutHeader(dump().plain(1))));
    }

    @Test
    void aDamagedHeaderIsNotValid() throws IOException {
        String zeroed = """
                offset: 2 position: 4080 NoTimestampType: -1 size: 170 magic: 0 compresscodec: none crc: 1 isvalid: false
                | offset: 2 NoTimestampType: -1 keySize: 0 valueSize: 0 isValid: false crc: 1 key:  payload:
                """;
        assertEquals("unknown", check(twoBatches() + zeroed));
        assertEquals("unknown", check(dump().record(0, "\uFFFD") + zeroed + withoutHeader(dump().plain(1))));
        assertEquals("unknown", check(twoBatches().toString().replace("magic: 2", "magic: 3"), twoBatches()));
        assertEquals("unknown", check(twoBatches().toString().replaceAll("LeaderEpoch: \\d+", "LeaderEpoch: -2")));
    }

    private static String withoutHeader(DumpText dump) {
        return dump.toString().substring(dump.toString().indexOf("baseOffset"));
    }

    @Test
    void compactionExplainsOnlyAsManySequenceNumbersAsItHasRemovedOffsets() throws IOException {
        assertEquals("valid", compacted(twoBatches().idempotent(4, 4)));
        assertEquals("valid", compacted(twoBatches().producerEpoch(1).idempotent(4, 2)));
        assertEquals(OUT_OF_ORDER, compacted(twoBatches().idempotent(4, 5)));
    }

    @Test
    void aFencedProducerMustNotWrite() throws IOException {
        assertEquals(
                OUT_OF_ORDER,
                check(openTransaction()
                        .producerEpoch(1)
                        .abort(1, 4)
                        .producerEpoch(0)
                        .transactional(2, 4, "late")));
    }

    @Test
    void aMarkerRenewsTheFenceOfAnOldProducer() throws IOException {
        DumpText fenced = openTransaction().after(DAY).producerEpoch(1).abort(1, 4);
        assertEquals(OUT_OF_ORDER, check(fenced.producerEpoch(0).transactional(2, 4, "late")));
    }

    @Test
    void equalRecordsOfDifferentWritesDiverge() throws IOException {
        assertEquals(
                "invalid, violation 1 replica-divergence",
                check(twoBatches(), dump().producerEpoch(1).idempotent(0, 0).idempotent(1, 1)));
        assertEquals(
                "invalid, violation 1 replica-divergence",
                check(dump().keyed(0, "a", "paid"), dump().keyed(0, "b", "paid")));
    }

    @Test
    void aProducerMayExpireBeforeItsNextBatch() throws IOException {
        assertEquals("valid", check(twoBatches().after(DAY).sequence(0).plain(2)));
        assertEquals(
                "unknown, undecided 1 nonmonotonic-send",
                check(twoBatches().after(DAY).idempotent(2, 7)));
        assertEquals(
                "valid, allowed 1 duplicate",
                check(twoBatches()
                        .after(DAY)
                        .transactional(2, 4, "t")
                        .after(DAY.negated())
                        .idempotent(3, 1)));
        assertEquals(OUT_OF_ORDER, check(twoBatches().after(HOUR).idempotent(2, 7)));
        assertEquals(DUPLICATE, check(twoBatches().idempotent(2, 1).after(DAY).idempotent(3, 2)));
    }

    @Test
    void aProducerDoesNotExpireWithinATransaction() throws IOException {
        assertEquals(
                OUT_OF_ORDER,
                check(dump().sequence(0)
                        .transactional(0, 4, "t")
                        .after(DAY)
                        .sequence(5)
                        .transactional(1, 4, "u")
                        .commit(2, 4)));
    }

    @Test
    void aTransactionMustNotStayOpenBeyondTheMaximumTimeout() throws IOException {
        DumpText hanging = openTransaction().after(HOUR).plain(1);
        assertEquals("unknown, undecided 1 hanging-transaction", check(hanging, hanging));
        String reasons = run(hanging).verdict().unknownMessages().toString();
        assertTrue(reasons.contains("producer id 4 at offset 0 of stock-0 is still open after 60 minutes"), reasons);
        assertEquals(
                "valid", check(openTransaction().after(Duration.ofMinutes(14)).plain(1)));
        assertEquals("valid", check(openTransaction().after(HOUR).abort(1, 4)));
        assertEquals(
                "valid",
                check(dump().after(DAY)
                        .plain(0)
                        .after(DAY.negated())
                        .transactional(1, 4, "old event")
                        .after(DAY)
                        .plain(2)));
    }

    @Test
    void aMarkerMustPrecedeTheProducersNextEpoch() throws IOException {
        DumpText merged = openTransaction()
                .producerEpoch(1)
                .leaderEpoch(2)
                .transactional(1, 4, "u")
                .commit(2, 4);
        assertEquals("invalid, violation 1 hanging-transaction", check(merged));
        assertEquals(
                "valid", check(openTransaction().producerEpoch(1).abort(1, 4).transactional(2, 4, "u")));
    }

    @Test
    void aReplicaMustNotEndEarly() throws IOException {
        assertEquals(ENDS_EARLY, check(dump().plain(0, 1, 2), dump().plain(0)));
        assertEquals(ENDS_EARLY, check(dump(), dump().plain(0)));
        assertEquals(
                "valid",
                check(dump().plain(0, 1, 2), dump("/var/kafka/stock-0", 2).plain(2)));
    }

    @Test
    void overlappingDumpsOfOneReplicaRepeatNothing() throws IOException {
        String second = dump("/var/kafka/stock-0", 2).idempotent(2, 2).toString();
        assertEquals("valid", check(twoBatches() + second, second));
        assertEquals(ENDS_EARLY, check(twoBatches(), twoBatches().idempotent(2, 2)));
    }

    @Test
    void twoReplicasMayDifferBelowTheStartOfAThird() throws IOException {
        assertEquals(
                "invalid, violation 1 replica-divergence",
                check(
                        dump("/d/stock-0", 1).plain(1),
                        dump().plain(0, 1),
                        dump().record(0, "other").plain(1)));
    }

    @Test
    void theCoordinatorsTopicsAreCompacted() throws IOException {
        for (String path : new String[] {"/d/__consumer_offsets-3", "/d/__transaction_state-0"}) {
            DumpText whole =
                    dump(path, 0).keyed(0, "k", "old").keyed(1, "k", "new").keyed(2, "j", "x");
            assertEquals(
                    "valid", check(whole, dump(path, 0).keyed(1, "k", "new").keyed(2, "j", "x")));
            assertEquals(
                    "invalid, violation 1 replica-divergence",
                    check(whole, dump(path, 0).keyed(0, "k", "old").keyed(2, "j", "x")));
        }
    }

    @Test
    void theGroupCoordinatorDoesNotNumberItsBatches() throws IOException {
        assertEquals(
                "valid",
                check(dump("/d/__consumer_offsets-3", 0)
                        .sequence(0)
                        .transactional(0, 4, "t")
                        .sequence(0)
                        .transactional(1, 4, "t")));
    }

    @Test
    void theFirstLineSaysWhichOffsetsWereCompared() throws IOException {
        assertEquals(
                "no guarantee was violated; the dumps were compared on offsets 1-2 of stock-0",
                run(dump().plain(0, 1, 2), dump("/d/stock-0", 1).plain(1, 2))
                        .verdict()
                        .guarantees()
                        .headline());
        assertEquals(
                "no guarantee was violated; only one replica was checked, on offsets 0-1 of stock-0; missing evidence was waived",
                run(twoBatches()).verdict().guarantees().headline());
        assertEquals("unknown", check(dump()));
    }

    @Test
    void severalPassesGiveTheSameVerdict() throws IOException, InterruptedException {
        Verdict verdict = run(twoBatches().idempotent(2, 0), twoBatches()).verdict();
        HistorySource history =
                HistorySource.of(folder.resolve("imported.jsonl")).requiring(verdict.requirements());
        assertEquals(
                verdict.toJson(),
                MultiPassCheck.check(history, 10, folder, 1, pass -> {}).toJson());
    }

    private static String end(long offset) {
        return "% Reached end of topic stock [0] at offset " + offset + ": exiting\n";
    }

    @Test
    void anEndOffsetOfKcatMustNotFall() throws IOException {
        String one = kcat(0, 0, "", "v0") + end(1);
        String two = kcat(0, 0, "", "v0") + kcat(0, 1, "", "v1") + end(2);
        String fell = "unknown, undecided 1 stale-end-offset";
        assertEquals("valid", check(one, two));
        assertEquals("valid", check(one + kcat(0, 1, "", "v1") + end(2)));
        assertEquals(fell, check(two, one));
        assertEquals(fell, check(two, end(0)));
        assertEquals(fell, check(end(2), one));
        assertEquals(fell, check(console("0=v0", "1=v1"), one));
    }
}
