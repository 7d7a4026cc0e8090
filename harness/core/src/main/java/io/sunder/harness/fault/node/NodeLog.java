package io.sunder.harness.fault.node;

import io.sunder.harness.cluster.BrokerCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The part of a node's log that starts at a byte position. */
public record NodeLog(Path file, long startPosition) {
    /** Read limit, which exceeds what a node logs during a fault. */
    private static final int MAX_BYTES = 4 << 20;

    private static final int MAX_LINE_CHARS = 240;

    /** Returns the log that starts at the current end of the file. */
    public static NodeLog fromNow(BrokerCluster cluster, int id) {
        Path file = cluster.node(id).files().log();
        return new NodeLog(file, file.toFile().length());
    }

    /** Returns the first matching line without its timestamp, or empty if there is none or the log is unreadable. */
    public Optional<String> first(Predicate<String> matching) {
        return lines().stream().filter(matching).findFirst().map(NodeLog::abbreviate);
    }

    private List<String> lines() {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            // A replacement container starts a new log.
            long start = log.length() < startPosition ? 0 : startPosition;
            byte[] bytes = new byte[(int) Math.min(MAX_BYTES, log.length() - start)];
            log.seek(start);
            log.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static String abbreviate(String line) {
        String text = line.replaceFirst("^\\[[^\\]]*\\]\\s*", "").strip();
        return text.length() <= MAX_LINE_CHARS ? text : text.substring(0, MAX_LINE_CHARS) + "...";
    }
}
