package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Damages the files that a command has written with {@code --folder ~w}, and expects an error that names them. */
final class DamagedFiles {
    static final String MERGE = "merge ~w --folder ~merged";

    private DamagedFiles() {}

    static void expectWrongShapesAreNamed(Path directory, String name, String command) throws IOException {
        for (String content : List.of("null\n", "{}\n", "[null]\n", "{\"own\":[\n", "\001\300\300\020\007\021\n")) {
            Files.writeString(directory.resolve("w").resolve(name), content, StandardCharsets.ISO_8859_1);
            expectError(directory, command, name);
        }
    }

    static void expectPipeIsNotOpened(Path directory, String name, String command)
            throws IOException, InterruptedException {
        Path file = directory.resolve("w").resolve(name);
        Files.deleteIfExists(file);
        assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor())
                .isZero();
        expectError(directory, command, name + " is not a regular file");
    }

    static void expectError(Path directory, String command, String part) {
        Invocation invocation = Invocation.of(directory, command);
        assertThat(invocation.output()).contains(part).doesNotContain("unexpected error", "Exception");
        assertThat(invocation.exitCode()).isIn(ExitCode.USAGE, ExitCode.HARNESS);
    }
}
