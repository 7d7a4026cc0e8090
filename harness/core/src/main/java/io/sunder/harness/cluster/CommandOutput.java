package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The exit status and the output, without surrounding white space, of a short external command. */
public record CommandOutput(int status, String text) {
    /** Runs a command to completion, and captures its standard output and standard error. */
    public static CommandOutput of(List<String> command) throws IOException {
        return run(new ProcessBuilder(command).redirectErrorStream(true));
    }

    /** Runs a command to completion, and captures only its standard output. */
    public static CommandOutput withoutErrors(List<String> command) throws IOException {
        return run(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
    }

    /** Returns whether a program is on the {@code PATH}. */
    public static boolean hasProgram(String name) {
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.of(path.split(File.pathSeparator, -1))
                .anyMatch(directory -> !directory.isEmpty() && Files.isExecutable(Path.of(directory, name)));
    }

    private static CommandOutput run(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        process.getOutputStream().close();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            return new CommandOutput(process.waitFor(), text.strip());
        } catch (InterruptedException e) {
            throw ClusterException.interrupted("running " + String.join(" ", builder.command()), e);
        }
    }
}
