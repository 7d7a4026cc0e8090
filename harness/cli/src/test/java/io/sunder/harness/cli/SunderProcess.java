package io.sunder.harness.cli;

import io.sunder.harness.report.HtmlTemplates;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assertions;

/** Runs the {@code sunder} command in its own JVM, with real exit codes and signals. */
public final class SunderProcess implements AutoCloseable {
    /**
     * A send rate for tests where load does not matter: a cluster needs half a CPU at this rate, and nearly two at 500.
     */
    public static final String LIGHT = "--rate=50";

    private static final List<String> CLASSES = classes();

    private final Process process;
    private final Path output;

    private SunderProcess(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** Starts the command in a directory, with its output redirected to a file there. */
    public static SunderProcess start(Path folder, String... arguments) throws IOException {
        return start(folder, Map.of(), arguments);
    }

    /** Starts the command with additional environment variables. */
    public static SunderProcess start(Path folder, Map<String, String> environment, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(defaultSignals());
        command.addAll(command(List.of(arguments)));
        return start(folder, command);
    }

    /** Starts the command on a pseudo-terminal of 80 columns, which {@code script} from util-linux provides. */
    public static SunderProcess startOnTerminal(Path folder, String... arguments) throws IOException {
        List<String> options = new ArrayList<>(CLASSES);
        options.addAll(List.of("-Dsunder.terminal=true", "-Dsunder.columns=80", "-Dsunder.rows=24"));
        String java = command(options, List.of(arguments)).stream()
                .map(HtmlTemplates::shellQuote)
                .collect(Collectors.joining(" "));
        String shell = "stty columns 80 rows 24; TERM=xterm exec " + java;
        return start(folder, List.of("env", "SHELL=/bin/sh", "script", "-qefc", shell, "/dev/null"));
    }

    private static SunderProcess start(Path folder, List<String> command) throws IOException {
        Path output = Files.createTempFile(folder, "output", ".txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return new SunderProcess(process, output);
    }

    /** Returns the command line that starts Sunder in a new JVM. */
    public static List<String> command(List<String> arguments) {
        return command(CLASSES, arguments);
    }

    private static List<String> command(List<String> options, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dsunder.home="
                        + Path.of(System.getProperty("sunder.home", "../.."))
                                .toAbsolutePath()
                                .normalize()));
        command.addAll(options);
        command.add(Main.class.getName());
        command.addAll(arguments);
        return command;
    }

    /**
     * Returns the class path options. With a packaged harness they include a class data archive, which saves 3 s per
     * run. The first tier has too few runs to repay it.
     */
    private static List<String> classes() {
        String all = System.getProperty("java.class.path");
        boolean firstTier = System.getProperty("groups") == null;
        if (firstTier
                || !Main.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath()
                        .endsWith(".jar")) {
            return List.of("-cp", all);
        }
        List<String> jars = Arrays.stream(all.split(":", -1))
                .filter(entry -> entry.endsWith(".jar"))
                .toList();
        File archive = new File("target/tests.jsa").getAbsoluteFile();
        if (jars.stream().anyMatch(jar -> new File(jar).lastModified() > archive.lastModified())) {
            List<String> training = command(
                    List.of("-cp", String.join(":", jars), "-XX:ArchiveClassesAtExit=" + archive),
                    List.of(
                            "run",
                            "vacuous",
                            "--target=target-broker",
                            "--time-limit=3s",
                            "--store=target/training",
                            LIGHT));
            try {
                new ProcessBuilder(training)
                        .redirectErrorStream(true)
                        .redirectOutput(new File("target/training.log"))
                        .start()
                        .onExit()
                        .orTimeout(3, TimeUnit.MINUTES)
                        .join();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return List.of("-cp", String.join(":", jars), "-XX:SharedArchiveFile=" + archive, "-Xlog:disable");
    }

    /** Restores default signal handling: a background build ignores terminal signals, and its children inherit that. */
    private static List<String> defaultSignals() throws IOException {
        List<String> prefix = List.of("env", "--default-signal=INT,HUP");
        List<String> probe = new ArrayList<>(prefix);
        probe.add("true");
        try {
            return new ProcessBuilder(probe).start().waitFor() == 0 ? prefix : List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** Runs the command and waits for it to exit. */
    public static Ended run(Path folder, Duration limit, String... arguments) throws IOException, InterruptedException {
        try (SunderProcess sunder = start(folder, arguments)) {
            return sunder.await(limit);
        }
    }

    /** The exit code and output of a finished command. */
    public record Ended(int exitCode, String output) {}

    public Ended await(Duration limit) throws IOException, InterruptedException {
        if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            Assertions.fail("still running after " + limit + ":\n" + output());
        }
        return new Ended(process.exitValue(), output());
    }

    public String output() throws IOException {
        return Files.readString(output);
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Sends a signal, such as {@code INT}. */
    public void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("/bin/sh", "-c", "kill -" + name + " " + process.pid())
                .start()
                .waitFor();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
