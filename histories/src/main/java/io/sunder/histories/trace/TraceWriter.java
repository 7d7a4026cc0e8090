package io.sunder.histories.trace;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import tools.jackson.databind.ObjectWriter;

/** Writes a trace as JSON Lines. Not thread-safe. */
public final class TraceWriter implements Closeable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final ObjectWriter entries = TraceJson.MAPPER.writerFor(TraceEntry.class);
    private final OutputStream out;

    /** Writes the header to a stream, which this writer closes. The caller adds any compression. */
    public TraceWriter(OutputStream out) throws IOException {
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
        line(TraceJson.MAPPER.writeValueAsBytes(new TraceJson.Header(TraceJson.FORMAT)));
    }

    public void write(TraceEntry entry) throws IOException {
        line(entries.writeValueAsBytes(entry));
    }

    /** Writes the last line. */
    public void finish(TraceSummary summary) throws IOException {
        line(TraceJson.MAPPER.writeValueAsBytes(new TraceJson.Trailer(summary)));
    }

    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    private void line(byte[] json) throws IOException {
        out.write(json);
        out.write('\n');
    }
}
