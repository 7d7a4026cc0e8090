package io.sunder.harness.cluster;

import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.WholeFile;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The files of one node in the run directory.
 *
 * @param directory {@code nodes/broker-1}
 */
public record NodeFiles(Path directory) {
    private static final int TAIL_LINES = 15;
    private static final int MOST_BYTES = 32 * 1024;
    private static final int MOST_CHARS = 300;

    /** Those of a node of a run. */
    public static NodeFiles of(Path runDirectory, Node node) {
        return new NodeFiles(runDirectory.resolve("nodes").resolve(node.name()));
    }

    /** What the server is configured by. */
    Path properties() {
        return directory.resolve("server.properties");
    }

    /** Everything that the node printed, in all its lives. */
    public Path log() {
        return directory.resolve("server.log");
    }

    /** The names that the node knows. */
    Path hosts() {
        return directory.resolve("hosts");
    }

    /** The logs of partitions and metadata. */
    public Path data() {
        return directory.resolve("data");
    }

    /**
     * Creates the directories and all files that a node reads. They may hold secrets, so that only this user can read them.
     *
     * @param contents by file name
     * @param hosts addresses by name
     */
    public void write(Map<String, String> contents, Map<String, String> hosts) {
        try {
            Files.createDirectories(data());
            for (Map.Entry<String, String> file : contents.entrySet()) {
                WholeFile.writePrivately(directory.resolve(file.getKey()), file.getValue());
            }
            StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
            hosts.forEach((name, address) ->
                    lines.append(address).append(' ').append(name).append('\n'));
            Files.writeString(hosts(), lines);
        } catch (IOException e) {
            throw new ClusterException(
                    "the node's files can't be written to " + directory + ": " + IoReason.of(e)
                            + "; free space, or choose another run directory",
                    e);
        }
    }

    /**
     * The end of the log, for a message that must explain itself: the last 15 lines other than stack frames, each cut at 300
     * characters, indented, under a line that names the file.
     */
    String logTail() {
        return logTail(TAIL_LINES);
    }

    /** The same with at most so many lines. */
    String logTail(int most) {
        try (RandomAccessFile file = new RandomAccessFile(log().toFile(), "r")) {
            long from = Math.max(0, file.length() - MOST_BYTES);
            byte[] bytes = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(bytes);
            List<String> lines = new String(bytes, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !isStackFrame(line))
                    .toList();
            if (lines.isEmpty()) {
                return log() + " is empty";
            }
            StringBuilder tail = new StringBuilder("last lines of " + log() + ":");
            for (String line : lines.subList(Math.max(0, lines.size() - most), lines.size())) {
                String shown = line.length() <= MOST_CHARS ? line : line.substring(0, MOST_CHARS) + "...";
                tail.append("\n    ").append(shown);
            }
            return tail.toString();
        } catch (IOException e) {
            return log() + " can't be read: " + IoReason.of(e);
        }
    }

    /** What the node has printed from this byte of its log on. */
    String logFrom(long position) {
        try (InputStream in = Files.newInputStream(log())) {
            in.skipNBytes(position);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // a container's log is made with its first line
        }
    }

    /** Frames would push out the line that says what went wrong. */
    private static boolean isStackFrame(String line) {
        return line.startsWith("\tat ") || line.startsWith("\t... ");
    }
}
