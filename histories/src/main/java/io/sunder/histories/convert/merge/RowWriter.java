package io.sunder.histories.convert.merge;

import java.io.FilterWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

/**
 * Writes rows as lines of ASCII-only JSON, and other text unchanged. Write failures are thrown as
 * {@link UncheckedIOException}, to distinguish them from read failures in the same call.
 */
public final class RowWriter extends FilterWriter {
    private static final ObjectWriter JSON = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII) // JSON allows unpaired surrogates, but UTF-8 cannot encode them
            .build()
            .writer()
            .without(StreamWriteFeature.AUTO_CLOSE_TARGET);

    public RowWriter(Writer out) {
        super(out);
    }

    /** Returns a tree as ASCII-only JSON. */
    public static String json(JsonNode tree) {
        return JSON.writeValueAsString(tree);
    }

    /** Appends a text as an ASCII-only JSON string. */
    public static StringBuilder quote(StringBuilder json, String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return json.append(json(StringNode.valueOf(text)));
            }
        }
        return json.append('"').append(text).append('"');
    }

    /** Writes the row at whose START_OBJECT the parser is positioned, or nothing if that row is cut. */
    public void row(JsonParser row) {
        StringWriter whole = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(whole)) {
            json.copyCurrentStructureExact(row);
        }
        write(whole.toString());
        write('\n');
    }

    public void row(JsonNode row) {
        try (JsonGenerator json = JSON.createGenerator(this)) {
            json.writeTree(row);
        }
        write('\n');
    }

    @Override
    public void write(int c) {
        try {
            out.write(c);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void write(String text) {
        write(text, 0, text.length());
    }

    @Override
    public void write(char[] characters, int offset, int length) {
        try {
            out.write(characters, offset, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void write(String text, int offset, int length) {
        try {
            out.write(text, offset, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Does nothing: flushing every row would be slow. The owner of the underlying writer flushes it. */
    @Override
    public void flush() {}
}
