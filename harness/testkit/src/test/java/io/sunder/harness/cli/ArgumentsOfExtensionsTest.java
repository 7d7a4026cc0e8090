package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.sunder.harness.cli.option.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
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
        Invocation invocation = Invocation.of(folder, arguments);

        invocation.expect(ExitCode.USAGE, expected);
        assertFalse(invocation.output().contains("\tat "), invocation.output());
    }

    @Test
    void aHuntRefusesAnEngineThatDoesNotFitTheRuntime() {
        Invocation.of(folder, "hunt --folder ~store --runtime process --toxiproxy container")
                .expect(ExitCode.USAGE, "--toxiproxy container: requires nodes in containers");
        assertFalse(Files.exists(folder.resolve("store")));
    }
}
