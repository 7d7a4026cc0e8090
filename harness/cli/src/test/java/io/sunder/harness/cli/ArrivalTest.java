package io.sunder.harness.cli;

import static io.sunder.histories.convert.DumpText.dump;
import static io.sunder.histories.convert.ImportRun.kcat;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.histories.convert.ImportFormat;
import io.sunder.histories.convert.ImportFormats;
import io.sunder.histories.history.Compression;
import io.sunder.histories.history.SavedForm;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * How a file arrives never changes its verdict, and a file that arrives in part never passes, in any format. Try more
 * forms with {@code -Dsunder.forms.rounds} and {@code -Dsunder.forms.seed}.
 */
@ResourceLock(Resources.SYSTEM_OUT)
class ArrivalTest {
    private static final int ROUNDS = Integer.getInteger("sunder.forms.rounds", 1);
    private static final String FILE = "%s";

    private static final String SENT = """
            {"timestamp":1000,"name":"producer_send_success","key":null,"value":"a","topic":"stock","partition":0,"offset":0}
            {"timestamp":1001,"name":"producer_send_success","key":null,"value":"\u00f6","topic":"stock","partition":0,"offset":1}
            {"timestamp":1002,"name":"producer_send_success","key":null,"value":"c","topic":"stock","partition":0,"offset":2}
            """;
    private static final String HISTORY = """
            {"index":0,"time":0,"process":0,"type":"invoke","f":"send","value":[["send","t-0","\u00f6"]]}
            {"index":1,"time":1,"process":0,"type":"ok","f":"send","value":[["send","t-0",[0,"\u00f6"]]]}
            {"index":2,"time":2,"process":1,"type":"invoke","f":"poll","value":[["poll"]]}
            {"index":3,"time":3,"process":1,"type":"ok","f":"poll","value":[["poll",{"t-0":[[0,"\u00f6"],[1,"\u00f6"]]}]]}
            """;
    private static final String BROKER = """
            [2025-10-16 11:00:01,000] INFO [Broker id=1] Leader t-0 with topic id None starts at leader epoch 1 from offset 0 with partition epoch 1, high watermark 0, ISR [1,2]
            [2025-10-16 11:00:09,000] WARN [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Truncating t-0 to offset 3 below high watermark 7
            """;

    private final SplittableRandom random = new SplittableRandom(Long.getLong("sunder.forms.seed", 1));
    private int directories;

    @TempDir
    private Path folder;

    private enum Way {
        PATH,
        PIPE,
        ARCHIVE_ENTRY
    }

    /** Files that do not pass. Each {@code %s} in the arguments stands for one of them. */
    private record Sample(String arguments, List<String> files) {
        Sample(String arguments, String... files) {
            this(arguments, List.of(files));
        }
    }

    /** Returns the sample of each format by its name. */
    private static Map<String, Sample> samples() {
        String kgo =
                "time=\"2024-01-01T07:06:37Z\" level=debug msg=\"Consumed %s000000.00000000000000000%d on p=0 at o=%2$d\"\n";
        String dequeue = "1\tdequeue\tRESPONSE\tSUCCESS\t%s\tk0\t1700000000008\t2\n";
        String two = FILE + " " + FILE;
        String sent = "a\n\u00f6\nc\n";
        Map<String, Sample> all = new TreeMap<>();
        all.put("history", new Sample(FILE, HISTORY));
        all.put("jepsen", new Sample(FILE, """
                {:index 0, :time 0, :type :invoke, :process 0, :f :send, :value [[:send 1 "\u00f6"]]}
                {:index 1, :time 1, :type :ok, :process 0, :f :send, :value [[:send 1 [0 "\u00f6"]]]}
                {:index 2, :time 2, :type :invoke, :process 1, :f :poll, :value [[:poll]]}
                {:index 3, :time 3, :type :ok, :process 1, :f :poll, :value [[:poll {1 [[0 "\u00f6"] [1 "\u00f6"]]}]]}
                """));
        all.put("csv", new Sample(FILE, """
                operation,key,offset,value,outcome,process,f,invoke-index,complete-index,invoke-ns,complete-ns
                send,t-0,0,\u00f6,ok,0,send,0,1,0,1
                read,t-0,0,\u00f6,ok,1,poll,2,3,2,3
                read,t-0,1,\u00f6,ok,1,poll,2,3,2,3
                """));
        all.put("kafka-verifiable", new Sample("%s --read-back %s", SENT, "a\n\u00f6\n"));
        all.put(
                "kafka-console-consumer",
                new Sample(
                        two,
                        SENT,
                        "Partition:0\tOffset:1\t\u00f6\nPartition:0\tOffset:2\tc\nPartition:0\tOffset:3\tc\n"));
        all.put("kcat", new Sample(two, SENT, kcat(0, 1, "", "\u00f6") + kcat(0, 2, "", "c") + kcat(0, 3, "", "c")));
        all.put(
                "kafka-dump-log",
                new Sample(
                        two,
                        dump().plain(0, 1, 2, 3).toString(),
                        dump().plain(0, 1, 2, 3).toString().replace("v3", "other")));
        all.put("kgo-verifier", new Sample(FILE, kgo.formatted("", 0) + kgo.formatted("ABORTED MSG: ", 1)));
        all.put("redpanda-chaos", new Sample(FILE, """
                1\t0\tstarted\tw1\tproducer
                1\t5\tmsg\t7
                1\t5\tok\t3\t7
                2\t0\tstarted\tw1\tconsumer
                2\t5\tread\t0\t3\tw1\t7
                2\t5\tviolation\tthe offset has gone back
                """));
        all.put(
                "openchaos",
                new Sample(
                        FILE,
                        "0\tenqueue\tREQUEST\tnull\t0-1\tk0\t1700000000001\n"
                                + "0\tenqueue\tRESPONSE\tSUCCESS\t0-1\tk0\t1700000000005\t4\n"
                                + dequeue.formatted("0-1") + dequeue.formatted("0-2")));
        all.put("acknowledged", new Sample("--acknowledged %s --read-back %s", sent, "a\n\u00f6\n"));
        all.put("read-back", new Sample("--acknowledged %s --read-back %s", sent, sent + "c\n"));
        all.put("partial-read-back", new Sample("--acknowledged %s --partial-read-back %s", sent, "a\n\u00f6\n"));
        all.put(
                "table",
                new Sample(
                        "--acknowledged %s --fields value=id,outcome=status --read-back %s --fields value=id",
                        "id;status\na;ok\nb;timeout\n\"\u00f6\";ok\nc;ok\n", "{\"id\":\"a\"}\n{\"id\":\"\u00f6\"}\n"));
        all.put(
                "pattern",
                new Sample(
                        "--acknowledged %s --read-back %s --pattern ^got.(?<value>.+)$", sent, "got a\ngot \u00f6\n"));
        return all;
    }

    private static Stream<String> formats() {
        return samples().keySet().stream();
    }

    @Test
    void everyFormatHasASample() {
        assertThat(samples().keySet())
                .containsAll(ImportFormats.ALL.stream().map(ImportFormat::name).toList());
    }

    @ParameterizedTest
    @MethodSource("formats")
    void theVerdictIsThatOfTheCleanFiles(String format) throws Exception {
        Sample sample = samples().get(format);
        Invocation clean = run("check --json", sample.arguments, Way.PATH, utf8(sample));
        assertThat(clean.exitCode()).as(clean.output()).isIn(ExitCode.INVALID, ExitCode.UNKNOWN);
        Iterator<SavedForm> forms = SavedForm.all(format).iterator();
        for (int round = 0; round < ROUNDS; round++) {
            for (Way way : Way.values()) {
                List<SavedForm> chosen = new ArrayList<>();
                List<byte[]> files = new ArrayList<>();
                for (String text : sample.files) {
                    chosen.add(forms.next());
                    files.add(chosen.getLast().bytes(text));
                }
                assertThat(verdict(run("check --json", sample.arguments, way, files)))
                        .as("%s of %s", way, chosen)
                        .isEqualTo(verdict(clean));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    void aTransferThatWasCutNeverPasses(String format) throws Exception {
        Sample sample = samples().get(format);
        Iterator<SavedForm> forms = SavedForm.all(format).reversed().stream()
                .filter(form -> form.compression() != Compression.PLAIN)
                .iterator();
        for (int round = 0; round < ROUNDS * sample.files.size(); round++) {
            int damaged = round % sample.files.size();
            SavedForm form = forms.next();
            byte[] whole = form.bytes(sample.files.get(damaged));
            List<byte[]> files = new ArrayList<>(utf8(sample));
            files.set(damaged, Arrays.copyOf(whole, random.nextInt(whole.length / 2, whole.length)));
            Invocation cut = run("check", sample.arguments, Way.values()[random.nextInt(Way.values().length)], files);
            assertThat(cut.exitCode())
                    .as("%s: %s", form, cut.output())
                    .isIn(ExitCode.INVALID, ExitCode.UNKNOWN, ExitCode.USAGE);
        }
    }

    @Test
    void anImportAndABrokersLogArriveInEveryWay() throws Exception {
        Iterator<SavedForm> forms = SavedForm.all("other commands").iterator();
        for (Way way : Way.values()) {
            run("import -o ~" + way + ".jsonl", FILE, way, List.of(forms.next().bytes(HISTORY)))
                    .expect(ExitCode.VALID, "4 events");
            run("report -o ~" + way + ".html", FILE, way, List.of(forms.next().bytes(BROKER)))
                    .expect(ExitCode.UNKNOWN, "t-0", "high watermark");
        }
    }

    private static List<byte[]> utf8(Sample sample) {
        return sample.files.stream()
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    private static JsonNode verdict(Invocation check) {
        String json = check.output().lines().toList().getLast();
        assertThat(json).as(check.output()).startsWith("{");
        return ((ObjectNode) JsonMapper.shared().readTree(json)).without("history");
    }

    /** Runs a command on files that have the same names in every way, because clients are named after them. */
    private Invocation run(String command, String arguments, Way way, List<byte[]> files) throws Exception {
        Path directory = Files.createDirectory(folder.resolve("arrival-" + directories++));
        List<Path> paths = new ArrayList<>();
        for (byte[] content : files) {
            Path file = directory.resolve("file-" + paths.size());
            paths.add(
                    switch (way) {
                        case PATH -> Files.write(file, content);
                        case PIPE -> pipe(file, content);
                        case ARCHIVE_ENTRY -> entry(file, content);
                    });
        }
        return Invocation.of(
                folder,
                command + " "
                        + arguments.formatted(paths.stream()
                                .map(path -> "~" + folder.relativize(path))
                                .toArray()));
    }

    private static Path pipe(Path file, byte[] content) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor())
                .isZero();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                Files.write(file, content);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return file;
    }

    private static Path entry(Path file, byte[] content) throws IOException {
        Path archive = Path.of(file + ".zip");
        try (OutputStream out = Files.newOutputStream(archive);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.putNextEntry(new ZipEntry("logs/" + file.getFileName()));
            zip.write(content);
            zip.putNextEntry(new ZipEntry("logs/other"));
        }
        return archive.resolve("logs").resolve(file.getFileName());
    }
}
