package io.sunder.harness.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.report.Console.Colour;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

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
    void aLogGetsProgressEveryFewSeconds() {
        Console console = console(false);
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

    @Test
    void aLogGetsNoStatusArea() {
        console(false).screen(List.of(Colour.RED.of("a")));
        assertEquals("", printed());
    }
}
