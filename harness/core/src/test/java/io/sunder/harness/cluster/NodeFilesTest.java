package io.sunder.harness.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFilesTest {
    @Test
    void onlyThisUserReadsTheSecretsThatANodeNeeds(@TempDir Path folder) throws IOException {
        NodeFiles files = new NodeFiles(folder);
        Files.writeString(files.properties(), "an existing world-readable file");

        files.write(Map.of("server.properties", "ssl.key.password=hunter2\n"), Map.of());

        assertEquals("ssl.key.password=hunter2\n", Files.readString(files.properties()));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(files.properties())));
    }

    @TempDir
    Path directory;

    @Test
    void showsTheLastFifteenLines() throws Exception {
        Path log = directory.resolve("server.log");
        Files.write(
                log, IntStream.rangeClosed(1, 5000).mapToObj(i -> "line " + i).toList());
        String tail = new NodeFiles(directory).logTail();
        assertEquals(16, tail.lines().count());
        assertTrue(tail.contains("line 4986\n") && tail.endsWith("line 5000"), tail);
    }

    @Test
    void cutsAnEndlessLine() throws Exception {
        Path log = directory.resolve("server.log");
        Files.writeString(log, "x".repeat(100_000));
        assertTrue(new NodeFiles(directory).logTail().length() < 1000);
    }

    @Test
    void keepsTheReasonAndNotTheStack() throws Exception {
        Path log = directory.resolve("server.log");
        Files.writeString(log, "ConfigException: the reason\n" + "\tat some.Frame(Frame.java:1)\n".repeat(50));
        assertTrue(new NodeFiles(directory).logTail().contains("the reason"));
    }

    @Test
    void reportsAMissingOrEmptyLog() throws Exception {
        Path log = directory.resolve("server.log");
        assertTrue(new NodeFiles(directory).logTail().contains("cannot be read"));
        Files.createFile(log);
        assertFalse(new NodeFiles(directory).logTail().contains("last lines"));
    }
}
