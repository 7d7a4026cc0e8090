package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.option.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests invalid arguments that concern extensions. */
@ResourceLock(Resources.SYSTEM_OUT)
class ArgumentsOfExtensionsTest {
    @TempDir
    private Path folder;

    private record Ended(int exitCode, String output) {}

    private static Ended sunder(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        try (PrintStream captured = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            System.setOut(captured);
            System.setErr(captured);
            return new Ended(Main.execute(arguments), bytes.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            run --runtime simulation --log-level warn | expected debug or trace
            run --runtime simulation --debugger 0 | --debugger must be a port from 1 to 65535
            up --runtime simulation               | cannot use --runtime simulation
            hunt --runtime process --toxiproxy container | requires nodes in containers
            run --runtime simulation --image kafka=fixed:2 | would not test the images {kafka=fixed:2}
            run app.yaml --crash-points           | did you mean 'sunder crash-points'?
            """)
    void rejectsInvalidArgumentsWithOneLine(String arguments, String expected) {
        Ended ended = sunder(arguments.split(" "));

        assertEquals(ExitCode.USAGE, ended.exitCode(), ended.output());
        assertTrue(ended.output().contains(expected), ended.output());
        assertFalse(ended.output().contains("\tat "), ended.output());
    }

    @ParameterizedTest
    @CsvSource({
        "hunt --folder ~store",
    })
    void everyCommandRefusesAnEngineThatDoesNotFitTheRuntime(String command) {
        Invocation.of(folder, command + " --runtime process --toxiproxy container")
                .expect(ExitCode.USAGE, "--toxiproxy container: requires nodes in containers");

        assertFalse(Files.exists(folder.resolve("store")));
    }
}
