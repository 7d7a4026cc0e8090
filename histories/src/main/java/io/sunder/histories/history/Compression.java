package io.sunder.histories.history;

import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The compression of a history file. Writers choose it by the file name, readers by the magic bytes. */
public enum Compression {
    PLAIN(""),
    GZIP("1f8b"),
    ZSTD("28b52ffd");

    /** Maximum window of a zstd frame, as a power of two: 128 MiB, the default limit of the zstd program. */
    static final int ZSTD_WINDOW_LOG = 27;

    /**
     * The JUnit extension uses the zstd-jni of the user's Kafka client. Without one, it writes gzip whatever the name.
     */
    private static final boolean HAS_ZSTD = Compression.class.getResource("/com/github/luben/zstd/Zstd.class") != null;

    private static final int GZIP_BUFFER = 1 << 16;

    private static final int MAX_MAGIC_BYTES = 6;

    /** The magic bytes of formats that are not read, with the programs that unpack them. */
    private static final Map<String, String> OTHER_FORMATS =
            Map.of("fd377a585a00", "xz", "425a68393141", "bzip2", "04224d18", "lz4", "377abcaf271c", "7z");

    /** Content may exceed {@link #ALWAYS_ALLOWED_BYTES} only up to this multiple of its compressed size. */
    private static final long MAX_EXPANSION = 1_000;

    private static final long ALWAYS_ALLOWED_BYTES = 256L << 20;

    /** The magic bytes, in hexadecimal. */
    private final String magic;

    Compression(String magic) {
        this.magic = magic;
    }

    /** Returns the compression for a file name that ends in {@code .gz}, {@code .zst}, or neither. */
    public static Compression of(Path file) {
        String name = file.toString();
        if (name.endsWith(".gz")) {
            return GZIP;
        }
        return name.endsWith(".zst") ? ZSTD : PLAIN;
    }

    /**
     * Returns a compressing stream whose {@code flush} makes all data so far readable, even if nothing follows. Closing
     * it adds a checksum of the content, which readers verify.
     */
    public OutputStream compress(OutputStream out) throws IOException {
        return switch (this) {
            case PLAIN -> out;
            case GZIP -> new FastGzip(out);
            case ZSTD -> HAS_ZSTD ? Zstandard.compress(out) : new FastGzip(out);
        };
    }

    /** Returns whether zstd is on the class path. Without it, files are written with gzip, and zstd cannot be read. */
    public static boolean hasZstd() {
        return HAS_ZSTD;
    }

    /**
     * Returns a decompressing stream if the input starts with known magic bytes, otherwise the input itself.
     *
     * @throws EOFException if the input ends within the magic bytes
     * @throws IOException if the input has another compression
     */
    static InputStream open(PeekStream in) throws IOException {
        String start = HexFormat.of().formatHex(in.peek(MAX_MAGIC_BYTES));
        if (start.startsWith(GZIP.magic)) {
            return new GzipMembers(in);
        }
        if (start.startsWith(ZSTD.magic)) {
            return Zstandard.decompress(in);
        }
        for (Map.Entry<String, String> other : OTHER_FORMATS.entrySet()) {
            if (start.startsWith(other.getKey())) {
                throw new IOException("it is compressed with " + other.getValue() + "; unpack it, or use gzip or zstd");
            }
        }
        if (!start.isEmpty() && (GZIP.magic.startsWith(start) || ZSTD.magic.startsWith(start))) {
            throw new EOFException();
        }
        return in;
    }

    /** Is loaded only if zstd is used. */
    private static final class Zstandard {
        static OutputStream compress(OutputStream out) throws IOException {
            return new ZstdOutputStream(out, 1).setChecksum(true).setCloseFrameOnFlush(false);
        }

        static InputStream decompress(InputStream in) throws IOException {
            return new ZstdInputStream(in).setLongMax(ZSTD_WINDOW_LOG);
        }
    }

    /** Detects data after the last member, which {@link GZIPInputStream} silently ignores. */
    private static final class GzipMembers extends GZIPInputStream {
        private static final int TRAILER_BYTES = 8;

        private final PeekStream raw;
        /** The position in the raw stream up to which the inflater has received input. */
        private long inflaterInputEnd;

        GzipMembers(PeekStream raw) throws IOException {
            super(raw, GZIP_BUFFER);
            this.raw = raw;
        }

        @Override
        protected void fill() throws IOException {
            super.fill();
            inflaterInputEnd = raw.consumed();
        }

        /** Returns whether the raw stream continues after the last member. Call this at the end of this stream. */
        boolean hasTrailingData() throws IOException {
            long memberEnd = inflaterInputEnd - inf.getRemaining() + TRAILER_BYTES;
            return raw.consumed() > memberEnd || raw.available() > 0;
        }
    }

    /** Uses the fastest level, so that clients do not wait for the compressor. The default is five times slower. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, GZIP_BUFFER, true);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    /**
     * Decompresses a stream if it starts with known magic bytes. If the compressed data is truncated, as after a
     * recorder was killed, the stream ends after the last byte that can be decompressed and {@link #truncation()}
     * reports it.
     */
    public static final class Decompressed extends InputStream {
        private final PeekStream raw;
        private final InputStream in;
        private boolean truncated;
        private boolean trailingData;
        private long produced;

        public Decompressed(PeekStream raw) throws IOException {
            this.raw = raw;
            this.in = open(raw);
        }

        private InputStream open(PeekStream compressed) throws IOException {
            try {
                return Compression.open(compressed);
            } catch (EOFException e) {
                truncated = true;
                return InputStream.nullInputStream();
            }
        }

        /** Returns the reason why the content ended before the file did, or before the compressed data was complete. */
        public Optional<String> truncation() {
            if (trailingData) {
                return Optional.of("data after the last gzip member was ignored");
            }
            return truncated ? Optional.of("the compressed stream is truncated") : Optional.empty();
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (truncated) {
                return -1;
            }
            try {
                int count = in.read(target, offset, length);
                if (count < 0 && in instanceof GzipMembers gzip) {
                    trailingData = gzip.hasTrailingData();
                }
                produced += Math.max(0, count);
                if (produced > Math.max(ALWAYS_ALLOWED_BYTES, MAX_EXPANSION * raw.consumed())) {
                    throw new IOException("it expands to more than " + (ALWAYS_ALLOWED_BYTES >> 20) + " MiB and "
                            + MAX_EXPANSION + " times its size; if you trust it, decompress it yourself");
                }
                return count;
            } catch (EOFException e) {
                truncated = true;
            } catch (IOException e) {
                if (!(HAS_ZSTD && e instanceof ZstdIOException && raw.wasReadBeyondEnd())) {
                    throw e; // the data is corrupt, not truncated
                }
                truncated = true;
            }
            return -1;
        }

        @Override
        public void close() throws IOException {
            in.close();
            raw.close();
        }
    }

    /**
     * A stream with lookahead. If reading ahead fails, the bytes before the failure are returned first and the
     * exception is thrown afterwards. {@link #available()} is 0 only at the end, which
     * {@link java.util.zip.GZIPInputStream} requires to find the next member of a piped file.
     */
    public static final class PeekStream extends InputStream {
        private static final int BUFFER_BYTES = 1 << 16;

        private final InputStream in;
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private int position;
        private int limit;
        private long buffered;
        private boolean ended;
        private boolean readBeyondEnd;
        private Optional<IOException> failure = Optional.empty();

        public PeekStream(InputStream in) {
            this.in = in;
        }

        /** Returns the next {@code count} bytes without consuming them, or fewer if the stream ends. */
        public byte[] peek(int count) {
            if (limit - position < count) {
                System.arraycopy(buffer, position, buffer, 0, limit - position);
                limit -= position;
                position = 0;
                while (limit < count && failure.isEmpty() && !ended) {
                    readMore();
                }
            }
            return Arrays.copyOfRange(buffer, position, Math.min(limit, position + count));
        }

        /** Returns the number of bytes that were read from this stream. */
        long consumed() {
            return buffered - (limit - position);
        }

        /** Returns whether a read has asked for more than the stream has. Looking ahead does not count. */
        boolean wasReadBeyondEnd() {
            return readBeyondEnd;
        }

        private void readMore() {
            try {
                int count = in.read(buffer, limit, buffer.length - limit);
                ended = count < 0;
                limit += Math.max(0, count);
                buffered += Math.max(0, count);
            } catch (IOException e) {
                failure = Optional.of(e);
            }
        }

        /** Blocks until bytes are buffered. Returns false at the end of the stream. */
        private boolean ensureBuffered() throws IOException {
            if (position == limit) {
                position = 0;
                limit = 0;
                while (limit == 0 && failure.isEmpty() && !ended) {
                    readMore();
                }
                if (limit == 0 && failure.isPresent()) {
                    throw failure.get();
                }
            }
            return position < limit;
        }

        @Override
        public int read() throws IOException {
            readBeyondEnd = !ensureBuffered();
            return readBeyondEnd ? -1 : buffer[position++] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            readBeyondEnd = !ensureBuffered();
            if (readBeyondEnd) {
                return -1;
            }
            int count = Math.min(length, limit - position);
            System.arraycopy(buffer, position, target, offset, count);
            position += count;
            return count;
        }

        @Override
        public int available() throws IOException {
            return ensureBuffered() ? limit - position : 0;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
