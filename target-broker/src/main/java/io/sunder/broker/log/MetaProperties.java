package io.sunder.broker.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;

/** The {@code meta.properties} file (version 1): the owner of a log directory, and the random id of the directory. */
public record MetaProperties(String clusterId, int nodeId, Uuid directoryId) {

    static final String FILE = "meta.properties";

    void write(Path directory) throws IOException {
        String text =
                "version=1\ncluster.id=" + clusterId + "\nnode.id=" + nodeId + "\ndirectory.id=" + directoryId + "\n";
        LogFiles.replace(directory.resolve(FILE), text);
    }

    /**
     * Returns the expected properties: this node id, with the stored cluster and directory ids if the file exists.
     *
     * @throws KafkaStorageException if the file cannot be read
     */
    public static MetaProperties of(Path directory, String clusterIdIfNew, int nodeId) {
        try {
            return read(directory)
                    .map(found -> new MetaProperties(found.clusterId(), nodeId, found.directoryId()))
                    .orElseGet(() -> new MetaProperties(clusterIdIfNew, nodeId, Uuid.randomUuid()));
        } catch (IOException e) {
            throw new KafkaStorageException(e.getMessage(), e);
        }
    }

    /** Reads the file of a directory, if it exists. Throws if its version is not 1 or an id is missing. */
    static Optional<MetaProperties> read(Path directory) throws IOException {
        Path path = directory.resolve(FILE);
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try (var reader = Files.newBufferedReader(path, StandardCharsets.UTF_8)) {
            properties.load(reader);
        }
        try {
            if (!properties.getProperty("version", "").equals("1")) {
                throw new IOException(path + ": expected version=1");
            }
            return Optional.of(new MetaProperties(
                    required(path, properties, "cluster.id"),
                    Integer.parseInt(required(path, properties, "node.id")),
                    Uuid.fromString(required(path, properties, "directory.id"))));
        } catch (IllegalArgumentException e) {
            throw new IOException(path + ": " + e.getMessage(), e);
        }
    }

    private static String required(Path path, Properties properties, String key) throws IOException {
        String value = properties.getProperty(key, "");
        if (value.isEmpty()) {
            throw new IOException(path + " lacks " + key);
        }
        return value;
    }
}
