package io.sunder.harness.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.histories.history.HistoryException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Output goes to the named destination without replacing links or devices, and write failures are reported. */
@Tag("ci")
class OutputFileTest {
    private static final File FULL = new File("/dev/full");

    @TempDir
    Path folder;

    private static void write(Path file) {
        OutputFile.write(file, out -> out.write("text"));
    }

    static boolean hasFullDevice() {
        return FULL.exists();
    }

    @Test
    void aFileIsReplacedWithoutTouchingItsNeighbours() throws IOException {
        Path file = Files.writeString(folder.resolve("a"), "before");
        Path other = Files.writeString(folder.resolve("a.unfinished"), "unrelated");
        write(file);
        assertEquals("text", Files.readString(file));
        assertEquals("unrelated", Files.readString(other));
        assertThrows(
                HistoryException.class,
                () -> OutputFile.write(file, out -> {
                    throw new IOException("broken");
                }));
        assertEquals("text", Files.readString(file));
        try (var left = Files.list(folder)) {
            assertEquals(2, left.count());
        }
    }

    @Test
    void aLinkStaysALink() throws IOException {
        Path file = Files.writeString(folder.resolve("real"), "before");
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        write(link);
        assertTrue(Files.isSymbolicLink(link));
        assertEquals("text", Files.readString(file));
    }

    @Test
    void aFolderIsRefusedThoughItIsEmpty() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        assertThrows(HistoryException.class, () -> write(empty));
        assertTrue(Files.isDirectory(empty));
    }

    @Test
    void aPipeIsWrittenTo() throws IOException, InterruptedException {
        Path pipe = folder.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        Process reader = new ProcessBuilder("cat", pipe.toString()).start();
        try {
            write(pipe);
            assertEquals(
                    "text",
                    new String(reader.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8));
        } finally {
            reader.destroyForcibly();
        }
        assertFalse(Files.isRegularFile(pipe, LinkOption.NOFOLLOW_LINKS));
    }

    @Test
    @EnabledIf("hasFullDevice")
    void aDeviceIsNeverReplaced() {
        write(Path.of("/dev/null"));
        HistoryException thrown = assertThrows(HistoryException.class, () -> write(FULL.toPath()));
        assertTrue(thrown.getMessage().startsWith("/dev/full: cannot be written"), thrown::getMessage);
        assertFalse(Files.isRegularFile(FULL.toPath()));
    }

    @ParameterizedTest
    @EnabledIf("hasFullDevice")
    @ValueSource(
            strings = {
                "check ../../histories/examples/sends-overlap.jsonl",
                "export ../../histories/examples/duplicate.jsonl --format csv",
                "explain slice ../../histories/examples/duplicate.jsonl --anomaly duplicate",
                "run quickstart --print"
            })
    void aFullDiskUnderStandardOutputIsAHarnessError(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(SunderProcess.command(List.of(command.split(" ", -1))))
                .redirectOutput(FULL)
                .redirectError(folder.resolve("errors").toFile())
                .start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS));
            assertEquals(ExitCode.HARNESS, process.exitValue(), this::errors);
            assertTrue(errors().contains("standard output cannot be written"), this::errors);
        } finally {
            process.destroyForcibly();
        }
    }

    private String errors() {
        try {
            return Files.readString(folder.resolve("errors"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
