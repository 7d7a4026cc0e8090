package io.sunder.harness.io.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.Console.Verbosity;
import io.sunder.histories.verdict.Warning.Advice;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final AtomicLong now = new AtomicLong(17);

    private Console console(boolean terminal) {
        return new Console(new PrintStream(bytes, true, StandardCharsets.UTF_8), terminal, false, 20, 5, now::get);
    }

    private String printed() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aLogGetsProgressOnlyAfterASilence() {
        Console console = console(false);
        console.progress("downloading 1 of 40");
        now.addAndGet(Duration.ofSeconds(10).toNanos());
        console.progress("downloading 9 of 40");
        console.progress("downloading 10 of 40");
        assertEquals("          downloading 9 of 40\n", printed());
    }

    @Test
    void aVerboseLogGetsProgressEveryFewSeconds() {
        Console console = console(false).withVerbosity(Verbosity.VERBOSE);
        console.progress("downloading 1 of 40");
        console.progress("downloading 2 of 40");
        now.addAndGet(Duration.ofSeconds(5).toNanos());
        console.progress("downloading 9 of 40");

        assertEquals("          downloading 1 of 40\n          downloading 9 of 40\n", printed());
    }

    @Test
    void aTerminalShowsProgressInOneTruncatedTemporaryLine() {
        Console console = console(true);
        console.progress("resolving what Kafka needs, all of it");
        console.print("ready");

        assertFalse(printed().contains("all of it"), printed());
        assertTrue(printed().endsWith("\u001b[2Kready\n"), printed());
    }

    @Test
    void theStatusAreaFitsTheTerminalAndIsFullyErased() {
        Console console = console(true);
        console.screen(
                Stream.of("a\u001b[2J", "b", "c", "d", "e").map(Colour.RED::of).toList());
        console.print("over");
        assertEquals("a\\u001b[2J\nb\nc\nand 2 more\r\u001b[2K" + "\u001b[A\u001b[2K".repeat(3) + "over\n", printed());
    }

    private void tickAfter(Console console, int seconds) {
        now.addAndGet(Duration.ofSeconds(seconds).toNanos());
        console.tick();
    }

    @Test
    void aSilentLogIsRemindedOfThePhaseUntilItEnds() {
        Console console = console(false);
        console.progressIfSlow("starting");
        tickAfter(console, 9);
        console.progressIfSlow("starting");
        tickAfter(console, 1);
        tickAfter(console, 5);
        console.print("ready");
        tickAfter(console, 9);
        tickAfter(console, 1);
        console.endPhase();
        tickAfter(console, 60);

        assertEquals("          starting (10 s)\nready\n          starting (25 s)\n", printed());
    }

    @Test
    void aTerminalShowsThePhaseAgainBelowAPermanentLineAndErasesItAtTheEnd() {
        try (Console console = console(true)) {
            console.progress("healing");
            console.print("healed f1");
            tickAfter(console, 3);
        }
        assertEquals("healing\r\u001b[2Khealed f1\nhealing (3 s)\r\u001b[2K", printed());
    }

    @Test
    void aTerminalWrapsAtWordsAndALogDoesNot() {
        console(true).print("note  one two three four five");
        console(false).print("note  one two three four five");
        assertEquals("note  one two three\n      four five\nnote  one two three four five\n", printed());
    }

    @ParameterizedTest
    @CsvSource({"QUIET, note result", "NORMAL, line note result", "VERBOSE, progress line detail note result"})
    void theVerbositySelectsWhatIsPrinted(Verbosity verbosity, String expected) {
        Console console = console(false).withVerbosity(verbosity);
        console.progress("progress");
        console.print("line");
        console.detail("detail");
        console.note(Advice.METHOD.of(""));
        console.result("result");

        assertEquals(expected, printed().strip().replaceAll("\\s+", " "));
    }

    @Test
    void aLogGetsNoStatusArea() {
        console(false).screen(List.of(Colour.RED.of("a")));
        assertEquals("", printed());
    }

    @Test
    void aQuietConsolePrintsItsOwnNotesAndThoseOfAWorker() {
        Console quiet = console(false).withVerbosity(Verbosity.QUIET);
        quiet.event(Duration.ofSeconds(1), "begin   kill");
        quiet.note(Duration.ofSeconds(2), Advice.OBSERVATION.of("suspended"));
        console(false).withNotesTo(quiet::result).note(Advice.METHOD.of("ignored property"));

        assertEquals("     2.0 s  note    suspended\nnote      ignored property\n", printed());
    }
}
