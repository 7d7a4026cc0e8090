package io.sunder.harness.runtime.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassDataArchiveTest {
    @Test
    void theFingerprintChangesWithTheJars(@TempDir Path directory) throws Exception {
        Path jar = Files.writeString(directory.resolve("kafka.jar"), "a");
        String before = ClassDataArchive.fingerprint(List.of(jar));
        assertEquals(before, ClassDataArchive.fingerprint(List.of(jar)));
        Files.writeString(jar, "ab");
        assertNotEquals(before, ClassDataArchive.fingerprint(List.of(jar)));
    }
}
