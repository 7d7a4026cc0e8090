package io.sunder.harness.target;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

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
        write(file, StandardCharsets.UTF_8.encode(CharBuffer.wrap(text)));
    }

    public static void write(Path file, byte[] content) throws IOException {
        write(file, ByteBuffer.wrap(content));
    }

    /** Writes text that contains secrets. The file is readable only by its owner from the moment it is created. */
    public static void writePrivately(Path file, CharSequence text) throws IOException {
        write(file, StandardCharsets.UTF_8.encode(CharBuffer.wrap(text)), PRIVATE);
    }

    private static void write(Path file, ByteBuffer content, FileAttribute<?>... attributes) throws IOException {
        String writer =
                ProcessHandle.current().pid() + "-" + Thread.currentThread().getId();
        Path temporary = file.resolveSibling(file.getFileName() + "." + writer + ".unfinished");
        try {
            Files.deleteIfExists(temporary);
            Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            try (SeekableByteChannel channel = Files.newByteChannel(temporary, options, attributes)) {
                while (content.hasRemaining()) {
                    channel.write(content);
                }
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
