package io.sunder.histories.convert;

import static io.sunder.histories.convert.DumpText.dump;
import static io.sunder.histories.convert.ImportRun.console;
import static io.sunder.histories.convert.ImportRun.kcat;
import static io.sunder.histories.convert.ImportRun.producer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A dump is evidence against consumers and producers. */
class DumpEvidenceTest {
    @TempDir
    Path folder;

    private ImportRun run(Object... files) throws IOException {
        return new ImportRun(folder, files);
    }

    private static DumpText interleavedTransactions() {
        return dump().transactional(0, 4, "kept")
                .transactional(1, 5, "dropped")
                .commit(2, 4)
                .abort(3, 5)
                .plain(4);
    }

    @Test
    void readingARecordWithAnAbortMarkerIsG1a() throws IOException {
        String consumer = kcat(0, 0, "a", "kept") + kcat(0, 1, "a", "dropped") + kcat(0, 4, "a", "v4");

        assertEquals("invalid, 1 G1a", run(interleavedTransactions(), consumer).result());
        assertEquals("invalid, 1 G1a", run(consumer, interleavedTransactions()).result());
        assertEquals(
                "valid",
                run(consumer, interleavedTransactions())
                        .contract("isolation", "read_uncommitted")
                        .result());
    }

    @Test
    void passingAbortedRecordsAndMarkersIsNoFindingAtAll() throws IOException {
        Verdict verdict =
                run(interleavedTransactions(), console("0=kept", "4=v4")).verdict();

        assertEquals("valid", ImportRun.summary(verdict));
        assertEquals(List.of(), verdict.findings());
    }

    @Test
    void aDumpThatEndsBeforeWhatWasReadIsIncomplete() throws IOException {
        String read = console("0=v0", "1=v1", "2=v2");

        assertEquals("valid", run(dump().plain(0, 1, 2), read).result());
        assertThat(run(dump().plain(0, 1), read).verdict().unknownMessages())
                .singleElement()
                .asString()
                .contains("end at offset 2, but a consumer has reached offset 3");
    }

    @Test
    void aClientVouchesOnlyForTheDumpOfItsOwnPartition() throws IOException {
        String other = dump().plain(0, 1).toString().replace("-0/", "-1/");

        assertThat(run(dump().plain(0, 1), other, console("0=v0", "1=v1"))
                        .verdict()
                        .unknownMessages())
                .singleElement()
                .asString()
                .contains("no other replica and no client");
    }

    @Test
    void passingACommittedRecordIsASkip() throws IOException {
        DumpText log = dump().plain(0).transactional(1, 4, "t").commit(2, 4).plain(3);

        assertEquals(
                "invalid, 1 int-poll-skip", run(log, console("0=v0", "3=v3")).result());
    }

    @Test
    void aSkipIsFoundWhereAPollIsAssumedToEnd() throws IOException {
        long[] offsets = LongStream.range(0, 600).toArray();
        String[] read = Arrays.stream(offsets)
                .filter(n -> n != 500)
                .mapToObj(n -> n + "=v" + n)
                .toArray(String[]::new);

        assertEquals(
                "invalid, 1 int-poll-skip",
                run(dump().plain(offsets), console(read)).result());
    }

    @Test
    void aRecordOfAnOpenTransactionMayBeReadOrNot() throws IOException {
        DumpText log = dump().plain(0).transactional(1, 4, "t").plain(2);

        assertEquals(
                "valid",
                run(log, kcat(0, 0, "", "v0") + kcat(0, 1, "", "t") + kcat(0, 2, "", "v2"))
                        .result());
        assertEquals(
                "valid", run(log, kcat(0, 0, "", "v0") + kcat(0, 2, "", "v2")).result());
    }

    @Test
    void aConsumerMayReadOnlyAPartOfTheDumpOrBeginBeforeIt() throws IOException {
        assertEquals(
                "valid", run(dump().plain(0, 1, 2, 3), console("1=v1", "2=v2")).result());
        assertEquals(
                "valid",
                run(dump("/d/stock-0", 2).plain(2), console("1=v1", "2=v2")).result());
    }

    @Test
    void aMarkerEndsATransactionOfASegmentInAnotherFile() throws IOException {
        DumpText first = dump().transactional(0, 4, "dropped");
        DumpText second = dump("/var/kafka/stock-0", 1).abort(1, 4);

        assertEquals(
                "invalid, 1 G1a", run(second, kcat(0, 0, "", "dropped"), first).result());
    }

    @Test
    void eachPartitionHasItsOwnMarkers() throws IOException {
        String both = dump().transactional(0, 4, "x").abort(1, 4).toString()
                + dump("/var/kafka/stock-1", 0).transactional(0, 4, "y").commit(1, 4);

        assertEquals(List.of(), run(both, kcat(1, 0, "", "y")).verdict().findings());
        assertEquals("invalid, 1 G1a", run(both, kcat(0, 0, "", "x")).result());
    }

    @Test
    void anAbortedAttemptAndItsRepetitionAreNoDuplicate() throws IOException {
        DumpText log = dump().transactional(0, 4, "pay")
                .abort(1, 4)
                .transactional(2, 4, "pay")
                .commit(3, 4);

        assertEquals("valid", run(log, kcat(0, 2, "", "pay")).result());
        assertEquals(
                "valid", run(log, kcat(0, 2, "", "pay")).acknowledged("pay").result());
        assertEquals(
                "invalid, 1 G1a",
                run(log, kcat(0, 0, "", "pay") + kcat(0, 2, "", "pay"))
                        .acknowledged("pay")
                        .result());
    }

    @Test
    void aProducersLogIsCheckedAgainstTheDump() throws IOException {
        assertEquals("valid", run(producer(3, 1), dump().plain(0, 1, 2)).result());
        assertTrue(run(producer(3, 1), dump().plain(0, 2)).result().startsWith("invalid, 1 lost-write"));
        assertTrue(
                run(producer(2, 1), dump().plain(0).record(1, "other")).result().startsWith("invalid, 1 lost-write"));
        assertEquals(
                "invalid, 1 duplicate",
                run(producer(2, 1), dump().plain(0, 1).record(2, "v1")).result());
        assertEquals("unknown", run(producer(3, 1), dump().plain(0, 1)).result(), "later segments may be omitted");
    }

    @Test
    void aDumpWithoutValuesStillShowsOffsets() throws IOException {
        String log = dump().plain(0, 1, 2)
                .transactional(3, 4, "t")
                .commit(4, 4)
                .plain(5)
                .withoutRecords();

        Verdict verdict = run(log, console("0=v0", "1=v1", "2=v2", "3=t", "5=v5"))
                .waived()
                .verdict();
        assertEquals("valid", ImportRun.summary(verdict));
        assertEquals(1, verdict.guarantees().waived().size());
        assertEquals(
                "invalid, 1 int-poll-skip", run(log, console("0=v0", "2=v2")).result());
    }

    @Test
    void aConsumerThatLogsOnlyOffsetsGetsTheValuesOfTheDump() throws IOException {
        String consumer = "{\"timestamp\":1,\"name\":\"records_consumed\",\"partitions\":[{\"topic\":\"stock\","
                + "\"partition\":0,\"count\":2,\"minOffset\":0,\"maxOffset\":4}]}\n";

        assertEquals("valid", run(consumer, interleavedTransactions()).result());
    }

    @Test
    void indentationNoticesAndIndexFilesAreSkipped() throws IOException {
        String pasted = "$ kafka-dump-log.sh --print-data-log --files ...\n"
                + "Dumping /var/kafka/stock-0/00000000000000000000.index\noffset: 0 position: 0\n"
                + dump().plain(0, 1, 2).toString().indent(4)
                + "[2026-01-05 10:00:00,001] WARN Something happened (kafka.Log)\n";

        assertEquals(
                "invalid, 1 int-poll-skip",
                run(pasted, console("0=v0", "2=v2").indent(2)).result());
    }

    @Test
    void aDumpThatEndsWithinABatchDoesNotLackItsOtherRecords() throws IOException {
        String cut = dump().plain(0, 1).toString().replace("lastOffset: 1 count: 1", "lastOffset: 2 count: 2");

        assertEquals("unknown", run(cut, dump().plain(0, 1, 2)).result());
        assertEquals("valid", run(cut, dump().plain(0, 1, 2)).waived().result());
    }

    @Test
    void anOmittedSegmentDoesNotContradictClientsOrReplicas() throws IOException {
        String partial =
                dump().plain(0).toString() + dump("/var/kafka/stock-0", 3).plain(3, 4);
        String consumer = console("0=v0", "1=v1", "2=v2", "3=v3", "4=v4");

        assertEquals("unknown", run(partial, consumer).result());
        assertEquals("unknown", run(partial, consumer, producer(5, 1)).result());
        assertEquals(
                "unknown",
                run(partial, dump("/other/stock-0", 0).plain(0, 1, 2, 3, 4)).result());
    }

    @Test
    void aDumpMayBeCleanedAfterAConsumerReadIt() throws IOException {
        String consumer = kcat(0, 0, "k", "v0") + kcat(0, 1, "k", "v1") + kcat(0, 2, "j", "v2");
        DumpText cleaned = dump().keyed(1, "k", "v1").keyed(2, "j", "v2");

        assertEquals(
                "valid",
                run(cleaned, consumer).contract("cleanup-policy", "compact").result());
        assertEquals(
                "valid",
                run(cleaned.withoutRecords(), consumer)
                        .waived()
                        .contract("cleanup-policy", "compact")
                        .result());
        assertEquals(
                "valid",
                run(cleaned, consumer)
                        .acknowledged("v0", "v1", "v2")
                        .contract("cleanup-policy", "compact")
                        .result());
        assertEquals("invalid, 1 vanished-read", run(cleaned, consumer).result());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | b | false | unknown
            2 | b | true  | unknown
            2 | c | true  | valid
            1 | b | false | invalid
            1 | b | true  | invalid
            """)
    void aRecordBetweenTwoSegmentsOfACompactedDumpIsNotKnownToBeLost(
            long secondSegment, String key, boolean consumed, String outcome) throws IOException {
        String segments = dump("/var/kafka/stock-0", 0).keyed(0, "a", "0").toString()
                + dump("/var/kafka/stock-0", secondSegment).keyed(2, "c", "2");
        List<String> keys = List.of("a", key, "c");
        StringBuilder producer = new StringBuilder();
        StringBuilder consumer = new StringBuilder();
        for (int i = 0; i < keys.size(); i++) {
            producer.append("""
                    {"timestamp":%d,"name":"producer_send_success","key":"%s","value":"%1$d","offset":%1$d,"topic":"stock","partition":0}
                    """.formatted(i, keys.get(i)));
            consumer.append(kcat(0, i, keys.get(i), String.valueOf(i)));
        }
        producer.append(ImportRun.TOOL_DATA);
        ImportRun run =
                consumed ? run(segments, producer.toString(), consumer.toString()) : run(segments, producer.toString());

        assertEquals(outcome, run.contract("cleanup-policy", "compact").result().replaceFirst(",.*", ""));
    }

    @Test
    void theCleanerMayRemoveAnAbortedRecordThatWasReadUncommitted() throws IOException {
        String consumer = kcat(0, 0, "k", "old") + kcat(0, 1, "k", "dropped") + kcat(0, 3, "j", "x");
        DumpText cleaned = dump().keyed(0, "k", "old").abort(2, 4).keyed(3, "j", "x");

        assertEquals(
                "valid",
                run(cleaned, consumer)
                        .contract("cleanup-policy", "compact")
                        .contract("isolation", "read_uncommitted")
                        .result());
    }

    @Test
    void aDumpWithoutValuesDoesNotContradictAProducer() throws IOException {
        assertEquals(
                "valid",
                run(producer(3, 1), dump().plain(0, 1, 2).withoutRecords(), console("0=v0", "1=v1", "2=v2"))
                        .waived()
                        .result());
    }
}
