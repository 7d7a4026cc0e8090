package io.sunder.histories.history;

import java.nio.file.Path;

/**
 * Signals that a history is missing, unreadable or malformed. The message names the file, the line if there is one, and
 * the reason. This is an input error (exit code 254), never a failure of the system under test.
 */
public final class HistoryException extends SunderException {
    private static final long serialVersionUID = 1L;

    private final long line;
    private final String reason;

    /** Creates an exception for a line of a file, counted from 1, or for the whole file if {@code line} is 0. */
    public HistoryException(Path file, long line, String reason) {
        this(file.toString(), line, reason);
    }

    /**
     * Creates an exception for a line of any source.
     *
     * @param where a file path or a description such as {@code standard input}
     * @param line counted from 1, or 0 if the error is not specific to a line
     */
    public HistoryException(String where, long line, String reason) {
        super(where + (line > 0 ? ", line " + line : "") + ": " + reason);
        this.line = line;
        this.reason = reason;
    }

    /** Returns the message without the file and the line. */
    public String reason() {
        return reason;
    }

    /** Returns the line, counted from 1, or 0 if the error is not specific to a line. */
    public long line() {
        return line;
    }
}
