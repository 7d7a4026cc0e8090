package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.ScratchDirectory;
import io.sunder.harness.io.yaml.SecretSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.io.FileUtils;

/**
 * Keeps the secrets in the nodes' properties out of the run directory, which is shared and may outlast a killed
 * harness. That directory gets masked files, and a node with secrets reads its properties from a private directory.
 */
public final class SecretFiles implements AutoCloseable {
    private Optional<Path> directory;

    /** Creates a temporary directory for the first secret. */
    public SecretFiles() {
        directory = Optional.empty();
    }

    /** Uses an existing private directory, which the caller deletes instead of closing this. */
    public SecretFiles(Path directory) {
        this.directory = Optional.of(directory);
    }

    /** Returns configuration files by name, with their secrets masked. */
    public static Map<String, String> masked(Map<String, String> contents) {
        Map<String, String> masked = new TreeMap<>(contents);
        masked.replaceAll((_, text) -> SecretSettings.maskedFile(text));
        return masked;
    }

    /**
     * Like {@link NodeFiles#write}, but masks secrets. Returns the path of the properties that the server must read.
     */
    public Path write(NodeFiles files, Map<String, String> contents, Map<String, String> hosts) {
        Map<String, String> masked = masked(contents);
        files.write(masked, hosts);
        String name = String.valueOf(files.properties().getFileName());
        String properties = Objects.requireNonNull(contents.get(name));
        if (properties.equals(masked.get(name))) {
            return files.properties();
        }
        return ClusterException.wrapIo("the secrets of a node cannot be written", () -> {
            Path file = directory().resolve(files.directory().getFileName() + ".properties");
            AtomicFile.writePrivately(file, properties);
            return file;
        });
    }

    private Path directory() throws IOException {
        if (directory.isEmpty()) {
            Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
            directory = Optional.of(ScratchDirectory.create(temporary, "sunder-secrets-"));
        }
        return directory.orElseThrow();
    }

    @Override
    public void close() {
        directory.ifPresent(path -> FileUtils.deleteQuietly(path.toFile()));
    }
}
