package io.sunder.histories.convert;

import static io.sunder.histories.convert.DumpText.dump;
import static io.sunder.histories.convert.ImportRun.console;
import static io.sunder.histories.convert.ImportRun.kcat;
import static io.sunder.histories.convert.ImportRun.producer;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.sunder.histories.Histories;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.Compression;
import io.sunder.histories.history.DetectableDamage;
import io.sunder.histories.history.DetectableDamage.Tally;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.JsonNodeFactory;

/** Detectable removal or damage never turns an invalid or unknown verdict into valid, whichever reader meets it. */
class LessEvidenceTest {
    private static final int ROUNDS = Integer.getInteger("sunder.damage.rounds", 1);
    private static final List<ExportFormat> FORMATS = List.of(ExportFormat.values());
    private static final int ROUNDS_OF_LOGS = 8;
    private static final String LINE_OF_RECORD = "(?m)^(?=\\{.*\"offset\"|time=.*Consumed)";

    private final SplittableRandom random = new SplittableRandom(Long.getLong("sunder.damage.seed", 1));
    private final Tally tally = new Tally();

    @TempDir
    Path folder;

    private static List<Path> failingExamples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("examples"))) {
            return files.filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .filter(file -> Histories.check(file).outcome() != Outcome.VALID)
                    .toList();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"JSONL", "EDN"})
    void inAHistory(ExportFormat format) throws IOException {
        for (Path example : failingExamples()) {
            String text = Files.readString(exported(example, format));
            for (int round = 0; round < ROUNDS; round++) {
                for (Map.Entry<String, byte[]> damage :
                        DetectableDamage.ofHistory(text, random).entrySet()) {
                    Path file = Files.write(folder.resolve("damaged." + format), damage.getValue());
                    tally.check(example.toString(), damage.getKey(), () -> file);
                    ExportFormat other = FORMATS.get(random.nextInt(FORMATS.size()));
                    tally.check(
                            example.toString(),
                            damage.getKey() + ", converted",
                            () -> imported(List.of(exported(file, other))));
                }
            }
        }
        tally.requireNoPass(200);
    }

    @Test
    void inCsv() throws IOException {
        for (Path example : failingExamples()) {
            String text = Files.readString(exported(example, ExportFormat.CSV));
            Map<String, byte[]> damaged = cuts(text);
            damaged.put(
                    "details removed",
                    bytes(text.replaceAll("(?m)^(?:header|event),.*\n", "")
                            .replaceAll("(?m)^((?:[^,\n]*,){10}[^,\n]*),.*$", "$1")));
            checkImports(example.toString(), List.of(), damaged);
        }
        tally.requireNoPass(50);
    }

    /** The last log of each incident is damaged, and its last lines show the problem. */
    private static Map<String, List<String>> incidents() {
        String replica = dump().plain(0, 1, 2, 3).toString();
        String kgo =
                "time=\"2024-01-01T07:06:37Z\" level=debug msg=\"Consumed %s000000.00000000000000000%d on p=0 at o=%2$d\"\n";
        String dequeue = "1\tdequeue\tRESPONSE\tSUCCESS\t%s\tk0\t1700000000008\t2\n";
        return new TreeMap<>(Map.of(
                "kafka-verifiable",
                List.of(
                        console("0=v0", "1=v1", "2=v2"),
                        producer(4, 1).replace(ImportRun.TOOL_DATA, "")
                                + "{\"timestamp\":2000,\"name\":\"tool_data\",\"sent\":4,\"acked\":4}\n"),
                "kafka-console-consumer",
                List.of(producer(3, 1), console("0=v0", "1=v1", "2=v2", "3=v2") + "Processed a total of 4 messages\n"),
                "kcat",
                List.of(producer(2, 1), kcat(0, 0, "", "v0") + kcat(0, 1, "", "v1") + kcat(0, 2, "", "v1")),
                "kafka-dump-log",
                List.of(dump().idempotent(0, 0)
                        .idempotent(1, 1)
                        .idempotent(2, 2)
                        .idempotent(3, 2)
                        .toString()),
                "two dumps",
                List.of(replica, dump().plain(0, 1, 2).record(3, "other").toString()),
                "kgo-verifier",
                List.of(kgo.formatted("", 0) + kgo.formatted("", 1) + kgo.formatted("ABORTED MSG: ", 2)),
                "redpanda-chaos",
                List.of("""
                        1\t0\tstarted\tw1\tproducer
                        1\t5\tmsg\t7
                        1\t5\tok\t3\t7
                        2\t0\tstarted\tw1\tconsumer
                        2\t5\tread\t0\t3\tw1\t7
                        2\t5\tviolation\tthe offset has gone back
                        """),
                "openchaos",
                List.of("0\tenqueue\tREQUEST\tnull\t0-1\tk0\t1700000000001\n"
                        + "0\tenqueue\tRESPONSE\tSUCCESS\t0-1\tk0\t1700000000005\t4\n"
                        + dequeue.formatted("0-1") + dequeue.formatted("0-2"))));
    }

    @Test
    void inLogsAndDumps() throws IOException {
        for (Map.Entry<String, List<String>> incident : incidents().entrySet()) {
            List<Path> files = new ArrayList<>();
            for (String text : incident.getValue()) {
                files.add(Files.writeString(folder.resolve("log-" + files.size()), text));
            }
            Path whole = imported(files);
            assertNotEquals(Outcome.VALID, Histories.check(whole).outcome(), incident.getKey());
            String history = Files.readString(whole);
            String text = Files.readString(files.remove(files.size() - 1));
            for (int round = 0; round < ROUNDS * ROUNDS_OF_LOGS; round++) {
                checkImports(incident.getKey(), files, ofLog(text, files.isEmpty()));
                tally.check(
                        incident.getKey(),
                        "import cut between lines",
                        () -> Files.writeString(whole, DetectableDamage.cutBetweenLines(history, 4, random)));
            }
        }
        tally.requireNoPass(200);
    }

    private Map<String, byte[]> ofLog(String text, boolean alone) throws IOException {
        Map<String, byte[]> damaged = cuts(text);
        Map<String, Optional<String>> edits = new TreeMap<>();
        edits.put("interleaved", DetectableDamage.replaceOne(text, LINE_OF_RECORD, "[main] INFO closing", random));
        edits.put("record of a batch removed", DetectableDamage.replaceOne(text, "(?m)^\\| offset.*\n", "", random));
        edits.put("directory renamed", DetectableDamage.replaceOne(text, "/stock-0/", "/broker-2/", random));
        edits.put(
                "counted line removed",
                DetectableDamage.replaceOne(text, "(?m)^.*(?:Offset:\\d|send_success).*\n", "", random));
        if (alone && text.startsWith("Dumping")) {
            edits.put("one dump cut between lines", Optional.of(DetectableDamage.cutBetweenLines(text, 4, random)));
        }
        edits.forEach((kind, edit) -> edit.ifPresent(changed -> damaged.put(kind, bytes(changed))));
        return damaged;
    }

    @Test
    void inAListOfValues() throws IOException {
        Path readBack = Files.writeString(folder.resolve("read"), "10\n15\n20\n25\n30\n35\n40\n");
        for (int round = 0; round < ROUNDS * ROUNDS_OF_LOGS; round++) {
            Path acknowledged = Files.write(
                    folder.resolve("acknowledged"),
                    DetectableDamage.cutInTransfer(
                            Files.readString(readBack) + "45\n50\n55\n", Compression.GZIP, random));
            tally.check(
                    "a list",
                    "gzip cut",
                    () -> imported(new HistoryImport.Sources(
                            List.of(),
                            List.of(
                                    new ListFile(
                                            ListFile.Kind.ACKNOWLEDGED,
                                            HistorySource.of(acknowledged),
                                            Optional.empty()),
                                    new ListFile(
                                            ListFile.Kind.READ_BACK, HistorySource.of(readBack), Optional.empty())))));
        }
        tally.requireNoPass(ROUNDS_OF_LOGS);
    }

    private Map<String, byte[]> cuts(String text) throws IOException {
        return new TreeMap<>(Map.of(
                "cut inside a line", bytes(DetectableDamage.cutInsideALine(text, random)),
                "gzip cut", DetectableDamage.cutInTransfer(text, Compression.GZIP, random),
                "zstd cut", DetectableDamage.cutInTransfer(text, Compression.ZSTD, random)));
    }

    private void checkImports(String origin, List<Path> intact, Map<String, byte[]> damaged) throws IOException {
        for (Map.Entry<String, byte[]> damage : damaged.entrySet()) {
            List<Path> files = new ArrayList<>(intact);
            files.add(Files.write(folder.resolve("damaged"), damage.getValue()));
            tally.check(origin, damage.getKey(), () -> imported(files));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Path exported(Path history, ExportFormat format) throws IOException {
        Path file = folder.resolve("exported." + format);
        try (Writer out = Files.newBufferedWriter(file)) {
            HistoryExport.export(HistorySource.of(history), format, out);
        }
        return file;
    }

    private Path imported(List<Path> files) throws IOException {
        return imported(
                new HistoryImport.Sources(files.stream().map(HistorySource::of).toList()));
    }

    private Path imported(HistoryImport.Sources sources) throws IOException {
        Path file = folder.resolve("imported.jsonl");
        try (Writer out = Files.newBufferedWriter(file)) {
            HistoryImport.run(sources, JsonNodeFactory.instance.objectNode(), out);
        }
        return file;
    }
}
