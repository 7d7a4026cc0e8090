package io.sunder.broker.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Runs an external program to completion and captures its output and exit code. */
final class OwnProcess {
    private static final int LIMIT_SECONDS = 90;
    private static final AtomicBoolean ARCHIVED = new AtomicBoolean();

    private OwnProcess() {}

    /**
     * The result of a run.
     *
     * @param text standard output, followed by standard error
     */
    record Output(int code, String text) {
        /** Asserts that the program succeeded, and returns its output. */
        String succeeded() {
            assertEquals(0, code, text);
            return text;
        }
    }

    /** Runs a Kafka tool by its main class, in a JVM with this test's class path. */
    static Output kafkaTool(String input, String mainClass, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                // The first JVM writes a class data archive, which halves the startup time of the others.
                (ARCHIVED.getAndSet(true) ? "-XX:SharedArchiveFile" : "-XX:ArchiveClassesAtExit") + "=target/tools.jsa",
                "-Xlog:disable",
                "-cp",
                Arrays.stream(System.getProperty("java.class.path").split(":", -1))
                        .filter(entry -> entry.endsWith(".jar"))
                        .collect(Collectors.joining(":")),
                "org.apache.kafka.tools." + mainClass));
        command.addAll(List.of(arguments));
        return run(input, command);
    }

    /** Runs a program. Kills it and fails the test if it takes longer than 90 seconds. */
    static Output run(String input, List<String> command) throws Exception {
        Path in = file(input);
        Path out = file("");
        Path err = file("");
        Process process = new ProcessBuilder(command)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            boolean ended = process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
            String text = Files.readString(out) + Files.readString(err);
            if (!ended) {
                throw new AssertionError(command.get(command.size() - 1) + " ... did not exit; output:\n" + text);
            }
            return new Output(process.exitValue(), text);
        } finally {
            process.destroyForcibly();
            for (Path each : List.of(in, out, err)) {
                Files.deleteIfExists(each);
            }
        }
    }

    private static Path file(String content) throws IOException {
        return Files.write(Files.createTempFile("sunder-tool", ".txt"), content.getBytes(StandardCharsets.UTF_8));
    }
}
