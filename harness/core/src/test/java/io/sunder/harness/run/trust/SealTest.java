package io.sunder.harness.run.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealTest {
    private static final String TEXT = "name: s\nworkload: {client: ./adapter}\n";

    @TempDir
    private Path folder;

    private Path file;

    private Seal user(String name, String workingDirectory) throws IOException {
        Path keys = Files.createDirectories(folder.resolve(name));
        return new Seal(() -> keys, Path.of(workingDirectory));
    }

    @BeforeEach
    void write() throws IOException {
        file = Files.createDirectory(folder.resolve("run")).resolve("schedule.yaml");
        user("me", "/project").write(file, TEXT);
    }

    @Test
    void onlyTheUnchangedTextOfTheSameUserIsOwn() throws IOException {
        user("me", "/project").write(file.resolveSibling("scenario.yaml"), "name: s\n");
        assertTrue(user("me", "/project").isOwn(file, TEXT));
        assertTrue(user("me", "/elsewhere").isOwn(file, TEXT));
        assertFalse(user("me", "/project").isOwn(file, TEXT.replace("adapter", "evil")));
        assertFalse(user("stranger", "/project").isOwn(file, TEXT));
    }

    @Test
    void aCopyIsOwnOnlyWhereItsRelativePathsMeanTheSame() throws IOException {
        Path copy =
                Files.move(folder.resolve("run"), folder.resolve("returned")).resolve("schedule.yaml");
        assertTrue(user("me", "/project").isOwn(copy, TEXT));
        assertFalse(user("me", "/downloads").isOwn(copy, TEXT));
    }

    @Test
    void theKeyIsPrivateOrItProvesNothing() throws IOException {
        Path key = folder.resolve("me/seal.key");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        assertFalse(user("me", "/project").isOwn(file, TEXT));
    }

    @Test
    void theScenarioOfACrashWindowNeedsASeal(@TempDir Path run) throws IOException {
        Path directory = Files.createDirectory(run.resolve("crash-points"));

        assertThat(TrustPolicy.isResult(Files.createFile(directory.resolve("window-1.yaml"))))
                .isTrue();
        assertThat(TrustPolicy.isResult(Files.createFile(directory.resolve("mine.yaml"))))
                .isFalse();
    }
}
