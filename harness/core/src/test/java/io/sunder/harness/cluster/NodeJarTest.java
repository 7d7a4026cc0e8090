package io.sunder.harness.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeJarTest {
    @TempDir
    Path cache;

    @Test
    void itsMainClassNeedsNothingButTheJdk() throws Exception {
        URL[] jar = {NodeJar.in(cache).toUri().toURL()};
        try (URLClassLoader alone = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader())) {
            assertNotNull(alone.loadClass(NodeJar.MAIN_CLASS).getMethod("main", String[].class));
        }
    }

    @Test
    void containsThePluginForTieredStorage() throws Exception {
        try (JarFile jar = new JarFile(NodeJar.in(cache).toFile())) {
            assertNotNull(jar.getEntry(NodeJar.REMOTE_STORAGE_CLASS.replace('.', '/') + ".class"));
        }
    }

    @Test
    void isWrittenOnceOnly() throws Exception {
        Path first = NodeJar.in(cache);
        FileTime written = FileTime.fromMillis(1_000_000_000_000L);
        Files.setLastModifiedTime(first, written);
        assertEquals(first, NodeJar.in(cache));
        assertEquals(written, Files.getLastModifiedTime(first));
        try (var files = Files.list(cache)) {
            assertTrue(files.allMatch(first::equals), "no draft is left");
        }
    }

    @Test
    void aDamagedJarIsWrittenAgain(@TempDir Path directory) throws IOException {
        Files.write(NodeJar.in(directory), new byte[0]);
        assertEquals(NodeJar.content().length, Files.size(NodeJar.in(directory)));
    }
}
