package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The exit code and the combined output of a command that ran in this JVM. */
public record Invocation(int exitCode, String output) {
    /** Runs a command line, in which {@code ~} stands for a directory. */
    public static Invocation of(Path directory, String line) {
        return of(directory, List.of(line.split(" ", -1)));
    }

    /** Like {@link #of(Path, String)}, for arguments that may contain spaces. */
    public static Invocation of(Path directory, List<String> words) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (PrintStream capture = new PrintStream(output, true, StandardCharsets.UTF_8)) {
            System.setOut(capture);
            System.setErr(capture);
            int code = Main.execute(words.stream()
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
