package io.sunder.histories.trace;

import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.StrictJson;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.SerializationFeature;

/** Writes a trace as JSON Lines. Not thread-safe. */
public final class TraceWriter implements Closeable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final CRC32C checksum = new CRC32C();
    private final FetchIncrements increments = new FetchIncrements();
    private final JsonGenerator json;
    private final SequenceWriter lines;

    /**
     * Writes the header to a stream, which this writer closes. The caller adds any compression.
     *
     * @param history the {@linkplain HistoryHeader#identity identity} of the history that is recorded with the trace
     */
    public TraceWriter(OutputStream out, Optional<String> history) throws IOException {
        var writer = StrictJson.MAPPER
                .writer()
                .withRootValueSeparator("")
                .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);
        this.json =
                writer.createGenerator(new BufferedOutputStream(new CheckedOutputStream(out, checksum), BUFFER_BYTES));
        this.lines = writer.writeValues(json);
        line(TraceJson.header(history));
    }

    public void write(TraceEntry entry) throws IOException {
        line(increments.encode(entry));
    }

    /** Writes the last line. */
    public void finish(TraceSummary summary) throws IOException {
        line(new TraceJson.Trailer(summary));
    }

    public void flush() throws IOException {
        checked(json::flush);
    }

    @Override
    public void close() throws IOException {
        checked(json::close);
    }

    /** Returns the checksum of the uncompressed content, such as {@code crc32c:0a1b2c3d}. Call this after closing. */
    public String checksum() {
        return TraceJson.text(checksum);
    }

    private void line(Object value) throws IOException {
        checked(() -> {
            lines.write(value);
            json.writeRaw('\n');
        });
    }

    private static void checked(Runnable output) throws IOException {
        try {
            output.run();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }
}
