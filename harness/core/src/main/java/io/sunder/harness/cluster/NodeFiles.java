package io.sunder.harness.cluster;

import io.sunder.harness.broker.Node;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files of one node, in a subdirectory of the run directory such as {@code nodes/broker-1}. */
public record NodeFiles(Path directory) {
    private static final int MAX_HEAD_BYTES = 256 * 1024;

    /** Returns the files of a node in a run directory. */
    public static NodeFiles of(Path runDirectory, Node node) {
        return new NodeFiles(runDirectory.resolve("nodes").resolve(node.name()));
    }

    /** Returns the server's settings. */
    public Path properties() {
        return directory.resolve("server.properties");
    }

    /** Returns the log with the output of all the node's incarnations. */
    public Path log() {
        return directory.resolve("server.log");
    }

    public Path hosts() {
        return directory.resolve("hosts");
    }

    /** Returns the directory of the partition and metadata logs. */
    public Path data() {
        return directory.resolve("data");
    }

    /**
     * Creates the node's directories and configuration files. The files may contain secrets, so only the owner can read
     * them.
     *
     * @param contents file contents by file name
     * @param hosts addresses by host name
     */
    public void write(Map<String, String> contents, Map<String, String> hosts) {
        try {
            Files.createDirectories(data());
            for (Map.Entry<String, String> file : contents.entrySet()) {
                AtomicFile.writePrivately(directory.resolve(file.getKey()), file.getValue());
            }
            StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
            hosts.forEach((name, address) ->
                    lines.append(address).append(' ').append(name).append('\n'));
            Files.writeString(hosts(), lines);
        } catch (IOException e) {
            throw ClusterException.ofIo(
                    "cannot write the node's files to " + directory,
                    e,
                    "free disk space, or choose another run directory");
        }
    }

    /** Returns the file name and the last 15 lines of the log, without stack frames, for an error message. */
    public String logTail() {
        return new LogTail(log()).describe();
    }

    /** Returns the file name and the last lines of the log. */
    String logTail(int maxLines) {
        return new LogTail(log()).describe(maxLines);
    }

    /** Returns the last error that was logged after a byte position; see {@link NodeExit#lastError}. */
    Optional<String> lastError(long position) {
        return NodeExit.lastError(lastLines(position)).map(text -> text.replace(directory + "/", ""));
    }

    /** Returns the last lines that were logged after a byte position, without stack frames. */
    List<String> lastLines(long position) {
        try {
            return new LogTail(log()).lastLines(position);
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns the beginning of the log, which covers the node's first start. */
    public String logHead() {
        try (InputStream in = Files.newInputStream(log())) {
            return new String(in.readNBytes(MAX_HEAD_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // a container's log is created with its first line
        }
    }

    /** Returns the log from the given byte position. */
    String logFrom(long position) {
        try (InputStream in = Files.newInputStream(log())) {
            in.skipNBytes(position);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // a container's log is created with its first line
        }
    }
}
