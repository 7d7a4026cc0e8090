package io.sunder.histories.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Compression;
import io.sunder.histories.history.Contract;
import io.sunder.histories.verdict.Verdict;
import io.sunder.testkit.history.HistoryGenerator;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.spark.launcher.JavaModuleOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Submits the job's jar once, to a local cluster of three executor processes. {@code -Dsunder.spark.histories=DIR} adds
 * the histories in a directory.
 */
@Tag("spark")
class CheckJobIT {
    private static final String QUICK_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    @TempDir
    Path folder;

    /** Maps each job argument to a single file with the same history. */
    private final Map<Path, Path> histories = new LinkedHashMap<>();

    /** Maps each job argument to a part of the expected error message. */
    private final Map<Path, String> refused = new LinkedHashMap<>();

    @Test
    void givesTheVerdictsOfCheckAndRefusesWhatIsNotOneHistory() throws Exception {
        for (String examples : List.of(
                "../examples", "../examples-large", System.getProperty("sunder.spark.histories", "../examples"))) {
            try (Stream<Path> files = Files.walk(Path.of(examples).toRealPath())) {
                files.filter(file -> file.toString().matches(".*\\.(jsonl|edn)(\\.zst|\\.gz)?"))
                        .filter(file -> !file.endsWith("trace.jsonl.zst"))
                        .forEach(file -> histories.put(file, file));
            }
        }
        assertTrue(histories.size() > 50);
        applications();
        manyKeys();
        manyFiles();
        List<Path> all = Stream.concat(histories.keySet().stream(), refused.keySet().stream())
                .toList();

        String said = submit(all);

        for (int i = 0; i < all.size(); i++) {
            Path history = all.get(i);
            Path verdict = folder.resolve("out/" + (i + 1) + "/verdict.json");
            assertEquals(histories.containsKey(history), Files.exists(verdict), () -> history + "\n" + said);
            if (refused.containsKey(history)) {
                assertTrue(said.contains(refused.get(history)), () -> history + "\n" + said);
            } else {
                assertEquals(
                        HistoryCheck.check(histories.get(history)).toPrettyJson() + "\n", Files.readString(verdict));
            }
        }
        assertTrue(said.contains("3 task(s): checking"), said);
        try (Stream<Path> left = Files.walk(folder.resolve("out"))) {
            assertFalse(left.anyMatch(file -> file.toString().contains("_packed")));
        }
    }

    /** The job's jar must contain the checker of the extension. */
    private void applications() throws IOException {
        Path recorded = Path.of("../../harness/testkit/src/test/resources/io/sunder/testkit")
                .toRealPath();
        Stream.of(
                        "corpus/recorded/careless-application.jsonl.zst",
                        "corpus/recorded/hanging-application.jsonl.zst",
                        "planted/runs/application/history.jsonl.zst")
                .map(recorded::resolve)
                .forEach(file -> histories.put(file, file));
    }

    /**
     * Most examples have one partition and need one task. These have several, with random contracts and transactions.
     */
    private void manyKeys() throws IOException {
        for (int seed = 0; seed < 8; seed++) {
            HistoryShape drawn = HistoryShape.generate(seed, 150);
            Path file = folder.resolve("keys-" + seed);
            HistoryGenerator.generate(new HistoryShape(seed, drawn.contract(), 6, 150, drawn.transactions(), true))
                    .write(file);
            histories.put(file, Files.write(file, misread(file)));
        }
    }

    /** Returns the lines of a history with phantoms and missing records. */
    private static List<String> misread(Path history) throws IOException {
        return Files.readAllLines(history).stream()
                .map(line -> line.contains("\"poll\"") ? line.replace("7]", "70]") : line)
                .toList();
    }

    /** Adds one history that is split into files in several ways. */
    private void manyFiles() throws IOException {
        Path whole = folder.resolve("drawn");
        HistoryGenerator.generate(new HistoryShape(1, Contract.strictest(), 5, 400, false, true))
                .write(whole);
        List<String> lines = misread(whole);
        Files.write(whole, lines);
        assertEquals(Verdict.Outcome.INVALID, HistoryCheck.check(whole).outcome());
        List<String> begin = lines.subList(0, 100);
        List<String> middle = lines.subList(100, 200);
        List<String> end = lines.subList(200, lines.size());
        histories.put(whole, whole);
        histories.put(
                files(
                        "parts/drawn",
                        Map.of(
                                "9.zst",
                                begin,
                                "10.gz",
                                middle,
                                "11",
                                end,
                                "12",
                                List.of(),
                                "_SUCCESS",
                                List.of("yes"))),
                whole);
        Path torn = Files.writeString(folder.resolve("torn"), Files.readString(whole) + "{\"ind");
        histories.put(torn, torn);
        refused.put(
                files("gap", Map.of("a", begin, "c", end)),
                "gap/c: begins with index 199, expected 99; a file before it is missing");
        refused.put(files("late", Map.of("b", middle, "c", end)), "late/b: begins with index 99, expected 0");
        refused.put(files("twice", Map.of("a", begin, "b", begin)), "expected 99; the files overlap");
        refused.put(
                files("headers", Map.of("a", begin, "b", List.of(lines.get(0).replace("generator", "other")))),
                "has a different header than");
        refused.put(
                files("again", Map.of("a", List.of(lines.get(1), lines.get(1)))),
                "again/a, line 2: index 0 does not increase");
        refused.put(files("words", Map.of("a", List.of("{no JSON}"))), "words/a, line 1: is not valid JSON");
        refused.put(folder.resolve("nothing*"), "nothing*: there is no such file");
    }

    private Path files(String name, Map<String, List<String>> lines) throws IOException {
        Path parts = Files.createDirectories(folder.resolve(name));
        for (Map.Entry<String, List<String>> part : lines.entrySet()) {
            Path file = parts.resolve(part.getKey());
            try (OutputStream out = Compression.of(file).compress(Files.newOutputStream(file))) {
                for (String line : part.getValue()) {
                    out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        return parts;
    }

    /** Does the equivalent of the spark-submit script, and returns the output. */
    private String submit(List<Path> arguments) throws IOException, InterruptedException {
        Path home = Path.of("target/spark-home").toAbsolutePath();
        List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-cp", home + "/jars/*"));
        command.addAll(List.of((JavaModuleOptions.defaultModuleOptions() + " " + QUICK_START
                        + " org.apache.spark.deploy.SparkSubmit --master local-cluster[3,1,2048]")
                .split(" ", -1)));
        Stream.of(
                        "ui.enabled=false",
                        "log.level=WARN",
                        "default.parallelism=3",
                        "executor.extraJavaOptions=" + QUICK_START)
                .forEach(setting -> command.addAll(List.of("--conf", "spark." + setting)));
        command.addAll(List.of("target/sunder-spark.jar", "--piece-bytes=3000", "--out=" + folder.resolve("out")));
        arguments.forEach(history -> command.add(history.toString()));
        Path log = Path.of("target/spark-submit.log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "SPARK_HOME", home.toString(), "SPARK_SCALA_VERSION", "2.13", "SPARK_LOCAL_IP", "127.0.0.1"));
        Process job = builder.start();
        try {
            assertTrue(job.waitFor(15, TimeUnit.MINUTES), "the job did not end; see " + log);
        } finally {
            job.descendants().forEach(ProcessHandle::destroyForcibly);
            job.destroyForcibly();
        }
        String said = Files.readString(log);
        assertEquals(Verdict.Outcome.INVALID.exitCode(), job.exitValue(), said);
        return said;
    }
}
