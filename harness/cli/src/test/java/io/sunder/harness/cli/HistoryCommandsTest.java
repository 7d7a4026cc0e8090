package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.histories.convert.ImportFormats;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands for saved histories: check, import and export. */
@ResourceLock(Resources.SYSTEM_OUT)
class HistoryCommandsTest {
    private static final String VALID = """
            {"index":0,"process":1,"type":"invoke","f":"send","value":[["send","a",1]]}
            {"index":1,"process":1,"type":"ok","f":"send","value":[["send","a",[0,1]]]}
            {"index":2,"process":2,"type":"invoke","f":"poll","value":[["poll"]]}
            {"index":3,"process":2,"type":"ok","f":"poll","value":[["poll",{"a":[[0,1]]}]]}
            """;
    private static final String INVALID = VALID.replace("[[0,1]]}]]", "[[0,1],[1,99]]}]]");

    @TempDir
    private Path folder;

    private record Ended(int exitCode, String out, String err) {}

    @ParameterizedTest
    @CsvSource({"h.csv, 'operation,key'", "h.edn, '{:index'", "h.txt, '{\"index'", "h.csv --format edn, '{:index'"})
    void theOutputFileSelectsTheFormatOfAnExport(String output, String start) throws IOException {
        file("a.jsonl", VALID);

        Invocation.of(folder, "export ~a.jsonl -o ~" + output).expect(ExitCode.VALID);

        String written = Files.readString(folder.resolve(output.split(" ", 2)[0]));
        assertTrue(written.startsWith(start), written);
    }

    @Test
    void checkShowsTheExceptionsInTheLogsNextToTheHistory() throws IOException {
        Files.createDirectories(folder.resolve("nodes/broker-2"));
        file("nodes/broker-2/server.log", "[2027-01-01T00:00:03Z] ERROR failed\na.b.OddException: epoch -5\n");

        Ended ended = sunder("check", file("history.jsonl", """
                {"format":"sunder-history/1","started":"2027-01-01T00:00:00Z"}
                {"index":0,"time":0,"process":"observer","type":"info","f":"node",\
                "value":{"node":2,"incarnation":1,"role":"broker","state":"started"}}
                {"index":1,"time":4000000000,"process":"observer","type":"info","f":"node",\
                "value":{"node":2,"incarnation":1,"role":"broker","state":"exited","cause":"self","status":1}}
                """));

        assertEquals(ExitCode.INVALID, ended.exitCode, ended.err);
        assertTrue(ended.out.contains("OddException: epoch -5"), ended.out);
    }

    @Test
    void exportsATornTraceWithASummaryAndAWarning() throws IOException {
        String gap = """
                {"type":"gap","sequence":0,"time-nanos":5,"events-before":0,"kind":"frame","from":"1","to":"2","detail":""}
                """;
        file("a.trace.jsonl", "{\"format\":\"sunder-trace/1\"}\n" + gap + "{\"ty");

        Ended ended = sunder("export", file("a.jsonl", VALID), "--trace");

        assertEquals(ExitCode.VALID, ended.exitCode, ended.err);
        assertTrue(ended.out.contains(gap + "{\"summary\":{\"status\":\"truncated\""), ended.out);
        assertTrue(ended.err.contains("the recording was interrupted"), ended.err);
    }

    private static Ended sunder(byte[] input, String... arguments) {
        ByteArrayOutputStream outBytes = new ByteArrayOutputStream();
        ByteArrayOutputStream errBytes = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        InputStream in = System.in;
        try (PrintStream captured = new PrintStream(outBytes, true, StandardCharsets.UTF_8);
                PrintStream errors = new PrintStream(errBytes, true, StandardCharsets.UTF_8)) {
            System.setOut(captured);
            System.setErr(errors);
            System.setIn(new ByteArrayInputStream(input));
            int code = Main.execute(arguments);
            return new Ended(
                    code, outBytes.toString(StandardCharsets.UTF_8), errBytes.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
            System.setIn(in);
        }
    }

    private static Ended sunder(String... arguments) {
        return sunder(new byte[0], arguments);
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @Test
    void logsAloneAreReportedButNeverValid() throws IOException {
        String quiet =
                file("server.log.2026-11-02-09", "[2026-11-02 09:10:00,000] INFO [Cache id=1] Nothing happened\n");
        String follower =
                "[2026-11-02 10:00:23,000] INFO [Broker id=1] Follower pay-0 starts at leader epoch 1 from offset"
                        + " 240 with partition epoch 1 and high watermark 233.\n";
        String cut = "[2026-11-02 10:00:24,000] INFO [UnifiedLog partition=pay-0, dir=/d] Truncating to offset 104\n";
        Path page = folder.resolve("logs.html");

        Ended harmless = sunder("report", quiet, file("server.log", follower), "-o", page.toString());
        Ended lost = sunder("report", quiet, file("server.log", follower + cut), "-o", page.toString());

        assertEquals(ExitCode.UNKNOWN, harmless.exitCode, harmless.err);
        assertTrue(harmless.out.startsWith("UNKNOWN  the logs show no truncation"), harmless.out);
        assertEquals(ExitCode.UNKNOWN, lost.exitCode, lost.err);
        String answer = "roker 1 removed offsets 104-239 of pay-0; 129 were below its high watermark";
        assertTrue(lost.out.startsWith("UNKNOWN  b" + answer) && lost.out.contains("2026-11-02-09"), lost.out);
        assertTrue(Files.readString(page).contains("<h1>B" + answer));
    }

    @Test
    void pastedLinesWithoutTimestampsAreRefusedForThatReason() throws IOException {
        Ended ended =
                sunder("report", file("pasted.log", "INFO [UnifiedLog partition=a-0, dir=/d] Truncating to offset 4"));

        assertEquals(ExitCode.USAGE, ended.exitCode, ended.out);
        assertTrue(ended.err.contains("has no timestamp"), ended.err);
    }

    @Test
    void aRunDirectoryResolvesToItsHistory() throws IOException {
        Files.writeString(folder.resolve("history.jsonl.zst"), VALID);
        Ended ended = sunder(new byte[0], "check", folder.toString());
        assertEquals(ExitCode.VALID, ended.exitCode(), ended.err());
        assertTrue(ended.out().contains("history   history.jsonl.zst"), ended.out());
    }

    @Test
    void checksStandardInputPlainOrCompressed() throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzip)) {
            out.write(VALID.getBytes(StandardCharsets.UTF_8));
        }
        for (byte[] input : List.of(VALID.getBytes(StandardCharsets.UTF_8), gzip.toByteArray())) {
            Ended ended = sunder(input, "check", "-");
            assertEquals(ExitCode.VALID, ended.exitCode, ended::err);
            assertTrue(ended.out.startsWith("VALID  ") && ended.out.contains("history   -\n"), ended.out);
        }
        Ended bad = sunder("{}\n".getBytes(StandardCharsets.UTF_8), "check", "-");
        assertEquals(ExitCode.USAGE, bad.exitCode);
        assertEquals("sunder: standard input, line 1: the event has no index\n", bad.err);
    }

    @Test
    void givesEveryFileAVerdictAndTheWorstExitCode() throws IOException {
        String valid = file("valid.jsonl", VALID);
        String invalid = file("invalid.jsonl", INVALID);
        String bad = file("bad.jsonl", "{\n");
        String empty = file("empty.jsonl", "");
        assertEquals(ExitCode.VALID, sunder("check", valid, valid).exitCode);
        assertEquals(ExitCode.UNKNOWN, sunder("check", valid, empty, valid).exitCode);
        assertEquals(ExitCode.USAGE, sunder("check", valid, bad, empty).exitCode);
        Ended all =
                sunder("check", "--json", bad, valid, folder.resolve("nowhere").toString(), invalid, empty);
        assertEquals(ExitCode.INVALID, all.exitCode);
        List<String> lines = all.out.lines().toList();
        assertEquals(5, lines.size(), all.out);
        String[] verdicts = {"refused", "valid", "refused", "invalid", "unknown"};
        for (int i = 0; i < verdicts.length; i++) {
            assertTrue(lines.get(i).contains("\"verdict\":\"" + verdicts[i] + "\""), lines.get(i));
        }
        assertTrue(all.err.contains("nowhere: there is no such file"), all.err);
    }

    @ParameterizedTest
    @CsvSource({
        "check, no history given",
        "check - -, only once",
        "import a, Missing required option",
        "import a -o b --contract colour=red, has no field 'colour'",
        "import a -o b --contract acks=most, acks must be one of",
        "import nowhere.edn -o b, there is no such file",
        "import -o b, nothing to import",
        "import - - -o b, standard input can be read only once",
        "import /dev/null -o b, expected a history in EDN or JSON Lines",
        "export a --trace, no trace: there is no trace file",
        "export a --trace --format csv, only as jsonl",
        "export a --table records -o b.jsonl, only as csv",
        "export a --table fetches, no trace: there is no trace file",
        "export a --require order, only to --table",
        "explain a --from 1s, need --client",
        "explain a --client c --from 2s --to 1s, must not be later",
        "explain a --client c --event 1, cannot be combined",
        "export a --format xml, xml",
        "export nowhere.jsonl --format csv, there is no such file",
    })
    void rejectsInvalidArguments(String arguments, String words) {
        Ended ended = sunder(arguments.split(" ", -1));
        assertEquals(ExitCode.USAGE, ended.exitCode, ended::err);
        assertTrue(ended.err.contains(words), ended.err);
        assertFalse(ended.err.contains("\tat "), ended.err);
    }

    @Test
    void exportsAndImports() throws IOException {
        String valid = file("valid.jsonl", VALID);
        String edn = folder.resolve("valid.edn.gz").toString();
        assertEquals(ExitCode.VALID, sunder("export", valid, "--format", "edn", "-o", edn).exitCode);
        assertEquals(ExitCode.VALID, sunder("check", edn).exitCode);
        String back = folder.resolve("back.jsonl.zst").toString();
        Ended imported = sunder("import", edn, "-o", back, "--contract", "acks=1", "--contract", "idempotence=false");
        assertEquals(ExitCode.VALID, imported.exitCode, imported::err);
        assertTrue(imported.err.contains("4 events imported"), imported.err);
        Ended checked = sunder("check", "--json", back);
        assertEquals(ExitCode.VALID, checked.exitCode);
        assertTrue(checked.out.contains("\"acks\":\"1\",\"idempotence\":false"), checked.out);
        Ended csv = sunder("export", back, "--format", "csv");
        assertTrue(csv.out.endsWith("read,a,0,1,ok,2,poll,2,3,0,0,\n"), csv.out);
    }

    @Test
    void importsListsAndNamesTheSupportedFormats() throws IOException {
        String sent = file("sent.txt", "5\n7\n");
        String received = file("received.txt", "7\n");
        Ended imported = sunder("import", "--acknowledged", sent, "--read-back", received, "-o", "-");
        assertEquals(ExitCode.VALID, imported.exitCode, imported::err);
        assertTrue(imported.out.contains("[[\"send\",\"topic-0\",[null,5]]]"), imported.out);
        String help = sunder("import", "--help").out;
        ImportFormats.ALL.forEach(format -> assertTrue(
                help.replaceAll("\\s+", " ").contains("- " + format.description()),
                () -> format.name() + " in " + help));
    }

    @Test
    void listsTheLostRecordsOfPlainLists() throws IOException {
        String sent = file("sent.txt", "5\n7\n");
        String received = file("received.txt", "7\n");
        Ended table = sunder("export", "--table", "records", "--acknowledged", sent, "--read-back", received);
        assertEquals(ExitCode.VALID, table.exitCode, table::err);
        assertTrue(table.out.contains("\ntopic-0,-1,5,lost,") && table.out.contains("\ntopic-0,-1,7,kept,"), table.out);
    }

    @Test
    void theReadBackOfPlainListsIsTheFinalRead() throws IOException {
        String list = file("list.txt", "7\n");
        Ended table = sunder("export", "--table", "operations", "--acknowledged", list, "--read-back", list);
        assertTrue(table.out.contains(",false,send,topic-0,-1,7,"), table.out);
        assertTrue(table.out.contains(",true,read,topic-0,-1,7,"), table.out);
    }

    @Test
    void aFailedExportKeepsTheExistingFile() throws IOException {
        String bad = file("bad.jsonl", VALID + "{}x\n");
        String target = file("target.csv", "precious");
        assertEquals(ExitCode.USAGE, sunder("export", bad, "--format", "csv", "-o", target).exitCode);
        assertEquals("precious", Files.readString(Path.of(target)));
        Ended nowhere = sunder(
                "export",
                bad,
                "--format",
                "edn",
                "-o",
                folder.resolve("no/such/place").toString());
        assertEquals(ExitCode.USAGE, nowhere.exitCode);
        assertTrue(nowhere.err.contains("cannot be written"), nowhere.err);
        try (var left = Files.list(folder)) {
            assertTrue(left.noneMatch(path -> path.toString().endsWith(".unfinished")));
        }
    }

    @Test
    void aTruncatedHistoryIsExportedWithAWarning() throws IOException {
        Ended ended = sunder("export", file("torn.jsonl", VALID + "{\"ind"), "--format", "edn");
        assertEquals(ExitCode.VALID, ended.exitCode);
        assertEquals(5, ended.out.lines().count());
        assertTrue(ended.out.contains("missing-evidence"), ended.out);
        assertTrue(ended.err.contains("warning: the history is truncated: line 5"), ended.err);
    }

    @Test
    void severalFilesEndWithATotal() throws IOException {
        String valid = file("valid.jsonl", VALID);

        String out = sunder("check", valid, valid, file("a", INVALID), file("b", ""), file("c", "{\n")).out;

        assertTrue(out.endsWith("Total: 5 histories, 2 valid, 1 invalid, 1 unknown, 1 could not be checked\n"), out);
        for (String row : List.of("valid.jsonl +VALID ", "/a +INVALID ", "/b +UNKNOWN +\\? ", "/c +ERROR +\\? ")) {
            assertTrue(out.matches("(?s).*\nhistory +result +lost .*" + row + ".*"), out);
        }
        assertFalse(sunder("check", valid).out.contains("Total:"));
    }

    @Test
    void aRunThatDidNotStartPointsToItsLog() throws IOException {
        file("sunder.log", "");

        Ended ended = sunder("check", folder.toString());

        assertEquals(ExitCode.USAGE, ended.exitCode);
        assertTrue(ended.err.contains("its cluster did not start") && ended.err.endsWith("sunder.log\n"), ended.err);
    }

    @Test
    void aScenarioIsNotTakenForABrokenHistory() throws IOException {
        for (String text : List.of("name: x\n", "# as run by: sunder run\nbrokers: 3\nname: x\n")) {
            Ended ended = sunder("check", file("scenario.yaml", text));

            assertEquals(ExitCode.USAGE, ended.exitCode);
            assertTrue(ended.err.contains("this is a scenario, not a history"), ended.err);
        }
        Ended afterAWord = sunder("check", "scenario", file("scenario.yaml", "name: x\n"));
        assertTrue(afterAWord.err.contains("sunder run --dry-run"), afterAWord.err);
    }

    @Test
    void anUnknownOperationIsNamedWhereSendsAreMissing() throws IOException {
        Ended ended = sunder("check", file("a", VALID.replace("send", "produce").replace("poll", "fetch")));

        assertEquals(ExitCode.UNKNOWN, ended.exitCode);
        assertTrue(ended.out.contains("the operations fetch, produce"), ended.out);
    }

    @Test
    void aStaleEndOffsetIsSaidToBeExclusive() {
        String out = sunder("check", "../../histories/examples/stale-end-offset.jsonl").out;

        assertTrue(out.contains("exclusive"), out);
    }

    @Test
    void theVerdictComesLastAndItsDetailsNeedVerbose() throws IOException {
        String history = file("a.jsonl", INVALID);
        String brief = sunder("check", history).out;
        String verbose = sunder("check", "--verbose", history).out;

        assertTrue(brief.startsWith("INVALID  ") && brief.contains("sunder explain " + history), brief);
        assertTrue(
                verbose.endsWith(brief.substring(brief.indexOf("\ncause"))) && verbose.contains("Anomalies"), verbose);
        assertTrue(verbose.contains("atomicity") && !brief.contains("atomicity"), brief);
        assertEquals(ExitCode.USAGE, sunder("check", "-v", "-q", history).exitCode);
    }

    @Test
    void errorsThatDifferInNumbersAreCountedUnderARealMessage() throws IOException {
        String failure = """
                {"index":%1$d,"process":%1$d,"type":"invoke","f":"send","value":[["send","a",%1$d]]}
                {"index":%2$d,"process":%1$d,"type":"fail","f":"send","value":[["send","a",%1$d]],"error":"%3$s"}
                """;
        String tail = " since the batch was created".repeat(9);
        String history = VALID
                + failure.formatted(4, 5, "Expiring 3 records for orders-0:2000 ms" + tail)
                + failure.formatted(6, 7, "Expiring 128 records for orders-11:20001 ms" + tail);

        String out = sunder("check", "--verbose", file("a.jsonl", history)).out;

        assertTrue(out.contains(" 2  Expiring 3 records for orders-0:2000 ms since"), out);
    }
}
