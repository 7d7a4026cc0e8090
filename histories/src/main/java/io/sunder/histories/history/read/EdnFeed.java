package io.sunder.histories.history.read;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.read.Rows.RowFeed;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JsonParser;

/**
 * Supplies the rows of an EDN history to a JSON parser, each converted to one line of JSON. A read never crosses the
 * end of a row, so the parser is always in the row that was read last.
 */
final class EdnFeed extends RowFeed {
    /** Limits the length of a chunk. Long chunks avoid a new parser for every row of a file from another tool. */
    private static final int MAX_CHUNK_ROWS = 1 << 12;

    private final String where;
    private final EdnRows rows;
    private final Supplier<Optional<String>> truncation;
    private int position;
    private int length;
    private long row;
    private int chunkRows = 1;
    private int chunkRowsLeft;
    private boolean ended;

    EdnFeed(String where, EdnRows rows, Supplier<Optional<String>> truncation) {
        this.where = where;
        this.rows = rows;
        this.truncation = truncation;
    }

    /** A chunk is one row, and doubles in length while consecutive rows need the JSON parser. */
    @Override
    boolean nextChunk(FastPath fastPath) throws IOException, InterruptedException {
        EdnRows.EdnFastPath ednFastPath = fastPath::tryParse;
        boolean consumed = false;
        boolean more = next(ednFastPath);
        while (more && (rows.wasConsumed() || fastPath.tryParse(rows.json(), 0) == length - 1)) {
            fastPath.accepted(rows.line());
            consumed = true;
            more = next(ednFastPath);
        }
        chunkRows = consumed ? 1 : Math.min(2 * chunkRows, MAX_CHUNK_ROWS);
        chunkRowsLeft = chunkRows - 1;
        return more;
    }

    @Override
    long row(JsonParser parser) {
        return row;
    }

    @Override
    long line(JsonParser parser) {
        return rows.line();
    }

    /** A truncated map is never returned as a row. */
    @Override
    boolean inTruncatedRow() {
        return false;
    }

    @Override
    Optional<String> truncation() {
        return truncation.get().or(rows::truncation);
    }

    @Override
    public int read(byte[] target, int offset, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        if (position == length && !nextRowOfChunk()) {
            return -1;
        }
        int copied = Math.min(count, length - position);
        System.arraycopy(rows.json(), position, target, offset, copied);
        position += copied;
        return copied;
    }

    private boolean nextRowOfChunk() throws IOException {
        if (chunkRowsLeft == 0) {
            return false;
        }
        chunkRowsLeft--;
        return next((buffer, from) -> -1);
    }

    private boolean next(EdnRows.EdnFastPath fastPath) throws IOException {
        try {
            boolean more = !ended && rows.next(fastPath);
            ended = !more;
            position = 0;
            length = more && !rows.wasConsumed() ? rows.length() : 0;
            row += more ? 1 : 0;
            return more;
        } catch (MalformedEventException e) {
            throw new HistoryException(where, rows.line(), e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
