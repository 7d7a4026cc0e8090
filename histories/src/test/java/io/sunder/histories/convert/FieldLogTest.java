package io.sunder.histories.convert;

import static io.sunder.histories.convert.ListFile.Kind.ACKNOWLEDGED;
import static io.sunder.histories.convert.ListFile.Kind.PARTIAL_READ_BACK;
import static io.sunder.histories.convert.ListFile.Kind.READ_BACK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.convert.merge.PackedCalls;
import io.sunder.histories.history.HistoryException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs in which the user says where the fields are. */
class FieldLogTest {
    private static final String SENT = """
            id,status,partition,offset
            a,ok,0,0
            b,timeout,,
            c,OK,0,2
            d,ok,1,0
            """;
    private static final String OF_SENDS = "value=id,outcome=status,partition,offset";
    private static final String READ = "(?:(?<client>\\w+) )?(?<value>\\w)@(?<partition>\\d):(?<offset>\\d)";

    @TempDir
    Path folder;

    private ImportRun run(Object... files) throws IOException {
        return new ImportRun(folder, files);
    }

    private ImportRun sent(String table) throws IOException {
        return run().described(ACKNOWLEDGED, table, "--fields", OF_SENDS);
    }

    private String withReads(ListFile.Kind kind, String... reads) throws IOException {
        return sent(SENT)
                .described(kind, String.join("\n", reads), "--pattern", READ)
                .result();
    }

    @Test
    void joinedTablesMayOrderTheirColumnsDifferently() throws IOException {
        String joined = SENT + "offset,partition,id,status\n1,1,e,ok\n";
        assertEquals("valid", sent(joined).readBack("a", "c", "d", "e").result());
        assertEquals(
                "invalid, 1 lost-write", sent(joined).readBack("a", "c", "d").result());
    }

    @Test
    void aStrayQuoteDoesNotHideRows() throws IOException {
        String table = "id\tnote\na\t\"first\nb\tsecond\nc\tthird\"\nd\tlast\n";
        assertEquals(
                "unknown",
                run().described(ACKNOWLEDGED, table, "--fields", "value=id")
                        .readBack("a", "c", "d")
                        .result());
    }

    @Test
    void aHeaderIsNotReadAsARecord() throws IOException {
        ImportRun numbered = run().described(ACKNOWLEDGED, SENT.replace("b,timeout,,\n", ""), "--fields", "value=1");
        assertTrue(assertThrows(
                        HistoryException.class,
                        () -> numbered.readBack("a", "c", "d").result())
                .getMessage()
                .contains("header"));
    }

    @Test
    void onlyAcknowledgedSendsCanBeLost() throws IOException {
        assertEquals("valid", sent(SENT).readBack("a", "c", "d").result());
        assertEquals("valid", sent(SENT).readBack("a", "b", "c", "d").result());
        assertEquals("invalid, 1 lost-write", sent(SENT).readBack("a", "b", "d").result());
        assertEquals(
                "invalid, 1 duplicate",
                sent(SENT).readBack("a", "b", "b", "c", "d").result());
    }

    @ParameterizedTest
    @ValueSource(strings = {"b,ok,0,1\n", "b,timeout,,\n"})
    void severalAttemptsExcuseOnlyTheDuplicatesOfTheirValue(String retry) throws IOException {
        assertEquals(
                "valid",
                sent(SENT + retry).readBack("a", "b", "b", "c", "d").result().split(",", -1)[0]);
        assertTrue(sent(SENT + retry).readBack("a", "b", "c", "c", "d").result().startsWith("invalid, 1 duplicate"));
        assertTrue(sent(SENT + retry)
                .idempotent()
                .readBack("a", "b", "b", "c", "d")
                .result()
                .startsWith("invalid, 1 duplicate"));
    }

    @Test
    void aReadBackIsCompleteAndAPartialOneIsNot() throws IOException {
        assertEquals("valid", withReads(READ_BACK, "a@0:0", "b@0:1", "d@1:0", "c@0:2"));
        assertEquals("invalid, 1 lost-write", withReads(READ_BACK, "a@0:0", "d@1:0"));
        assertEquals("unknown", withReads(PARTIAL_READ_BACK, "a@0:0", "d@1:0"));
        assertEquals("invalid, 1 duplicate", withReads(READ_BACK, "a@0:0", "c@0:2", "c@0:3", "d@1:0"));
    }

    @Test
    void aConsumerMustNotGoBack() throws IOException {
        assertEquals("valid", withReads(READ_BACK, "x a@0:0", "x c@0:2", "y a@0:0", "y c@0:2", "y d@1:0"));
        for (ListFile.Kind kind : List.of(READ_BACK, PARTIAL_READ_BACK)) {
            String result = withReads(kind, "a@0:0", "c@0:2", "a@0:0", "c@0:2", "d@1:0");
            assertTrue(result.startsWith("invalid, 1 "), result);
        }
    }

    @Test
    void amongSeveralConsumersOnlyTheUserKnowsWhetherARewindIsARebalance() throws IOException {
        ImportRun run = sent(SENT)
                .described(READ_BACK, "x a@0:0\ny d@1:0\nx c@0:2\nx a@0:0\nx c@0:2\ny a@0:0", "--pattern", READ);
        assertEquals("unknown", run.result());
        assertEquals("valid", run.contract("assignment", "subscribe").result());
        assertEquals(
                "invalid, 1 nonmonotonic-poll",
                run.contract("assignment", "assign").result());
    }

    @Test
    void aConsumersLogDoesNotCompleteTheReadBack() throws IOException {
        String result = sent(SENT)
                .described(PARTIAL_READ_BACK, "a@0:0\nc@0:2\nd@1:0", "--pattern", READ)
                .readBack("a", "d")
                .result();
        assertTrue(result.startsWith("invalid, 1 "), result);
    }

    @Test
    void aPartialListDoesNotCompleteTheReadBack() throws IOException {
        String result = sent(SENT).partialReadBack("a", "c").readBack("a", "d").result();
        assertTrue(result.startsWith("invalid, 1 "), result);
        assertEquals(
                "valid",
                sent(SENT)
                        .partialReadBack("a", "b")
                        .readBack("a", "b", "c", "d")
                        .result());
    }

    @Test
    void aReadBackDoesNotConfirmItself() throws IOException {
        assertEquals(
                "unknown",
                run().described(READ_BACK, "a@0:0\nb@0:1\n", "--pattern", READ).result());
    }

    @Test
    void aPartitionMayReturnToAMemberOfAGroup() throws IOException {
        assertEquals("valid", withReads(READ_BACK, "x a@0:0", "y b@0:1", "x c@0:2", "y d@1:0"));
        assertEquals(
                "valid",
                run(ImportRun.console("0=a", "2=c"), ImportRun.console("1=b"))
                        .acknowledged("a", "b", "c")
                        .result());
        String table = SENT.replace("b,timeout,,", "b,ok,0,1");
        assertEquals(
                "invalid, 1 lost-write",
                sent(table)
                        .described(PARTIAL_READ_BACK, "x a@0:0\nx c@0:2\ny d@1:0", "--pattern", READ)
                        .result());
        String reread = "x a@0:0\nx b@0:1\nx c@0:2\nx d@1:0\ny a@0:0\ny c@0:2\ny d@1:0";
        String result = sent(table)
                .described(PARTIAL_READ_BACK, reread, "--pattern", READ)
                .result();
        assertTrue(result.startsWith("invalid"), result);
    }

    @ParameterizedTest
    @ValueSource(strings = {"id=1\nid=22id=3\n\n", "id=1\nid=22\rid=3\n", "id=1\nid=3\nid=2", "id=1\nid=3\ni"})
    void joinedOrCutLinesNeitherHideNorProveALoss(String log) throws IOException {
        String[] options = {"--pattern", "id=(?<value>\\d+)", "--only", "id="};
        assertEquals(
                "unknown",
                run().described(ACKNOWLEDGED, log, options)
                        .readBack("1", "22", "3")
                        .result());
        assertEquals(
                "unknown",
                run().acknowledged("1", "22", "3")
                        .described(READ_BACK, log, options)
                        .result());
    }

    @Test
    void aTableThatCouldHideRowsIsRefused() {
        assertRefused(
                "CR alone",
                () -> run().described(ACKNOWLEDGED, "id,why\na,\"x\ny\"\rb,y\r", "--fields", "value=id")
                        .result());
        assertRefused(
                "several columns named 'status'",
                () -> sent("id,status,partition,offset,status\na,no,0,0,ok\n").result());
    }

    @Test
    void aSuccessMayBeInAnyCase() throws IOException {
        assertEquals(
                "invalid, 1 lost-write",
                run().described(ACKNOWLEDGED, "a,done\nb,DONE\n", "--fields", "value=1,outcome=2", "--ok", "done")
                        .readBack("a")
                        .result());
    }

    @Test
    void twoClientsThatListAValueHaveNoDuplicate() throws IOException {
        assertEquals(
                "valid",
                run().acknowledged("a", "b")
                        .described(READ_BACK, "x,a\ny,a\nx,b\n", "--fields", "client=1,value=2")
                        .result());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id;status;partition;offset\r\na;ok;0;0\r\nc;ok;0;2\r\n;;;\r\n",
                "\uFEFFid\tstatus\tpartition\toffset\na\tok\t0\t0\nc\tok\t0\t2",
                "sep=;\n\"offset\";\"partition\";\"status\";\"id\"\n\"0\";\"0\";\"ok\";\"a\"\n\"2\";\"0\";\"ok\";\"c\"\n",
                "id, status, partition, offset\na, ok, 0.0, 0.0\nid, status, partition, offset\nc, ok, 0.0, 2.0\n",
                "id,status,partition,offset,why\na,ok,0,0,\nb,error,-1,-1,\"x, \"\"y\"\"\n at z\n\"\nc,ok,0,2,\n",
                """
                {"id":"a","status":true,"partition":0,"offset":0}
                {"id":"b","status":false}
                {"id":"c","status":true,"partition":"0","offset":2}
                """
            })
    void theFormOfATableDoesNotChangeTheVerdict(String table) throws IOException {
        assertEquals("valid", sent(table).readBack("a", "c").result());
        assertEquals("invalid, 1 lost-write", sent(table).readBack("a").result());
    }

    @Test
    void fieldsMayBeNestedJoinedOrPartsOfAColumn() throws IOException {
        ImportedLogs logs = run().described(
                        ACKNOWLEDGED,
                        "{\"a.b\":\"t\",\"at\":[\"p3@7\"],\"payload\":\"{\\\"by\\\":\\\"w\\\",\\\"n\\\":{\\\"seq\\\":5}}\"}",
                        "--fields",
                        "value=payload.by+payload.n.seq,topic=a.b,partition=at.0,offset=at.0",
                        "--pattern",
                        "p(?<partition>\\d+)@(?<offset>\\d+)")
                .imported();
        assertEquals("0 ok send [[\"send\",\"t-3\",[7,\"w-5\"]]]", logs.events().get(1));
    }

    @Test
    void oneFileMayHaveSendsAndReads() throws IOException {
        String log = "op,id\nsend,a\nsend,b\nread,a\nsend,c\nread,c\n";
        assertEquals(
                "invalid, 1 lost-write",
                run().described(ACKNOWLEDGED, log, "--fields", "value=id", "--only", "op=send")
                        .described(READ_BACK, log, "--fields", "value=id", "--only", "op=read")
                        .result());
        assertRefused(
                "--only selects",
                () -> run().acknowledged("a")
                        .described(READ_BACK, log, "--fields", "value=id", "--only", "op=raed")
                        .result());
    }

    @Test
    void aValueMayBeSentAgainAfterAFailure() throws IOException {
        String table = "id,status,partition,offset\na,timeout,,\na,timeout,0,\na,ok,0,1\nb,ok,0,2\n";
        assertEquals("valid", sent(table).readBack("a", "a", "b").result());
        assertEquals("invalid, 1 lost-write", sent(table).readBack("b").result());
    }

    @Test
    void theUserCanSayWhichOutcomesAreSuccesses() throws IOException {
        String table = "id,error\na,\nb,NOT_LEADER\nc,\n";
        ImportRun run = run().described(ACKNOWLEDGED, table, "--fields", "value=id,outcome=error", "--ok", "")
                .readBack("a");
        assertEquals("invalid, 1 lost-write", run.result());
        assertEquals(
                List.of("input-1: 1 line(s) with the outcome 'NOT_LEADER' count as not acknowledged"),
                run.imported().notes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"e,maybe,0,3", "e,ok,0", "e,ok,0,3,4", "e,ok,0,x", ",ok,0,3", "e,\"ok,0,3", "Traceback"})
    void aLineThatIsNotUnderstoodIsMissingEvidence(String line) throws IOException {
        assertEquals("unknown", sent(SENT + line + "\n").readBack("a", "c", "d").result());
    }

    @Test
    void anUnmatchedLineOfAReadBackProvesNoLoss() throws IOException {
        assertEquals("unknown", withReads(READ_BACK, "a@0:0", "d@1:0", "c at 0:2"));
        assertEquals(
                "valid",
                run().acknowledged("a")
                        .described(READ_BACK, "started\ngot a\n", "--pattern", "got (?<value>.+)", "--only", "^got")
                        .result());
    }

    @Test
    void noDamagedLineHidesALoss() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 20; round++) {
            List<String> rows = IntStream.range(0, 6)
                    .mapToObj(n -> "v" + n + ",ok,0," + n)
                    .collect(Collectors.toCollection(ArrayList::new));
            int damaged = random.nextInt(rows.size());
            String row = rows.get(damaged);
            rows.set(damaged, row.substring(0, 1 + random.nextInt(row.length())) + (random.nextBoolean() ? "\"" : ""));
            Collections.shuffle(rows, random);
            String[] kept = IntStream.range(0, 6)
                    .mapToObj(n -> n == damaged ? "w" : "v" + n)
                    .toArray(String[]::new);
            String result = sent("id,status,partition,offset\nw,ok,1,0\n" + String.join("\n", rows))
                    .readBack(kept)
                    .result();
            assertFalse(result.startsWith("valid"), rows::toString);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ts | 1800000000 | 1800000001.5",
                "ts | 1800000000000 | 1800000001500",
                "ts | 1,8E+15 | 1800000001500000",
                "ts | 1800000000000000000 | 1800000001500000000",
                "ts | 0 | 1,5",
                "t_ms | 20 | 1520",
                "elapsedMicros | 0 | 1500000",
                "items | 1 | 2.5",
                "ts | 2026-01-05T23:59:59Z | 2026-01-06T01:00:00.5+01:00",
                "ts | 2026/01/05 10:00:00 | 2026-01-05 10:00:01,500",
                "ts | 9:59:59.000 | 10:00:00.500"
            })
    void timesMayHaveManyForms(String column, String first, String second) throws IOException {
        String table = "id;" + column + "\na;" + first + "\nb;" + second + "\n";
        ImportedLogs logs = run().described(ACKNOWLEDGED, table, "--fields", "value=id,time=" + column)
                .imported();
        assertEquals(1500, logs.millis(3) - logs.millis(2));
    }

    @Test
    void aReadKeepsItsTime() throws IOException {
        ImportedLogs logs = run().described(
                        PARTIAL_READ_BACK, "a,0,1\nb,1,1\nc,2,9\n", "--fields", "value=1,partition=,offset=2,time=3")
                .imported();
        assertEquals(
                "0 ok poll [[\"poll\",{\"topic-0\":[[0,\"a\"],[1,\"b\"]]}]]",
                logs.events().get(1));
        assertEquals(List.of(0L, 8000L), List.of(logs.millis(1), logs.millis(3)));
    }

    @Test
    void clientsAreNamedByTheirColumnOrTheirFile() throws IOException {
        String history = run(ImportRun.kcat(0, 0, "", "a"))
                .described(ACKNOWLEDGED, "w1,a\n2,b\nw1,c\n", "--fields", "client=1,value=2")
                .imported()
                .text();
        assertEquals(
                List.of("w1", "producer 2", "w1", "input-1"),
                history.lines()
                        .flatMap(line -> JsonLine.of(line).stream())
                        .filter(event -> event.hasText("client-id"))
                        .map(event -> event.text("client-id"))
                        .toList());
    }

    @Test
    void aWrongNameIsRefusedWithTheRightOnes() {
        assertRefused(
                "the columns seq, status, partition, offset",
                () -> sent(SENT.replace("id", "seq")).result());
        assertRefused(
                "the fields id, status, m.offset",
                () -> sent("{\"id\":1,\"status\":1,\"m\":{\"offset\":1}}").result());
        assertRefused(
                "line 2 has the outcome 'fine'",
                () -> sent("id,status,partition,offset\na,fine,0,0").result());
        assertRefused(
                "is not UTF-8",
                () -> run().readBack("M\u00f6ller")
                        .inCharset(StandardCharsets.ISO_8859_1)
                        .described(ACKNOWLEDGED, "id\nM\u00f6ller", "--fields", "value=id")
                        .result());
    }

    @Test
    void anUnknownFileShowsHowToReadIt() {
        assertRefused(
                "--fields value=id,partition=partition,offset=offset,outcome=status",
                () -> run(SENT).result());
        assertRefused(
                "--fields value=m.seq,time=ts",
                () -> run("{\"ts\":1,\"m\":{\"seq\":2}}\n").result());
        assertRefused("the columns 1, 2;", () -> run("7\tok\n").result());
        assertRefused(
                "--pattern",
                () -> run("2026-01-05 10:00:00,123 INFO sent id=7\n").result());
    }

    @ParameterizedTest
    @ValueSource(strings = {"offset", "value,offset", "value,topic", "value,parition", "value=a,value=b"})
    void fieldsThatDoNotFitTogetherAreRefused(String fields) {
        assertThrows(IllegalArgumentException.class, () -> run().described(ACKNOWLEDGED, SENT, "--fields", fields));
    }

    @Test
    void everyCallOfAListenerIsStored() throws NoSuchMethodException {
        for (Method method : ImportListener.class.getMethods()) {
            if (!method.getName().equals("counted")) { // it calls missing()
                Method stored = PackedCalls.class.getMethod(method.getName(), method.getParameterTypes());
                assertEquals(PackedCalls.class, stored.getDeclaringClass(), method::toString);
            }
        }
    }

    private static void assertRefused(String reason, Executable run) {
        HistoryException thrown = assertThrows(HistoryException.class, run);
        assertTrue(thrown.getMessage().contains(reason), thrown::getMessage);
    }
}
