package io.sunder.harness.incident;

import java.io.IOException;
import java.io.Reader;

/**
 * Bounds the lines of a log, so that no file can exhaust the heap. A line is cut after {@value #MAX_LINE_CHARS}
 * characters. A power loss or a rotation with {@code copytruncate} leaves a run of zero bytes, which is shortened to a
 * single one.
 */
final class BoundedLineReader extends Reader {
    static final int MAX_LINE_CHARS = 1 << 20;

    private final Reader in;
    private int lineChars;
    private boolean complete = true;
    private boolean hasText;
    private char previous = '\n';

    BoundedLineReader(Reader in) {
        this.in = in;
    }

    /** Returns whether no text was cut so far, and no zero bytes took the place of text. They may precede all text. */
    boolean isComplete() {
        return complete && previous != 0;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int end = offset;
        while (end == offset && length > 0) {
            int count = in.read(buffer, offset, length);
            if (count < 0) {
                return -1;
            }
            for (int i = offset; i < offset + count; i++) {
                char next = buffer[i];
                if (next == '\n' || next == '\r') {
                    buffer[end++] = next;
                    lineChars = 0;
                } else if (lineChars == MAX_LINE_CHARS) {
                    complete = false;
                } else if (next != 0 || previous != 0) {
                    buffer[end++] = next;
                    lineChars++;
                }
                complete &= next != 0 || !hasText;
                hasText |= next != 0;
                previous = next;
            }
        }
        return end - offset;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
