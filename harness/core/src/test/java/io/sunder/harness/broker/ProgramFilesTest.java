package io.sunder.harness.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramFilesTest {
    @TempDir
    Path directory;

    private Path jar(String name, String content, long timeMs) throws IOException {
        Path jar = directory.resolve(name);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            ZipEntry entry = new ZipEntry("A.class");
            entry.setTime(timeMs);
            zip.putNextEntry(entry);
            zip.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    @Test
    void theChecksumOfAJarDependsOnItsContentButNotOnItsBuildTime() throws IOException {
        assertThat(ProgramFiles.checksum(List.of(jar("a.jar", "one", 1L << 40))))
                .isEqualTo(ProgramFiles.checksum(List.of(jar("b.jar", "one", 1L << 39))))
                .isNotEqualTo(ProgramFiles.checksum(List.of(jar("c.jar", "two", 1L << 40))));
    }

    @Test
    void findsTheJarsOfAClassPathButNotTheOutputOfACommand() throws IOException {
        Files.createDirectory(directory.resolve("lib"));
        Path library = jar("lib/a.jar", "", 0);
        Path own = jar("own.jar", "", 0);
        Path log = Files.writeString(directory.resolve("out.log"), "");

        assertThat(ProgramFiles.namedIn(
                        List.of("/bin/sh", "java -cp '" + directory + "/lib/*:" + own + "' A 2>" + log)))
                .containsExactly(library, own);
    }
}
