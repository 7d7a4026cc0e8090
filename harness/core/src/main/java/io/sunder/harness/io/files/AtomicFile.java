package io.sunder.harness.io.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/**
 * Replaces files atomically. Readers see either the old or the complete new content, even after a process crash, on a
 * full disk, or with concurrent writers. The parent directory must exist.
 */
public final class AtomicFile {
    private static final FileAttribute<?> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private AtomicFile() {}

    /** Writes text in UTF-8. */
    public static void write(Path file, CharSequence text) throws IOException {
        replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    public static void write(Path file, byte[] content) throws IOException {
        replace(file, content);
    }

    /** Writes a value as indented JSON. */
    public static void writeJson(Path file, Object value) throws IOException {
        write(file, JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n");
    }

    /** Writes text that contains secrets. The file is readable only by its owner from the moment it is created. */
    public static void writePrivately(Path file, CharSequence text) throws IOException {
        replace(file, text.toString().getBytes(StandardCharsets.UTF_8), PRIVATE);
    }

    private static void replace(Path file, byte[] content, FileAttribute<?>... attributes) throws IOException {
        String writer =
                ProcessHandle.current().pid() + "-" + Thread.currentThread().threadId();
        Path temporary = file.resolveSibling(file.getFileName() + "." + writer + ".unfinished");
        try {
            Files.deleteIfExists(temporary);
            Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(temporary, options, attributes))) {
                out.write(content);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
