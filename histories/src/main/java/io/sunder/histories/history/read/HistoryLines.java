package io.sunder.histories.history.read;

import io.sunder.histories.history.Compression;
import io.sunder.histories.history.Compression.PeekStream;
import io.sunder.histories.history.LineBuffer;
import io.sunder.histories.history.read.HistorySource.Content;
import io.sunder.histories.history.read.Rows.RowFeed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the raw lines of a history file, in order to copy some of them. The file must already have been validated by
 * {@link HistoryReader}: only the index is parsed, and a truncated last line is skipped.
 */
public final class HistoryLines {
    private static final JsonMapper MAPPER = new JsonMapper();

    /** Receives the lines in order. The byte array is reused for the next line. */
    public interface Visitor {
        /** Receives the header, if there is one. */
        void header(byte[] bytes, int length) throws IOException;

        /** Receives an event's line, without the newline. */
        void event(long index, byte[] bytes, int length) throws IOException;
    }

    private HistoryLines() {}

    /**
     * Reads all lines.
     *
     * @throws IOException if the file cannot be read or the visitor fails
     */
    public static void read(Path file, Visitor visitor) throws IOException {
        HistorySource source = HistorySource.of(file);
        RowFeed feed = source.open();
        Content rows = new Content(new PeekStream(feed), feed::truncation);
        try (TextLines lines = new TextLines(source, rows, LineFeed.MAX_LINE_BYTES, false)) {
            LineBuffer line = new LineBuffer(512);
            while (lines.next()) {
                ByteBuffer bytes = lines.bytes();
                line.clear();
                int end = bytes.arrayOffset() + bytes.limit();
                line.put(bytes.array(), skipSpaces(bytes.array(), bytes.arrayOffset() + bytes.position(), end), end);
                visit(line, visitor, !lines.isTerminated());
            }
        }
    }

    private static int skipSpaces(byte[] chunk, int from, int to) {
        int i = from;
        while (i < to && chunk[i] == ' ') {
            i++;
        }
        return i;
    }

    /** Opens a new history file for writing, with the compression that its name implies. */
    public static OutputStream create(Path file) throws IOException {
        return Compression.of(file).compress(Files.newOutputStream(file));
    }

    private static void visit(LineBuffer line, Visitor visitor, boolean last) throws IOException {
        try (JsonParser parser = MAPPER.createParser(line.array(), 0, line.length())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return;
            }
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                JsonToken token = parser.nextToken();
                if (name.equals("format")) {
                    visitor.header(line.array(), line.length());
                    return;
                }
                if (name.equals("index") && token == JsonToken.VALUE_NUMBER_INT && (!last || isCompleteObject(line))) {
                    visitor.event(parser.getLongValue(), line.array(), line.length());
                    return;
                }
                parser.skipChildren();
            }
        } catch (JacksonException e) {
            if (!last) {
                throw new IOException("the history has changed since it was first read: " + e.getOriginalMessage(), e);
            }
        }
    }

    /** Returns whether a last line without a newline is a complete JSON object. */
    private static boolean isCompleteObject(LineBuffer line) {
        try (JsonParser parser = MAPPER.createParser(line.array(), 0, line.length())) {
            parser.nextToken();
            parser.skipChildren();
            return parser.currentToken() == JsonToken.END_OBJECT;
        } catch (JacksonException e) {
            return false;
        }
    }
}
