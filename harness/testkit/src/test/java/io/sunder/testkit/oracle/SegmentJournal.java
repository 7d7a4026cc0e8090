package io.sunder.testkit.oracle;

import io.sunder.simulator.kernel.SimulationProbe;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Records every change of a segment file of any node, at the end of the step that made it. Runs in the worker. */
public final class SegmentJournal implements SimulationProbe {
    private static final String FILE = "segment-journal.bin";
    private static final int DELETED = -1;

    /**
     * Log recovery completes the replacement of segments by a {@code .swap} file, so that file is a part of the log.
     */
    private static final Pattern SEGMENT =
            Pattern.compile("/nodes/[a-z]+-(\\d+)/data/([^/]+-\\d+)/(\\d{20}\\.log(?:\\.swap)?)$");

    /**
     * The new content of a file.
     *
     * @param keptBytes the length of the prefix that is unchanged, or -1 if the file is gone
     * @param appended the bytes after that prefix
     */
    record FileChange(long nanos, int node, String partition, String file, int keptBytes, ByteBuffer appended) {
        boolean isDeletion() {
            return keptBytes == DELETED;
        }
    }

    private final DataOutputStream out;
    private final Set<Path> announced = new LinkedHashSet<>();
    private final Map<Path, byte[]> contents = new HashMap<>();

    public SegmentJournal(Path runDirectory) throws IOException {
        out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(runDirectory.resolve(FILE))));
    }

    @Override
    public void changing(Path path) {
        announced.add(path);
    }

    @Override
    public void stepEnded(long nowNanos) {
        if (announced.isEmpty()) {
            return;
        }
        try {
            for (Path path : announced) {
                for (Path file : filesAt(path)) {
                    record(nowNanos, file);
                }
            }
            announced.clear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the files that are or were at a path or below it. Of Kafka's names, only those of files have a dot. */
    private Set<Path> filesAt(Path path) throws IOException {
        if (path.getFileName().toString().contains(".")) {
            return Set.of(path);
        }
        Set<Path> files = new TreeSet<>();
        contents.keySet().stream().filter(file -> file.startsWith(path)).forEach(files::add);
        if (Files.isDirectory(path)) {
            try (Stream<Path> existing = Files.walk(path)) {
                existing.forEach(files::add);
            }
        }
        return files;
    }

    private void record(long nanos, Path file) throws IOException {
        Matcher name = SEGMENT.matcher(file.toString());
        if (!name.find()
                || (name.group(2).startsWith("__")
                        && Integer.parseInt(name.group(1)) != ControllerDecisions.CONTROLLER)) {
            return;
        }
        byte[] after = Files.exists(file) ? Files.readAllBytes(file) : null;
        byte[] before = after == null ? contents.remove(file) : contents.put(file, after);
        if (Arrays.equals(before, after)) {
            return;
        }
        int kept = after == null ? DELETED : before == null ? 0 : Arrays.mismatch(before, after);
        byte[] appended = after == null ? new byte[0] : Arrays.copyOfRange(after, kept, after.length);
        out.writeLong(nanos);
        out.writeInt(Integer.parseInt(name.group(1)));
        out.writeUTF(name.group(2));
        out.writeUTF(name.group(3));
        out.writeInt(kept);
        out.writeInt(appended.length);
        out.write(appended);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** Returns the changes that were recorded in a run directory, in their order. */
    static List<FileChange> read(Path runDirectory) throws IOException {
        List<FileChange> changes = new ArrayList<>();
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(runDirectory.resolve(FILE))))) {
            while (in.available() > 0) {
                changes.add(new FileChange(
                        in.readLong(),
                        in.readInt(),
                        in.readUTF(),
                        in.readUTF(),
                        in.readInt(),
                        ByteBuffer.wrap(in.readNBytes(in.readInt()))));
            }
        }
        return changes;
    }
}
