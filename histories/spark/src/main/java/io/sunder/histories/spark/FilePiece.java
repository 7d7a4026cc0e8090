package io.sunder.histories.spark;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryPacker;
import io.sunder.histories.history.HistoryPacker.PackedPiece;
import io.sunder.histories.history.HistorySource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * The lines of a file that begin in a range of its bytes: what one task parses.
 *
 * @param to the first byte behind the range
 * @param last whether the file ends there
 */
record FilePiece(String file, long from, long to, boolean last) implements Serializable {
    /**
     * The pieces of a file, of all files in a folder, or of all that match a pattern.
     *
     * @throws HistoryException if there is no such file
     */
    static List<FilePiece> of(Path history, Configuration hadoop, long pieceBytes) throws IOException {
        FileSystem files = history.getFileSystem(hadoop);
        List<FilePiece> pieces = new ArrayList<>();
        for (FileStatus match : Objects.requireNonNullElse(files.globStatus(history), new FileStatus[0])) {
            // Hadoop and Spark keep their own notes in such files as _SUCCESS.
            for (FileStatus file :
                    files.listStatus(match.getPath(), path -> !path.getName().matches("[_.].*"))) {
                if (file.isDirectory()) {
                    throw new HistoryException(
                            file.getPath().toString(), 0, "is not a file; name the history's files alone");
                }
                long length = file.getLen();
                long step = length > pieceBytes && canBeCut(files, file) ? pieceBytes : length;
                long from = 0;
                do {
                    pieces.add(new FilePiece(
                            file.getPath().toString(), from, Math.min(length, from + step), from + step >= length));
                    from += step;
                } while (from < length);
            }
        }
        if (pieces.isEmpty()) {
            throw new HistoryException(history.toString(), 0, "there is no such file");
        }
        return pieces;
    }

    /** Plain JSON Lines. Not with a torn last line: the verdict names its number, which no piece would know. */
    private static boolean canBeCut(FileSystem files, FileStatus file) throws IOException {
        try (FSDataInputStream in = files.open(file.getPath())) {
            boolean json = in.read() == '{'
                    && in.read() == '"'
                    && !file.getPath().getName().contains(".edn");
            in.seek(file.getLen() - 1);
            return json && in.read() == '\n';
        }
    }

    /** Packs it into a new file, since Spark may run a task twice at once. */
    PackedPiece pack(Configuration hadoop, Path scratch) throws IOException, InterruptedException {
        Path path = new Path(file);
        Path packed = new Path(scratch, UUID.randomUUID().toString());
        try (FSDataInputStream in = path.getFileSystem(hadoop).open(path);
                OutputStream out = packed.getFileSystem(hadoop).create(packed)) {
            long end = last ? to : lineFrom(in, to);
            long start = from == 0 ? 0 : lineFrom(in, from);
            if (start < end) {
                in.seek(start);
            }
            String where = start == 0 ? file : file + " from byte " + start;
            return HistoryPacker.pack(
                    HistorySource.of(where, path.getName(), new ByteRange(in, end - start)), packed.toString(), out);
        }
    }

    /** Where the first line begins that does not begin before a byte. */
    private static long lineFrom(FSDataInputStream in, long position) throws IOException {
        in.seek(position - 1);
        int next = in.read();
        while (next >= 0 && next != '\n') {
            next = in.read();
        }
        return in.getPos();
    }

    /**
     * Puts packed pieces in the order of their events, whatever their files are called. A missing file would look like lost
     * records, so several files must have all indexes between them, from 0 on.
     *
     * @param packed one for each of the pieces
     * @throws HistoryException if they are not one history
     */
    static List<PackedPiece> inOrder(List<FilePiece> pieces, List<PackedPiece> packed) {
        Map<String, List<PackedPiece>> byFile = new LinkedHashMap<>();
        for (int i = 0; i < pieces.size(); i++) {
            byFile.computeIfAbsent(pieces.get(i).file, name -> new ArrayList<>())
                    .add(packed.get(i));
        }
        List<List<PackedPiece>> files = byFile.values().stream()
                .sorted(Comparator.comparingLong(FilePiece::firstIndex))
                .toList();
        long next = 0;
        for (List<PackedPiece> file : files) {
            long first = firstIndex(file);
            if (files.size() > 1 && first >= 0 && first != next) {
                throw new HistoryException(
                        file.get(0).where(),
                        0,
                        "begins with index " + first + ", expected " + next
                                + (first > next
                                        ? "; a file before it is missing or cut off"
                                        : "; the files overlap, or are of different histories"));
            }
            next = file.stream().mapToLong(PackedPiece::lastIndex).max().orElseThrow() + 1;
        }
        List<PackedPiece> ordered = files.stream().flatMap(List::stream).toList();
        List<PackedPiece> headed =
                ordered.stream().filter(piece -> piece.header().isPresent()).toList();
        for (PackedPiece piece : headed) {
            if (!piece.header().equals(headed.get(0).header())) {
                throw new HistoryException(
                        piece.where(),
                        0,
                        "has another header than " + headed.get(0).where());
            }
        }
        return ordered;
    }

    private static long firstIndex(List<PackedPiece> file) {
        return file.stream()
                .mapToLong(PackedPiece::firstIndex)
                .filter(index -> index >= 0)
                .findFirst()
                .orElse(-1);
    }

    /** The next bytes of a stream. Its failures are unchecked, so that they are not blamed on the history, and Spark tries again. */
    private static final class ByteRange extends InputStream {
        private final InputStream in;
        private long left;

        ByteRange(InputStream in, long length) {
            this.in = in;
            this.left = length;
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            try {
                int count = left <= 0 ? -1 : in.read(target, offset, (int) Math.min(length, left));
                left -= Math.max(0, count);
                return count;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
