package io.sunder.histories.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IoReasonTest {
    @TempDir
    Path folder;

    @Test
    void addsAReasonIfTheMessageIsOnlyAPath() throws IOException {
        Path missing = folder.resolve("missing/file");
        Path file = Files.createFile(folder.resolve("file"));

        assertEquals(
                "no such file or directory: " + missing,
                IoReason.of(assertThrows(IOException.class, () -> Files.writeString(missing, ""))));
        assertEquals(
                "file already exists: " + file,
                IoReason.of(assertThrows(IOException.class, () -> Files.createDirectories(file))));
        assertEquals(
                "directory is not empty: " + folder,
                IoReason.of(assertThrows(IOException.class, () -> Files.delete(folder))));
        assertEquals("permission denied: /x", IoReason.of(new AccessDeniedException("/x")));
    }

    @Test
    void keepsAnExistingReason() {
        assertEquals(
                "/x: No space left on device",
                IoReason.of(new FileSystemException("/x", null, "No space left on device")));
        assertEquals("Stream closed", IoReason.of(new IOException("Stream closed")));
        assertEquals("ClosedChannelException", IoReason.of(new ClosedChannelException()));
    }
}
