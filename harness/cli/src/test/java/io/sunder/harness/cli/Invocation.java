package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The exit code and the combined output of a command that ran in this JVM. */
public record Invocation(int exitCode, String output) {
    /** Runs a command line, in which {@code ~} stands for a directory. */
    public static Invocation of(Path directory, String line) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (PrintStream capture = new PrintStream(output, true, StandardCharsets.UTF_8)) {
            System.setOut(capture);
            System.setErr(capture);
            int code = Main.execute(Stream.of(line.split(" ", -1))
                    .map(word -> word.replace("~", directory + "/"))
                    .toArray(String[]::new));
            return new Invocation(code, output.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    public void expect(int code, String... parts) {
        assertThat(exitCode).as(output).isEqualTo(code);
        // A missing extension has the exit code of any other usage error.
        assertThat(output).doesNotContain("needs the extension");
        Stream.of(parts).forEach(part -> assertThat(output).contains(part));
    }
}
