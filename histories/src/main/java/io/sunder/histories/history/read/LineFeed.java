package io.sunder.histories.history.read;

import io.sunder.histories.history.read.Rows.RowFeed;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JsonParser;

/**
 * Supplies JSON Lines to a parser, one row per line. Lines that the fast path rejects go to the JSON parser in chunks,
 * because the parser is slow at the end of its input. Lines are limited to {@value #MAX_LINE_BYTES} bytes, so that a
 * small compressed file cannot exhaust the heap.
 */
final class LineFeed extends RowFeed {
    /** Far more than a poll of a million records needs. */
    static final int MAX_LINE_BYTES = 1 << 26;

    private static final int BUFFER_BYTES = 1 << 17;
    /** Leading spaces that let the parser detect the encoding without reading the first line. */
    private static final int PADDING = 4;

    /** Limits the length of a chunk. Long chunks avoid a new parser for every line of a file from another tool. */
    private static final int MAX_CHUNK_LINES = 1 << 12;

    private final InputStream in;
    private final Supplier<Optional<String>> truncation;
    /** The buffered input, followed by a zero byte. */
    private final byte[] buffer = new byte[BUFFER_BYTES + 1];

    private int position;
    private int limit;
    private int padding = PADDING;
    private boolean ended;
    private boolean exhausted;
    /** The number of lines that end before {@link #chunkEnd}, the end of the current chunk in the buffer. */
    private long lines;

    private int chunkEnd;
    private long chunkStartLine = 1;
    private long chunkLinesLeft = Long.MAX_VALUE;
    private int nextChunkLines = 1;
    /** The number of bytes read of the last line, and its first non-blank byte, or 0 if there is none. */
    private long lineBytes;

    private int firstOfLine;

    /** {@code truncation} returns why {@code in} ended prematurely, if it did. */
    LineFeed(InputStream in, Supplier<Optional<String>> truncation) {
        this.in = in;
        this.truncation = truncation;
    }

    /** A chunk is one line, and doubles in length while at least every other line needs the JSON parser. */
    @Override
    boolean nextChunk(FastPath fastPath) throws IOException, InterruptedException {
        long before = lines;
        boolean retryFastPath = true;
        while (retryFastPath) {
            if (position == limit && !fill()) {
                return false;
            }
            runFastPath(fastPath);
            retryFastPath = position == limit || (!newlineAhead() && fill());
        }
        padding = PADDING;
        chunkStartLine = lines + 1;
        nextChunkLines = lines > before + 1 ? 1 : Math.min(2 * nextChunkLines, MAX_CHUNK_LINES);
        chunkLinesLeft = nextChunkLines;
        mark();
        return true;
    }

    private void runFastPath(FastPath fastPath) throws InterruptedException {
        while (position < limit) {
            int end = fastPath.tryParse(buffer, position);
            if (end < 0 || buffer[end] != '\n') {
                return;
            }
            position = end + 1;
            lines++;
            fastPath.accepted(lines);
        }
    }

    private boolean newlineAhead() {
        int i = position;
        while (i < limit && buffer[i] != '\n') {
            i++;
        }
        return i < limit;
    }

    /** Finds the end of the current chunk in the buffer. */
    private void mark() {
        chunkEnd = position;
        while (chunkEnd < limit && chunkLinesLeft > 0) {
            if (buffer[chunkEnd++] == '\n') {
                chunkLinesLeft--;
                lines++;
            }
        }
    }

    @Override
    long row(JsonParser parser) {
        return chunkStartLine + parser.currentLocation().getLineNr() - 1;
    }

    @Override
    long line(JsonParser parser) {
        return row(parser);
    }

    /** A last line counts as a partially written row only if it starts with a brace and has no newline. */
    @Override
    boolean inTruncatedRow() {
        return exhausted && lineBytes > 0 && firstOfLine == '{';
    }

    @Override
    Optional<String> truncation() {
        return truncation.get();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (padding > 0) {
            int blanks = Math.min(padding, length);
            Arrays.fill(target, offset, offset + blanks, (byte) ' ');
            padding -= blanks;
            return blanks;
        }
        if (position == chunkEnd && !extendChunk()) {
            return -1;
        }
        int count = Math.min(length, chunkEnd - position);
        System.arraycopy(buffer, position, target, offset, count);
        position += count;
        return count;
    }

    private boolean extendChunk() throws IOException {
        if (chunkLinesLeft == 0) {
            return false;
        }
        if (position == limit && !fill()) {
            exhausted = true;
            return false;
        }
        mark();
        return true;
    }

    /** Appends input to the unconsumed bytes. Returns false at the end of the file or if the buffer is full. */
    private boolean fill() throws IOException {
        int kept = limit - position;
        if (ended || kept == BUFFER_BYTES) {
            return false;
        }
        System.arraycopy(buffer, position, buffer, 0, kept);
        int count = Math.max(0, in.read(buffer, kept, BUFFER_BYTES - kept));
        position = 0;
        limit = kept + count;
        buffer[limit] = 0;
        ended = count == 0;
        measure(kept);
        return !ended;
    }

    /** Enforces the line length limit. Only a line that spans several reads can exceed it. */
    private void measure(int from) throws LongLineException {
        int lineStart = limit;
        while (lineStart > from && buffer[lineStart - 1] != '\n') {
            lineStart--;
        }
        if (lineStart > from) {
            lineBytes = 0;
            firstOfLine = 0;
        }
        lineBytes += limit - lineStart;
        if (lineBytes > MAX_LINE_BYTES) {
            throw new LongLineException(MAX_LINE_BYTES);
        }
        for (int i = lineStart; firstOfLine == 0 && i < limit; i++) {
            firstOfLine = buffer[i] > ' ' || buffer[i] < 0 ? buffer[i] : 0;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** Signals a line that is longer than any legitimate history contains. */
    static final class LongLineException extends IOException {
        private static final long serialVersionUID = 1L;

        LongLineException(int maxBytes) {
            super("is longer than " + (maxBytes >> 20) + " MiB");
        }
    }
}
