package io.sunder.harness.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.histories.history.Compression;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests that check, explain and report take logs, directories and archives. */
@ResourceLock(Resources.SYSTEM_OUT)
class HistoryInputsTest {
    private static final String VALID = """
            {"index":0,"process":1,"type":"invoke","f":"send","value":[["send","a",1]]}
            {"index":1,"process":1,"type":"ok","f":"send","value":[["send","a",[0,1]]]}
            {"index":2,"process":2,"type":"invoke","f":"poll","value":[["poll"]]}
            {"index":3,"process":2,"type":"ok","f":"poll","value":[["poll",{"a":[[0,1]]}]]}
            """;
    private static final String INVALID = VALID.replace("[[0,1]]}]]", "[[0,1],[1,99]]}]]");

    private static final String PRODUCER = """
            {"timestamp":1000,"name":"producer_send_success","key":null,"value":"0","offset":0,"topic":"a","partition":0}
            {"timestamp":1001,"name":"producer_send_success","key":null,"value":"1","offset":1,"topic":"a","partition":0}
            {"timestamp":1002,"name":"producer_send_success","key":null,"value":"2","offset":2,"topic":"a","partition":0}
            {"timestamp":1002,"name":"tool_data","sent":3,"acked":3}
            """;
    private static final String CONSUMER = """
            {"topic":"a","partition":0,"offset":0,"ts":1000,"key":null,"payload":"0"}
            {"topic":"a","partition":0,"offset":2,"ts":1002,"key":null,"payload":"2"}
            """;

    @TempDir
    private Path folder;

    @Test
    void explainTellsAnOutageIfThereIsNoAnomaly() throws IOException {
        write("valid.jsonl", VALID);
        write("slow.jsonl", Files.readString(Path.of("../../histories/examples/short-outage.jsonl")));

        sunder("explain ~slow.jsonl").expect(ExitCode.VALID);
        assertThat(verdicts(sunder("explain ~slow.jsonl --outage 1 --json")))
                .singleElement()
                .satisfies(story -> {
                    assertThat(story.at("/outage/ms").asLong()).isEqualTo(3_000);
                    assertThat(story.at("/outage/causes/0/cause/is").asString()).isEqualTo("not-known");
                    assertThat(story.get("story")).hasSize(2);
                });
        sunder("explain ~slow.jsonl --outage 2").expect(ExitCode.USAGE, "fewer than 2 outages");
        sunder("explain ~slow.jsonl --outage 0").expect(ExitCode.USAGE, "counts from 1");
        sunder("explain ~slow.jsonl --anomaly lost-write").expect(ExitCode.USAGE, "no lost-write");
        sunder("explain ~valid.jsonl").expect(ExitCode.USAGE, "has no violation");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --contract acks=1", " --contract a:retention.ms=1"})
    void logsAreMergedAsByAnImport(String options) throws IOException {
        write("logs/1-producer.log", PRODUCER);
        write("logs/2-consumer.gz", CONSUMER);
        write("logs/.DS_Store", "x");
        archive("logs.tgz", Map.of("1-producer.log", PRODUCER, "2-consumer", CONSUMER));
        sunder("import ~logs/1-producer.log ~logs/2-consumer.gz -o ~h.jsonl" + options)
                .expect(ExitCode.VALID);
        List<JsonNode> imported = verdicts(sunder("check --json ~h.jsonl --require contract"));

        for (String files : List.of("~logs/1-producer.log ~logs/2-consumer.gz", "~logs", "~logs.tgz")) {
            assertThat(verdicts(sunder("check --json " + files + options + " --require contract")))
                    .hasSize(1)
                    .isEqualTo(imported);
        }
        assertThat(verdicts(withInput(
                        "logs/2-consumer.gz", "check --json ~logs/1-producer.log - --require contract" + options)))
                .isEqualTo(imported);
    }

    @Test
    void historiesBesideLogsAreCheckedOneByOne() throws IOException {
        write("a.jsonl", VALID);
        write("b.jsonl", INVALID);
        write("p.log", PRODUCER);
        write("c.log", CONSUMER);
        sunder("export ~a.jsonl -o ~a.csv").expect(ExitCode.VALID);

        assertThat(outcomes("~a.jsonl ~p.log ~b.jsonl ~c.log ~a.csv"))
                .containsExactly("valid", "invalid", "valid", "invalid");
        sunder("explain ~a.jsonl ~b.jsonl").expect(ExitCode.USAGE, "2 histories");
    }

    @Test
    void logsAreNotJudgedWithoutAFileThatCannotBeRead() throws IOException {
        write("logs/c.log", CONSUMER);
        write("logs/p.log", PRODUCER.replace("{", ""));

        assertThat(outcomes("~logs")).containsExactly("refused");
        assertThat(outcomes("~logs/c.log ~missing.log")).containsExactly("refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run.tgz", "run.tar.gz", "run.tar.zst", "run.tar", "run.zip"})
    void anArchivedRunIsCheckedWithItsTrace(String name) throws IOException {
        String foreignTrace = "{\"format\":\"something else\"}\n";
        write("run/history.jsonl.zst", VALID);
        write("run/trace.jsonl", foreignTrace);
        archive(name, Map.of("run/history.jsonl.zst", VALID, "run/trace.jsonl", foreignTrace, "run/sunder.log", ""));

        assertThat(outcomes("~run ~" + name)).containsExactly("unknown", "unknown");
        assertThat(withInput(name, "check -").exitCode()).isEqualTo(ExitCode.UNKNOWN);
        archive(name, Map.of("history.jsonl.zst", VALID));
        assertThat(outcomes("~" + name)).containsExactly("valid");
    }

    @Test
    void aDirectoryMeansAllItsRuns() throws IOException {
        write("ci/a/20270101T000000.000Z/history.jsonl.zst", INVALID);
        Path newest =
                write("ci/a/20270102T000000.000Z/history.jsonl.zst", VALID).getParent();

        assertThat(outcomes("~ci")).containsExactly("invalid", "valid");
        assertThat(outcomes("~ci/latest")).containsExactly("valid");
        Files.createSymbolicLink(folder.resolve("ci/latest"), newest);
        assertThat(outcomes("~ci")).containsExactly("invalid", "valid");
        for (String command : List.of("report", "explain", "export", "baseline show")) {
            sunder(command + " ~ci").expect(ExitCode.USAGE, "2 histories");
        }
        sunder("report ~ci/latest").expect(ExitCode.VALID);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"b.jsonl.gz", "b.jsonl.xz", "b.edn", "history.txt", "b/test.jepsen", "b/results.edn", "a/b.jsonl"
            })
    void aFileThatMayBeAHistoryIsNotSkipped(String name) throws IOException {
        write("ci/a/history.jsonl.zst", VALID);
        write("ci/notes.txt", "nothing");
        sunder("check ~ci").expect(ExitCode.VALID, "notes.txt");

        for (String content : List.of("", "garbage\n", "\u001f\u008b\7garbage and more")) {
            Files.writeString(write("ci/" + name, ""), content, ISO_8859_1);
            assertThat(outcomes("~ci")).as(content).containsExactly("valid", "refused");
        }
    }

    @Test
    void aSecondHistoryInARunOfJepsenIsChecked() throws IOException {
        write("ci/history.edn", VALID);
        write("ci/results.edn", "{:valid? true, :op {:type :invoke}}\n");
        write("ci/consume-counts.edn", "{:distribution {1 2}}\n");
        write("ci/earlier.jsonl", INVALID);
        assertThat(outcomes("~ci")).containsExactly("valid", "invalid");
    }

    @Test
    void aLogWhoseRecordsComeLateIsNotSkipped() throws IOException {
        write("ci/a.jsonl", VALID);
        write("ci/producer.log", "the broker is not available\n".repeat(10_000) + PRODUCER);
        assertThat(outcomes("~ci")).containsExactly("valid", "refused");
    }

    @Test
    void theLogOfSeveralPodsIsNotSkipped() throws IOException {
        write("ci/kcat.json", CONSUMER);
        write("ci/pods.log", PRODUCER.replaceAll("(?m)^", "[pod/a/c] ") + PRODUCER.replaceAll("(?m)^", "[pod/b/c] "));

        sunder("check ~ci").expect(ExitCode.USAGE, "several containers");
    }

    @Test
    void eachTestOfDucktapeIsOneHistory() throws IOException {
        for (String test : List.of("results/1/", "results/2/")) {
            write(test + "test_log.info", "[INFO  - 2027-01-15 08:00:03,000 - runner_client]: PASS\n");
            write(test + "KafkaService-0-1/worker1/server.log", "[2027-01-15 07:59:58,000] INFO started\n");
            write(test + "VerifiableProducer-0-2/worker2/verifiable_producer.stdout", PRODUCER);
            write(test + "VerifiableProducer-0-2/worker2/verifiable_producer.stderr", "");
            write(test + "kcat.json", test.contains("1") ? CONSUMER : CONSUMER.replace("2", "1"));
        }

        assertThat(outcomes("~results")).containsExactly("invalid", "unknown");
        sunder("check ~results/1").expect(ExitCode.INVALID, "server.log");
    }

    @Test
    void aListIsNotCheckedApartFromAHistory() throws IOException {
        write("a.jsonl", VALID);
        write("read", "2\n");

        sunder("check ~a.jsonl --read-back ~read").expect(ExitCode.USAGE, "cannot be merged");
    }

    @Test
    void jepsensOtherFilesAreNamed() throws IOException {
        write("run/jepsen.log", "2027-01-15 08:00:00,000{GMT}\tINFO\t[main] jepsen.core: Running test\n");
        write("run/test.jepsen", "JEPSEN\0\0\0\1");
        write("run/history.txt", "1\t:invoke\t:send\t[[:send 1 1]]\n");
        write("run/net-journal/0.fressian", "\u00efev");

        for (String file : List.of("", "/jepsen.log", "/test.jepsen", "/history.txt", "/net-journal/0.fressian")) {
            sunder("check ~run" + file).expect(ExitCode.USAGE, "needs the history.edn");
        }
    }

    @Test
    void aLinkedRunIsCheckedOnce() throws IOException {
        write("ci/a/history.jsonl", VALID);
        write("elsewhere/history.jsonl", INVALID);
        Files.createSymbolicLink(folder.resolve("ci/b"), folder.resolve("elsewhere"));
        Files.createSymbolicLink(folder.resolve("ci/c"), folder.resolve("ci/a"));

        assertThat(outcomes("~ci")).containsExactly("valid", "invalid");
    }

    @Test
    void aRunDoesNotHideTheEvidenceBesideIt() throws IOException {
        write("ci/a/history.jsonl.zst", VALID);
        write("ci/a/sunder.log", "");
        write("ci/a/slice.jsonl", INVALID);
        write("ci/notes.txt", "nothing");
        write("ci/replay.json", "{\"format\":\"sunder-replay/1\"}");
        assertThat(outcomes("~ci")).containsExactly("valid");

        write("ci/b/trace.jsonl.zst", "");
        write("ci/incident.jsonl", INVALID);
        archive("ci/more.tgz", Map.of("history.jsonl", INVALID));
        assertThat(outcomes("~ci")).containsExactly("valid", "refused", "invalid", "refused");

        Files.delete(folder.resolve("ci/more.tgz"));
        write("ci/logs/1-producer.log", PRODUCER);
        write("ci/logs/2-consumer.log", CONSUMER);
        assertThat(outcomes("~ci")).containsExactly("valid", "refused", "invalid", "invalid");
    }

    @Test
    void aHistoryDoesNotHideASecondOneOrADamagedOne() throws IOException {
        write("ci/a/history.jsonl.zst", VALID);
        write("ci/a/history.edn", INVALID);
        write("ci/console.log", "checking\n{\"format\":\"sunder-verdict/1\"}\n");
        assertThat(outcomes("~ci/a")).containsExactly("valid", "invalid");

        write("ci/damaged.jsonl", "garbage\n" + INVALID);
        assertThat(outcomes("~ci")).containsExactly("valid", "invalid", "refused");

        write("ci/a/sunder.log", "");
        assertThat(outcomes("~ci")).containsExactly("valid", "refused");
    }

    @Test
    void aCommandForOneHistoryTakesAShrunkRunAsOne() throws IOException {
        write("retry/1/sunder.log", "");
        write("retry/1/history.jsonl", INVALID);
        write("retry/1/shrink/history.jsonl", VALID);

        sunder("export ~retry --table records").expect(ExitCode.VALID, "a,1,99,");
        assertThat(outcomes("~retry")).containsExactly("invalid", "valid");

        write("retry/2/history.jsonl", VALID);
        sunder("export ~retry --table records").expect(ExitCode.USAGE, "there are 3 histories");
    }

    @Test
    void concatenatedArchivesAreRefused() throws IOException {
        Path both = archive("a.tgz", Map.of("a/history.jsonl", VALID));
        byte[] second = Files.readAllBytes(archive("b.tgz", Map.of("b/history.jsonl", INVALID)));
        Files.write(both, second, StandardOpenOption.APPEND);

        sunder("check ~a.tgz").expect(ExitCode.USAGE, "data after its end");
    }

    @Test
    void eachRunOfAnArtifactIsChecked() throws IOException {
        archive(
                "ci.zip",
                Map.of(
                        "summary.json", "{}",
                        "a/20270101T000000.000Z/history.jsonl.zst", INVALID,
                        "a/20270102T000000.000Z/history.jsonl.zst", VALID,
                        "a/20270102T000000.000Z/fault-free/history.jsonl.zst", VALID,
                        "b/20270103T000000.000Z/sunder.log", "the cluster did not start"));

        assertThat(outcomes("~ci.zip")).containsExactly("invalid", "valid", "refused");
        assertThat(outcomes("~ci.zip/a/20270101T000000.000Z/history.jsonl.zst ~ci.zip/c ~ci.zip/../x"))
                .containsExactly("invalid", "refused", "refused");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~p.log ~c.log --contract acks=all",
                "--acknowledged ~sent --read-back ~read",
                "~one.tgz",
                "~two.zip"
            })
    void theSuggestedCommandsWork(String arguments) throws IOException {
        write("p.log", PRODUCER);
        write("c.log", CONSUMER);
        write("sent", "1\n2\n");
        write("read", "1\n");
        archive("one.tgz", Map.of("run/history.jsonl.zst", INVALID, "run/scenario.yaml", "name: a\n"));
        archive("two.zip", Map.of("a/history.jsonl.zst", INVALID, "b/history.jsonl.zst", VALID));

        Invocation checked = sunder("check " + arguments);
        String words = Pattern.compile("sunder explain (.*?)(?: +# .*| {2,}.*)?$", Pattern.MULTILINE)
                .matcher(checked.output())
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(checked.output()))
                .group(1);

        checked.expect(ExitCode.INVALID, "sunder report open " + words);
        sunder("check " + words + " --verbose").expect(ExitCode.INVALID);
        sunder("explain " + words).expect(ExitCode.VALID);
        Invocation reported = sunder("report " + words);
        reported.expect(ExitCode.VALID);
        Path report = Path.of(reported.output().lines().reduce("", (earlier, last) -> last));
        assertThat(report).hasParent(folder.toRealPath());
        assertThat(Files.readString(report)).doesNotContain("sunder-input");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.tar", "a.tgz", "a.tar.zst", "a.zip"})
    void aTruncatedArchiveIsRefused(String name) throws IOException {
        byte[] whole = Files.readAllBytes(archive(name, Map.of("a/history.jsonl", VALID, "b/history.jsonl", INVALID)));

        // The first run ends at byte 1,024 of a tar file. Without a whole block, zstd data looks like a cut history.
        for (int length : new int[] {Math.min(1024, whole.length - 3), Math.min(1100, whole.length / 2)}) {
            Files.write(folder.resolve(name), Arrays.copyOf(whole, length));
            assertThat(outcomes("~" + name))
                    .singleElement()
                    .isIn("refused", name.endsWith(".zst") ? "unknown" : "refused");
        }
    }

    @Test
    void aZipFileWithAWrongChecksumIsRefused() throws IOException {
        Path zip = archive("a.zip", Map.of("history.jsonl", VALID));
        byte[] bytes = Files.readAllBytes(zip);
        bytes[new String(bytes, ISO_8859_1).indexOf("\"process\":2") + 10]++;
        Files.write(zip, bytes);

        sunder("check ~a.zip").expect(ExitCode.USAGE, "checksum");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.tar", "a.zip"})
    void noEntryIsWrittenOutsideTheArchive(String name) throws IOException {
        Path outside = folder.resolve("escaped");
        for (String entry : List.of(outside.toString(), "a/" + "../".repeat(12) + outside)) {
            archive(name, Map.of("history.jsonl", VALID, entry, "x"));
            sunder("check ~" + name).expect(ExitCode.USAGE, "outside the archive");
            assertThat(outside).doesNotExist();
        }
    }

    @Test
    void linksAreNotFollowed() throws IOException {
        Path elsewhere = write("elsewhere/history.jsonl", VALID);
        try (TarArchiveOutputStream tar = tar("a.tar")) {
            for (byte type : new byte[] {TarConstants.LF_SYMLINK, TarConstants.LF_LINK}) {
                TarArchiveEntry link = new TarArchiveEntry("link" + type + "/history.jsonl", type);
                link.setLinkName(elsewhere.toString());
                tar.putArchiveEntry(link);
                tar.closeArchiveEntry();
            }
        }
        sunder("check ~a.tar").expect(ExitCode.USAGE, "contains no run");
    }

    @Test
    void aBombIsRefused() throws IOException {
        try (TarArchiveOutputStream tar = tar("bomb.tar.zst")) {
            TarArchiveEntry entry = new TarArchiveEntry("history.jsonl");
            entry.setSize(257L << 20);
            tar.putArchiveEntry(entry);
            byte[] zeros = new byte[1 << 20];
            for (int i = 0; i < 257; i++) {
                tar.write(zeros);
            }
            tar.closeArchiveEntry();
        }
        sunder("check ~bomb.tar.zst").expect(ExitCode.USAGE, "expands to more than");
    }

    private Invocation sunder(String line) {
        return Invocation.of(folder, line);
    }

    private Invocation withInput(String file, String line) throws IOException {
        InputStream in = System.in;
        try {
            System.setIn(new ByteArrayInputStream(Files.readAllBytes(folder.resolve(file))));
            return sunder(line);
        } finally {
            System.setIn(in);
        }
    }

    private List<String> outcomes(String arguments) {
        return verdicts(sunder("check --json " + arguments)).stream()
                .map(verdict -> verdict.get("verdict").asString())
                .toList();
    }

    /** Returns the verdicts without the names of their histories. */
    private static List<JsonNode> verdicts(Invocation checked) {
        return checked.output()
                .lines()
                .filter(line -> line.startsWith("{"))
                .map(line -> line.replace("standard input", "2-consumer")) // a client is named after its file
                .<JsonNode>map(line -> ((ObjectNode) JsonMapper.shared().readTree(line)).without("history"))
                .toList();
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        try (OutputStream out = Compression.of(file).compress(Files.newOutputStream(file))) {
            out.write(text.getBytes(UTF_8));
        }
        return file;
    }

    private TarArchiveOutputStream tar(String name) throws IOException {
        Compression compression = Compression.of(Path.of(name.replace(".tgz", ".gz")));
        TarArchiveOutputStream tar =
                new TarArchiveOutputStream(compression.compress(Files.newOutputStream(folder.resolve(name))));
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        return tar;
    }

    private Path archive(String name, Map<String, String> files) throws IOException {
        if (name.endsWith(".zip")) {
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
                zip.setLevel(Deflater.NO_COMPRESSION);
                for (Map.Entry<String, String> file : new TreeMap<>(files).entrySet()) {
                    zip.putNextEntry(new ZipEntry(file.getKey()));
                    zip.write(file.getValue().getBytes(UTF_8));
                }
            }
        } else {
            try (TarArchiveOutputStream tar = tar(name)) {
                for (Map.Entry<String, String> file : new TreeMap<>(files).entrySet()) {
                    TarArchiveEntry entry = new TarArchiveEntry(file.getKey(), true);
                    entry.setSize(file.getValue().length());
                    tar.putArchiveEntry(entry);
                    tar.write(file.getValue().getBytes(UTF_8));
                    tar.closeArchiveEntry();
                }
            }
        }
        return folder.resolve(name);
    }
}
