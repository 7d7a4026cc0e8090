package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.LogTail;
import io.sunder.harness.runtime.process.OrphanGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A shell command of the user that ends by itself. Its latest input, output and errors are kept in the files {@code
 * NAME.in}, {@code NAME.out} and {@code NAME.log}, next to the shared directory.
 *
 * @param name describes the setting that has the command
 */
public record ShellCommand(
        String name,
        String command,
        ApplicationEnvironment environment,
        Map<String, String> variables,
        Duration timeout) {
    private static final Duration STOP_CHECK_INTERVAL = Duration.ofMillis(100);

    /** The statuses with which a shell reports that it cannot execute or find a program. */
    private static final List<Integer> NOT_RUNNABLE = List.of(126, 127);

    /** With pipefail, a pipeline fails if any of its programs does. Not every {@code /bin/sh} has that option. */
    private static final List<String> SHELL = Files.isExecutable(Path.of("/bin/bash"))
            ? List.of("/bin/bash", "-o", "pipefail", "-c")
            : List.of("/bin/sh", "-c");

    /** The result of one execution. */
    public sealed interface Outcome {}

    /** The lines of a successful execution, without blank ones. */
    public record Printed(List<String> lines) implements Outcome {}

    /**
     * A failure.
     *
     * @param problem a line that ends with the last error output, followed by the end of that output
     * @param status the exit status; empty if the command did not end
     */
    public record Failed(String problem, OptionalInt status) implements Outcome {
        /** Returns whether the shell could not start a program of the command. */
        public boolean isNotRunnable() {
            return status.stream().anyMatch(NOT_RUNNABLE::contains);
        }

        /** Returns whether a retry is useless. */
        public boolean isPermanent() {
            return status.isEmpty() || isNotRunnable();
        }
    }

    /** Runs the command with some lines as its standard input. No process of it remains afterwards. */
    public Outcome run(List<String> input, BooleanSupplier stopRequested) throws InterruptedException {
        return environment.host().outside(realPaths -> run(input, stopRequested, realPaths));
    }

    private Outcome run(List<String> input, BooleanSupplier stopRequested, UnaryOperator<String> realPaths)
            throws InterruptedException {
        try (OrphanGuard guard = OrphanGuard.start()) {
            ProcessBuilder builder = new ProcessBuilder(guard.guarded(
                            Stream.concat(SHELL.stream(), Stream.of(command)).toList()))
                    .directory(environment.application().directory().toFile())
                    .redirectInput(Files.write(file(".in"), input).toFile())
                    .redirectOutput(file(".out").toFile())
                    .redirectError(file(".log").toFile());
            variables.forEach((variable, value) -> builder.environment().put(variable, realPaths.apply(value)));
            Process process = builder.start();
            try {
                guard.addGroup(process);
                if (!await(process, stopRequested)) {
                    return failed("did not finish within " + timeout.toSeconds() + " s", OptionalInt.empty());
                }
            } finally {
                process.destroyForcibly();
            }
            if (process.exitValue() != 0) {
                return failed("exited with status " + process.exitValue(), OptionalInt.of(process.exitValue()));
            }
            String output = new String(Files.readAllBytes(file(".out")), StandardCharsets.UTF_8);
            return new Printed(output.lines().filter(line -> !line.isBlank()).toList());
        } catch (IOException e) {
            return new Failed("the command of '" + name + "' cannot be run: " + e.getMessage(), OptionalInt.empty());
        }
    }

    private boolean await(Process process, BooleanSupplier stopRequested) throws InterruptedException {
        for (long left = timeout.dividedBy(STOP_CHECK_INTERVAL); left >= 0 && !stopRequested.getAsBoolean(); left--) {
            if (process.waitFor(STOP_CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                return true;
            }
        }
        return false;
    }

    private Path file(String extension) {
        return environment.file(name.replace(' ', '-') + extension);
    }

    /** Returns the last line of the latest execution's error output. */
    public Optional<String> lastError() {
        return new LogTail(file(".log")).last(1).stream().findFirst();
    }

    private Failed failed(String how, OptionalInt status) {
        Path output = file(lastError().isPresent() ? ".log" : ".out");
        return new Failed(
                "the command of '" + name + "' " + how
                        + lastError().map(": "::concat).orElse("") + "\n" + new LogTail(output).describe(),
                status);
    }
}
