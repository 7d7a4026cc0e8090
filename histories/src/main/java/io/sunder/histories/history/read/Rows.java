package io.sunder.histories.history.read;

import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.SourceProfile;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.LineFeed.LongLineException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Splits a history into rows and passes them to a handler. A row is one top-level object of the file: the header or an
 * event. A truncated last row is missing evidence, and a malformed row an error. A history in EDN that has no header
 * gets {@linkplain SourceProfile#jepsenHeader that of Jepsen} as its first row.
 */
public final class Rows {
    /** A mapper with size limits that no legitimate history reaches. */
    public static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(200)
                            .maxStringLength(1 << 22)
                            .build())
                    .build())
            .build();

    /** The field of the first operation that has the header of an export to EDN; nil if the history had none. */
    public static final String EMBEDDED_HEADER = "sunder-header";

    /** Does not close the feed at the end of a chunk. */
    private static final ObjectReader READER = MAPPER.reader().without(StreamReadFeature.AUTO_CLOSE_SOURCE);

    private static final String UNFINISHED = "the JSON object that starts here does not end on its line";

    private final HistorySource source;
    private final Handler handler;
    private long rows;
    private long rowLine;
    private long lastRow;
    private long lastCompleteLine;
    private boolean inRow;
    private boolean edn;
    private Optional<String> truncatedRow = Optional.empty();

    private Rows(HistorySource source, Handler handler) {
        this.source = source;
        this.handler = handler;
    }

    /** Receives the rows in order. */
    public interface Handler {
        /**
         * Tries to parse a row directly from its bytes. If that fails, {@link #row(JsonParser, boolean)} is called.
         *
         * @param buffer contains rows, followed by a zero byte
         * @param from the start of the row
         * @return the end of the row, or a negative number if it was not parsed
         */
        default int row(byte[] buffer, int from) {
            return -1;
        }

        /**
         * Parses a row.
         *
         * @param parser positioned at the row's START_OBJECT; must be at its END_OBJECT on return
         * @param first whether this is the first row, which may be the header
         * @throws MalformedEventException if the row is invalid
         */
        void row(JsonParser parser, boolean first) throws InterruptedException;

        /** Called after a row has been parsed successfully, with its first line, counted from 1. */
        default void ended(long line) throws InterruptedException {}
    }

    /**
     * Reads all rows.
     *
     * @return the evidence that the history is truncated, if any
     * @throws HistoryException if the history is missing, unreadable or malformed
     * @throws InterruptedException if the handler was interrupted while waiting
     */
    public static Optional<String> read(HistorySource source, Handler handler) throws InterruptedException {
        return new Rows(source, handler).read();
    }

    /**
     * Reads all rows for a copy. Like {@link #read}, but a truncation also becomes a last row, so that the copy does
     * not seem complete. Reports an interrupt as a {@code HistoryException}.
     */
    public static Optional<String> forEach(HistorySource source, Handler handler) {
        AtomicLong nextIndex = new AtomicLong();
        Rows rows = new Rows(source, (row, first) -> handler.row(watchingIndexes(row, nextIndex), first));
        try {
            Optional<String> truncation = rows.read();
            if (truncation.isPresent()) {
                rows.row(EventJson.row(MissingEvidence.ofTruncation(truncation.get()), nextIndex.get()));
            }
            return truncation;
        } catch (InterruptedException e) {
            throw source.interrupted();
        }
    }

    private static JsonParser watchingIndexes(JsonParser row, AtomicLong nextIndex) {
        return new JsonParserDelegate(row) {
            @Override
            public @Nullable JsonToken nextToken() {
                JsonToken token = super.nextToken();
                if (token == JsonToken.VALUE_NUMBER_INT && "index".equals(currentName()) && !Tokens.isBig(this)) {
                    nextIndex.accumulateAndGet(getLongValue() + 1, Math::max);
                }
                return token;
            }
        };
    }

    /** Reads the row at whose START_OBJECT the parser is positioned, without rounding any number. */
    public static ObjectNode tree(JsonParser row) {
        return (ObjectNode) READER.with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .readTree(row);
    }

    private Optional<String> read() throws InterruptedException {
        try (RowFeed feed = source.open()) {
            edn = feed instanceof EdnFeed;
            rows(feed);
            return feed.truncation()
                    .map(reason -> reason
                            + (lastCompleteLine == 0
                                    ? " before its first line"
                                    : "; read up to line " + lastCompleteLine + ", the last complete one"))
                    .or(() -> truncatedRow);
        } catch (IOException e) {
            throw source.unreadable(0, e);
        }
    }

    private void rows(RowFeed feed) throws InterruptedException, IOException {
        try {
            HandlerFastPath fastPath = new HandlerFastPath();
            while (feed.nextChunk(fastPath)) {
                parseChunk(feed);
            }
        } catch (MalformedEventException | LongLineException e) {
            throw source.error(lastCompleteLine + 1, String.valueOf(e.getMessage()));
        }
    }

    /** Offers the raw bytes of each row to the handler. */
    private final class HandlerFastPath implements RowFeed.FastPath {
        @Override
        public int tryParse(byte[] buffer, int from) {
            return edn && rows == 0 ? -1 : handler.row(buffer, from);
        }

        @Override
        public void accepted(long line) throws InterruptedException {
            rows++;
            lastCompleteLine = line;
            handler.ended(line);
        }
    }

    private void parseChunk(RowFeed feed) throws InterruptedException {
        try (JsonParser parser = READER.createParser(feed)) {
            try {
                while (parser.nextToken() != null) {
                    row(feed, parser);
                }
            } catch (MalformedEventException e) {
                throw source.error(rowLine, e.getMessage());
            } catch (JacksonException e) {
                invalid(feed, parser, e);
            }
        }
    }

    private void row(RowFeed feed, JsonParser parser) throws InterruptedException {
        long row = feed.row(parser);
        boolean sameRow = rows > 0 && row == lastRow;
        lastRow = row;
        rowLine = feed.line(parser);
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw new MalformedEventException("expected a JSON object, found " + parser.getString());
        }
        if (sameRow) {
            throw new MalformedEventException("there is more than one JSON object on the line");
        }
        inRow = true;
        if (edn && rows == 0) {
            firstOfEdn(tree(parser));
        } else {
            handler.row(parser, rows++ == 0);
        }
        if (feed.row(parser) != lastRow) {
            throw new MalformedEventException(UNFINISHED);
        }
        inRow = false;
        lastCompleteLine = rowLine;
        handler.ended(rowLine);
    }

    private void firstOfEdn(ObjectNode row) throws InterruptedException {
        JsonNode header = row.has(EMBEDDED_HEADER) ? row.remove(EMBEDDED_HEADER) : SourceProfile.jepsenHeader();
        if (!row.has("format") && !header.isNull()) {
            if (!header.has("format")) {
                throw new MalformedEventException(EMBEDDED_HEADER + " must be a map with a format, or nil");
            }
            row(header);
            handler.ended(rowLine);
        }
        row(row);
    }

    private void row(JsonNode row) throws InterruptedException {
        try (JsonParser tokens = MAPPER.treeAsTokens(row)) {
            tokens.nextToken();
            handler.row(tokens, rows++ == 0);
        }
    }

    private void invalid(RowFeed feed, JsonParser parser, JacksonException e) {
        long line = feed.line(parser);
        if (e.getCause() instanceof LongLineException tooLong) {
            throw source.error(line, String.valueOf(tooLong.getMessage()));
        }
        if (e.getCause() instanceof IOException io) {
            throw source.unreadable(line, io);
        }
        if (inRow && feed.row(parser) != lastRow) {
            throw source.error(rowLine, UNFINISHED);
        }
        if (e instanceof StreamConstraintsException) {
            throw source.error(line, "exceeds a limit: " + e.getOriginalMessage());
        }
        if (!feed.inTruncatedRow()) {
            throw source.error(line, "is not valid JSON: " + e.getOriginalMessage());
        }
        truncatedRow = Optional.of("line " + line + ", the last, is truncated and was ignored");
    }

    /**
     * Supplies the rows of a history as JSON, in chunks of consecutive rows that each get their own parser. Every row
     * is one line with a terminating newline.
     */
    abstract static class RowFeed extends InputStream {
        /**
         * Offers rows to the fast path until it declines one, and starts the next chunk there. The stream ends at the
         * end of the chunk until this method is called again.
         *
         * @return false at the end of the file
         * @throws IOException if the file cannot be read
         * @throws InterruptedException if the fast path was interrupted while waiting
         */
        abstract boolean nextChunk(FastPath fastPath) throws IOException, InterruptedException;

        /** Parses rows directly from the bytes of the file. */
        interface FastPath {
            /** Tries to parse a row, as {@link Handler#row(byte[], int)} does. */
            int tryParse(byte[] buffer, int from);

            /** Confirms that the row just parsed, at the given line, is complete. */
            void accepted(long line) throws InterruptedException;
        }

        /** Returns the number of the parser's current row, counted from 1 and including blank rows. */
        abstract long row(JsonParser parser);

        /** Returns the line at which the parser's current row starts, counted from 1. */
        abstract long line(JsonParser parser);

        /** Returns whether the last bytes read belong to a final row that may have been partially written. */
        abstract boolean inTruncatedRow();

        /** Returns the evidence that the file is truncated, if any. Call this at the end of the file. */
        abstract Optional<String> truncation();

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public abstract int read(byte[] target, int offset, int length) throws IOException;
    }
}
