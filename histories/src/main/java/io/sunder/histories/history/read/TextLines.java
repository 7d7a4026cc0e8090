package io.sunder.histories.history.read;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource.Content;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads the lines of any text file. A line ends with LF or CRLF, or with CR if the file's start has no LF. A byte order
 * mark at the start of a line is skipped, because files are often joined. See {@link Utf8Text} for the decoding. All
 * failures are {@link HistoryException}s.
 */
public final class TextLines implements AutoCloseable {
    /** The limit for a line of a log or a list. */
    private static final int MAX_LOG_LINE_BYTES = 1 << 20;

    private static final int INITIAL_BUFFER_BYTES = 1 << 16;
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final HistorySource source;
    private final Content content;
    private final int maxLineBytes;
    private final boolean cutsLongLines;
    private final byte lineEnd;

    private byte[] buffer = new byte[INITIAL_BUFFER_BYTES];
    /** The current line is in the buffer from {@code start} to {@code end}, and its line ending up to {@code next}. */
    private int start;

    private int end;
    private int next;
    private int limit;
    private long number;
    private boolean terminated = true;
    private boolean cut;

    TextLines(HistorySource source, Content content, int maxLineBytes, boolean cutsLongLines) {
        this.source = source;
        this.content = content;
        this.maxLineBytes = maxLineBytes;
        this.cutsLongLines = cutsLongLines;
        String first = new String(content.bytes().peek(INITIAL_BUFFER_BYTES), StandardCharsets.ISO_8859_1);
        this.lineEnd = (byte) (first.indexOf('\n') < 0 && first.indexOf('\r') >= 0 ? '\r' : '\n');
    }

    /** Opens the {@linkplain HistorySource#content content} of a log or a list. A line over 1 MiB is an error. */
    public static TextLines of(HistorySource source) {
        return new TextLines(source, source.content(), MAX_LOG_LINE_BYTES, false);
    }

    /** Opens a history or a table. A line over 64 MiB is an error. */
    public static TextLines ofHistory(HistorySource source) {
        return new TextLines(source, source.content(), LineFeed.MAX_LINE_BYTES, false);
    }

    /**
     * Opens a log of servers. Its lines keep the prefixes of Compose and kubectl, which name the server. A line over
     * 1 MiB is {@linkplain #isCut cut}.
     */
    public static TextLines ofServers(HistorySource source) {
        return new TextLines(source, source.decoded(), MAX_LOG_LINE_BYTES, true);
    }

    /** Advances to the next line. Returns false at the end of the file. */
    public boolean next() {
        start = next;
        cut = false;
        int at = newline(start);
        while (at == limit) {
            int scanned = compact();
            if (!fill()) {
                at = limit;
                break;
            }
            at = newline(scanned);
        }
        if (start == limit) {
            next = limit;
            return false;
        }
        number++;
        terminated = at < limit;
        next = terminated ? at + 1 : at;
        end = at;
        while (end > start && buffer[end - 1] == '\r') {
            end--;
        }
        int afterMark = start + BYTE_ORDER_MARK.length;
        if (afterMark <= end && Arrays.equals(buffer, start, afterMark, BYTE_ORDER_MARK, 0, BYTE_ORDER_MARK.length)) {
            start = afterMark;
        }
        return true;
    }

    private int newline(int from) {
        int at = from;
        while (at < limit && buffer[at] != lineEnd) {
            at++;
        }
        return at;
    }

    /** Moves the unfinished line to the start of the buffer, makes room after it, and returns its length. */
    private int compact() {
        if (start > 0) {
            limit -= start;
            System.arraycopy(buffer, start, buffer, 0, limit);
            start = 0;
        }
        if (limit > maxLineBytes) {
            shorten();
        } else if (limit == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.min(2 * limit, maxLineBytes + 1));
        }
        return limit;
    }

    /** Keeps the start of a long line, or what follows the zeros that a power loss or a rotation has left. */
    private void shorten() {
        if (!cutsLongLines) {
            throw source.error(number + 1, "is longer than " + (maxLineBytes >> 20) + " MiB");
        }
        int half = limit / 2;
        int zero = limit - 1;
        while (zero >= half && buffer[zero] != 0) {
            zero--;
        }
        if (zero >= half) {
            limit -= zero;
            System.arraycopy(buffer, zero, buffer, 0, limit);
        } else {
            limit = half;
            cut = true;
        }
    }

    private boolean fill() {
        try {
            int count = content.bytes().read(buffer, limit, buffer.length - limit);
            limit += Math.max(0, count);
            return count >= 0;
        } catch (IOException e) {
            throw source.unreadable(number + 1, e);
        }
    }

    /** Returns the current line, without its line ending. */
    public String text() {
        return Utf8Text.decode(buffer, start, end);
    }

    /** Returns the current line in UTF-8, without its line ending. The bytes are valid until {@link #next}. */
    public ByteBuffer bytes() {
        return ByteBuffer.wrap(buffer, start, end - start);
    }

    /** Like {@link #bytes}, with the line ending. */
    ByteBuffer bytesWithEnding() {
        return ByteBuffer.wrap(buffer, start, next - start);
    }

    /** Returns the number of the current line, counted from 1. */
    public long number() {
        return number;
    }

    /** Returns whether the line ends with a newline. Otherwise it is the last line, and may be truncated. */
    public boolean isTerminated() {
        return terminated;
    }

    /** Returns whether a part of the line was dropped; see {@link #ofServers}. */
    public boolean isCut() {
        return cut;
    }

    /** At the end of the file, returns why the lines are only a part of it, if they are. */
    public Optional<String> truncation() {
        return content.truncation().get();
    }

    /** Returns an exception for the current line. */
    public HistoryException error(String reason) {
        return source.error(number, reason);
    }

    /** Returns the remaining lines with their own line endings, for a parser whose fields may span lines. */
    public Reader reader() {
        return new Reader() {
            private CharBuffer line = CharBuffer.allocate(0);

            @Override
            public int read(char[] target, int offset, int length) {
                while (!line.hasRemaining()) {
                    if (!next()) {
                        return -1;
                    }
                    line = CharBuffer.wrap(Utf8Text.decode(buffer, start, next));
                }
                int count = Math.min(length, line.remaining());
                line.get(target, offset, count);
                return count;
            }

            @Override
            public void close() {
                TextLines.this.close();
            }
        };
    }

    @Override
    public void close() {
        try {
            content.bytes().close();
        } catch (IOException e) {
            throw source.unreadable(0, e);
        }
    }
}
