package io.sunder.harness.io.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheDirectoryTest {
    private static final int NOBODY = 65534;

    @TempDir
    Path directory;

    private Path home;
    private Path temporary;
    private final List<String> messages = new ArrayList<>();

    @BeforeEach
    void makeFolders() throws IOException {
        directory = directory.toRealPath();
        home = Files.createDirectory(directory.resolve("home"));
        temporary = Files.createDirectory(directory.resolve("tmp"));
    }

    private Path find(Map<String, String> environment) {
        return CacheDirectory.find(environment, home.toString(), temporary, messages::add);
    }

    private static String mode(Path folder) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder));
    }

    private static Path writableByAll(Path folder) throws IOException {
        Files.createDirectories(folder);
        return Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    /** Only root can change a directory's owner. Other users get a link to a directory that root owns. */
    private static void ofAnotherUser(Path folder) throws IOException {
        Files.createDirectories(folder);
        try {
            Files.setAttribute(folder, "unix:uid", NOBODY);
        } catch (IOException e) {
            Files.delete(folder);
            Files.createSymbolicLink(folder, Path.of("/usr"));
        }
    }

    @Test
    void theXdgVariableComesFirst() {
        assertEquals(directory.resolve("sunder"), find(Map.of("XDG_CACHE_HOME", directory.toString())));
    }

    @Test
    void thenTheHomeDirectory() {
        assertEquals(home.resolve(".cache/sunder"), find(Map.of()));
    }

    @Test
    void isAccessibleOnlyToItsOwner() throws IOException {
        Path made = Files.createDirectories(home.resolve(".cache/sunder"));
        Files.setPosixFilePermissions(made, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertEquals("rwx------", mode(find(Map.of())));
    }

    @Test
    void fallsBackToATemporaryDirectory() throws IOException {
        Files.delete(home);
        Files.createFile(home);
        Path found = find(Map.of());
        assertEquals(temporary, found.getParent());
        assertEquals("rwx------", mode(found));
        assertEquals(found, find(Map.of()), "the next start finds it again");
    }

    @Test
    void rejectsADirectoryThatOthersCanWrite() throws IOException {
        writableByAll(home.resolve(".cache/sunder"));
        Path forged = writableByAll(temporary.resolve("sunder-cache-1"));
        Path found = find(Map.of());
        assertEquals(temporary, found.getParent());
        assertNotEquals(forged, found);
        assertTrue(messages.get(0).contains("is writable by other users"), messages.toString());
    }

    @Test
    void rejectsADirectoryOfAnotherUser() throws IOException {
        ofAnotherUser(home.resolve(".cache/sunder"));
        ofAnotherUser(temporary.resolve("sunder-cache-1"));
        Path found = find(Map.of());
        assertEquals(temporary, found.getParent());
        assertNotEquals(temporary.resolve("sunder-cache-1"), found);
        assertTrue(messages.get(0).contains("belongs to another user"), messages.toString());
    }

    @Test
    void staleNativeLibrariesAreDeleted() throws Exception {
        Path folder = CacheDirectory.nativeLibrariesIn(directory);
        Path left = Files.createFile(folder.resolve("libzstd-jni-1.so"));
        Files.setLastModifiedTime(left, FileTime.from(Instant.now().minus(Duration.ofHours(2))));
        Path beingLoaded = Files.createFile(folder.resolve("libzstd-jni-2.so"));
        CacheDirectory.nativeLibrariesIn(directory);
        try (var files = Files.list(folder)) {
            assertEquals(List.of(beingLoaded), files.toList());
        }
    }
}
