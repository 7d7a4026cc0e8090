package io.sunder.histories.convert;

import static io.sunder.histories.convert.DumpText.dump;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A log in which a tool reported a problem never gives a valid history. */
class VerifierAlarmTest {
    private static final String SEVEN = "000000.000000000000000007";
    private static final String EIGHT = "000000.000000000000000008";
    private static final String GOOD_READ = kgo("debug", "Consumed " + SEVEN + " on p=2 at o=7");

    @TempDir
    Path folder;

    private ImportRun run(Object... files) throws IOException {
        return new ImportRun(folder, files);
    }

    private static String kgo(String level, String message) {
        return "time=\"2025-02-01T07:06:37Z\" level=" + level + " msg=\"" + message + "\"\n";
    }

    private static String badRead(String level, String found) {
        return kgo(level, "Bad read at offset 8 on partition jobs/2.  Expect '" + EIGHT + "', found '" + found + "'");
    }

    @Test
    void anAbortedRecordIsG1aWithOrWithoutOtherLines() throws IOException {
        String alarm = badRead("panic", "ABORTED MSG: " + EIGHT);
        String consumed = kgo("debug", "Consumed ABORTED MSG: " + EIGHT + " on p=2 at o=8");
        String written = kgo("debug", "Writing partition 2 at 8") + kgo("debug", "Wrote partition 2 at 8");

        assertEquals("invalid, 1 G1a", run(alarm).result());
        assertEquals("invalid, 1 G1a", run(GOOD_READ + consumed + alarm).result());
        assertEquals(
                "invalid, 1 G1a",
                run(kgo("debug", "Consumed key-3 on p=2 at o=8") + alarm).result());
        assertEquals("invalid, 1 G1a", run(written, consumed + alarm).result());
    }

    @Test
    void anotherRecordAtAnAcknowledgedOffsetIsALoss() throws IOException {
        assertEquals(
                "invalid, 1 lost-write",
                run(GOOD_READ + badRead("error", "000000.000000000000000031")).result());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fatal|Out of order leader epoch on p=2 at o=8 leaderEpoch=1. Previous leaderEpoch=2",
                "panic|a check of a later version failed",
                "info|Validator status: {\\\"valid_reads\\\":1,\\\"invalid_reads\\\":2}",
                "warning|topic jobs partition 2 lost records; the client consumed to offset 8 but was reset to offset 3"
            })
    void anAlarmThatIsNoAnomalyIsQuoted(String level, String message) throws IOException {
        assertQuoted(message, run(GOOD_READ + kgo(level, message)).verdict());
    }

    @Test
    void ordinaryMessagesAreNoAlarm() throws IOException {
        String status = kgo("info", "Validator status: {\\\"invalid_reads\\\":0,\\\"out_of_scope_invalid_reads\\\":4}");

        assertEquals(
                List.of(UnknownReason.Kind.NOTHING_COMPARED),
                run(GOOD_READ + status + kgo("error", "Transaction error timeout")).verdict().unknown().stream()
                        .map(UnknownReason::kind)
                        .toList());
    }

    @Test
    void aViolationOfAChaosWorkloadIsQuoted() throws IOException {
        assertQuoted(
                "violation out of order",
                run("4\t6\tread\t0\t3\tw1\t1\n4\t1\tviolation\tout of order\n").verdict());
    }

    @Test
    void aCorruptBatchOfADumpIsQuoted() throws IOException {
        String corrupt = dump().plain(0).toString().replace("isvalid: true", "isvalid: false");

        assertQuoted("isvalid: false", run(corrupt, dump().plain(0)).verdict());
    }

    private static void assertQuoted(String text, Verdict verdict) {
        assertEquals("unknown", ImportRun.summary(verdict));
        assertEquals(
                List.of(UnknownReason.Kind.VERIFIER_ALARM),
                verdict.unknown().stream().map(UnknownReason::kind).toList());
        assertTrue(verdict.unknownMessages().get(0).contains(text), verdict::toJson);
    }
}
