package io.sunder.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Names, reads and writes the files of a log. A segment file is named by its 20-digit base offset and a suffix. Small
 * files are replaced atomically, so a crash leaves either the old or the new content. Checkpoints are such files in
 * Kafka's format: a version line ({@code 0}), the number of entries, then one entry per line.
 */
final class LogFiles {
    static final String LOG = ".log";
    static final String OFFSET_INDEX = ".index";
    static final String TIME_INDEX = ".timeindex";
    static final String SNAPSHOT = ".snapshot";
    static final String DELETED = ".deleted";

    private LogFiles() {}

    static Path file(Path directory, long offset, String suffix) {
        return directory.resolve(String.format(Locale.ROOT, "%020d", offset) + suffix);
    }

    /** Returns the offset in a file name that consists of digits and the given suffix. */
    static OptionalLong offsetOf(Path path, String suffix) {
        String name = path.getFileName().toString();
        if (!name.endsWith(suffix)) {
            return OptionalLong.empty();
        }
        String digits = name.substring(0, name.length() - suffix.length());
        return digits.matches("\\d{1,19}|0\\d{19}") ? OptionalLong.of(Long.parseLong(digits)) : OptionalLong.empty();
    }

    /** Returns the offsets of all files with the given suffix, in ascending order. */
    static NavigableSet<Long> offsets(Path directory, String suffix) throws IOException {
        NavigableSet<Long> offsets = new TreeSet<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.forEach(file -> offsetOf(file, suffix).ifPresent(offsets::add));
        }
        return offsets;
    }

    static void replace(Path path, String content) throws IOException {
        replace(path, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces a file atomically: writes and fsyncs a temporary file, renames it, and fsyncs the directory. */
    static void replace(Path path, byte[] content) throws IOException {
        Path tempFile = path.resolveSibling(path.getFileName() + ".tmp");
        try (FileChannel channel = FileChannel.open(
                tempFile, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            Utils.writeFully(channel, ByteBuffer.wrap(content));
            channel.force(true);
        }
        Files.move(tempFile, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Utils.flushDir(path.toAbsolutePath().getParent());
    }

    static void writeCheckpoint(Path path, List<String> entries) throws IOException {
        StringBuilder text = new StringBuilder("0\n").append(entries.size()).append('\n');
        entries.forEach(entry -> text.append(entry).append('\n'));
        replace(path, text.toString());
    }

    /** Returns the fields of each entry; empty if the file does not exist. Throws if the file is malformed. */
    static List<String[]> readCheckpoint(Path path, int fields) throws IOException {
        if (!Files.exists(path)) {
            return List.of();
        }
        List<String> lines = Files.readAllLines(path, StandardCharsets.UTF_8);
        if (lines.size() < 2 || !lines.get(0).equals("0")) {
            throw new IOException("malformed checkpoint " + path + ": expected version 0 and a count");
        }
        if (!lines.get(1).equals(Integer.toString(lines.size() - 2))) {
            throw new IOException("malformed checkpoint " + path + ": expected " + lines.get(1) + " entries, found "
                    + (lines.size() - 2));
        }
        List<String[]> entries = new ArrayList<>();
        for (String line : lines.subList(2, lines.size())) {
            String[] entry = line.split(" ", -1);
            if (entry.length != fields) {
                throw new IOException("malformed checkpoint " + path + ": unreadable entry '" + line + "'");
            }
            entries.add(entry);
        }
        return entries;
    }
}
