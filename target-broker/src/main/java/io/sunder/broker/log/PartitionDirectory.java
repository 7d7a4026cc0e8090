package io.sunder.broker.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/**
 * The directory of one log, named {@code topic-partition}, or {@code topic-partition.id-delete} after deletion. Its
 * {@code partition.metadata} file stores the topic id.
 */
final class PartitionDirectory {
    private static final Pattern NAME = Pattern.compile("([a-zA-Z0-9._-]{1,249})-(\\d{1,9})");
    private static final Pattern DELETED = Pattern.compile(".+-\\d{1,9}\\.[0-9a-f]{32}-delete");
    private static final String METADATA = "partition.metadata";
    private static final String TOPIC_ID = "topic_id: ";

    private PartitionDirectory() {}

    /** Creates the directory of a new log. */
    static Path create(Path parent, TopicPartition partition, Uuid topicId) throws IOException {
        Path directory = parent.resolve(partition.topic() + "-" + partition.partition());
        Files.createDirectories(directory);
        LogFiles.replace(directory.resolve(METADATA), "version: 0\n" + TOPIC_ID + topicId);
        Utils.flushDir(parent);
        return directory;
    }

    /** Parses the partition from a directory name; empty if it is not the name of a log directory. */
    static Optional<TopicPartition> partitionOf(Path directory) {
        Matcher name = NAME.matcher(directory.getFileName().toString());
        return name.matches()
                ? Optional.of(new TopicPartition(name.group(1), Integer.parseInt(name.group(2))))
                : Optional.empty();
    }

    /** Reads the topic id of a log; empty if the metadata file does not exist. */
    static Optional<Uuid> topicIdOf(Path directory) throws IOException {
        Path path = directory.resolve(METADATA);
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(path, StandardCharsets.UTF_8);
        if (lines.size() < 2
                || !lines.get(0).equals("version: 0")
                || !lines.get(1).startsWith(TOPIC_ID)) {
            throw new IOException("malformed " + path);
        }
        try {
            return Optional.of(Uuid.fromString(lines.get(1).substring(TOPIC_ID.length())));
        } catch (IllegalArgumentException e) {
            throw new IOException("malformed " + path, e);
        }
    }

    /** Renames the directory of a deleted log. The new name is unique even among topics with the same name. */
    static Path renameDeleted(Path directory, Uuid topicId, long nowMs) throws IOException {
        String seed = directory.getFileName() + " " + topicId + " " + nowMs;
        String id = UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
        Path renamed = directory.resolveSibling(directory.getFileName() + "." + id + "-delete");
        Files.move(directory, renamed);
        Utils.flushDir(directory.toAbsolutePath().getParent());
        return renamed;
    }

    static boolean isDeleted(Path directory) {
        return DELETED.matcher(directory.getFileName().toString()).matches();
    }

    /** Removes the directory of a deleted log and all its files. */
    static void remove(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> tree = Files.walk(directory)) {
            files = tree.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : files) {
            Files.delete(file);
        }
    }
}
