package io.sunder.histories.trace;

import io.sunder.histories.history.Compression;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectReader;

/** Reads the lines of one trace file, once. An incomplete last line, as a killed recorder leaves it, is ignored. */
final class TraceReader {
    private static final int MAX_LINE_BYTES = 64 << 20;
    private static final byte[] TRAILER = "{\"summary\":".getBytes(StandardCharsets.US_ASCII);

    private final ObjectReader entries = TraceJson.MAPPER.readerFor(TraceEntry.class);
    private final Path file;
    private final Optional<Consumer<? super TraceEntry>> consumer;
    private byte[] buffer = new byte[1 << 16];
    private long line;
    private long messages;
    private long lastSequence = -1;
    private long endNanos;
    private Optional<TraceSummary> summary = Optional.empty();

    /** Without a consumer, the entries are skipped without being parsed. */
    TraceReader(Path file, Optional<Consumer<? super TraceEntry>> consumer) {
        this.file = file;
        this.consumer = consumer;
    }

    /** Returns the summary that the file ends with, if it has one. */
    Optional<TraceSummary> read() {
        try (InputStream in = Compression.decompress(Files.newInputStream(file))) {
            int length = 0;
            for (int count; (count = in.read(buffer, length, buffer.length - length)) >= 0; ) {
                length = readLines(length, length + count);
            }
            return summary;
        } catch (IOException e) {
            throw new HistoryException(file, 0, "cannot read the trace: " + IoReason.of(e));
        } catch (JacksonException e) {
            throw new HistoryException(file, line, "malformed trace entry: " + e.getOriginalMessage());
        }
    }

    /** Returns the summary of a trace that has none, from the entries that were parsed. */
    TraceSummary interrupted() {
        return new TraceSummary(
                TraceSummary.Status.TRUNCATED, "the recording was interrupted", messages, 0, 0, 0, 0, endNanos);
    }

    /** Handles the complete lines in the buffer, moves the rest to its start, and returns the length of the rest. */
    private int readLines(int scanned, int length) {
        int start = 0;
        for (int at = scanned; at < length; at++) {
            if (buffer[at] == '\n') {
                readLine(start, at - start);
                start = at + 1;
            }
        }
        int rest = length - start;
        System.arraycopy(buffer, start, buffer, 0, rest);
        if (rest == MAX_LINE_BYTES) {
            throw new HistoryException(file, line + 1, "the line is longer than " + MAX_LINE_BYTES + " bytes");
        } else if (rest == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * rest);
        }
        return rest;
    }

    private void readLine(int start, int length) {
        if (++line == 1) {
            String format = TraceJson.MAPPER
                    .readTree(buffer, start, length)
                    .path("format")
                    .asString("");
            if (!format.equals(TraceJson.FORMAT)) {
                throw new HistoryException(
                        file, line, "expected a trace of format " + TraceJson.FORMAT + ", found '" + format + "'");
            }
        } else if (length >= TRAILER.length
                && Arrays.equals(buffer, start, start + TRAILER.length, TRAILER, 0, TRAILER.length)) {
            summary = Optional.of(TraceJson.MAPPER
                    .readValue(buffer, start, length, TraceJson.Trailer.class)
                    .summary());
        } else if (consumer.isPresent()) {
            accept(entries.readValue(buffer, start, length));
        }
    }

    private void accept(TraceEntry entry) {
        if (entry == null || entry.sequence() <= lastSequence) {
            throw new HistoryException(file, line, "expected an entry with a sequence number above " + lastSequence);
        }
        lastSequence = entry.sequence();
        endNanos = entry.timeNanos();
        messages += entry instanceof TraceMessage ? 1 : 0;
        consumer.orElseThrow().accept(entry);
    }
}
