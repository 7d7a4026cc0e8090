package io.sunder.histories.convert;

import io.sunder.histories.history.EdnWriter;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryReader;
import io.sunder.histories.history.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.history.OpenOperation;
import io.sunder.histories.history.PartitionIds;
import io.sunder.histories.history.Rows;
import io.sunder.histories.history.ValueIds;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;

/** Streams a history to another format. */
public final class HistoryExport {
    private HistoryExport() {}

    /**
     * Exports a history.
     *
     * @param out receives the text; neither flushed nor closed
     * @return the evidence that the history is truncated, if any; the events before the truncation are exported
     * @throws HistoryException if the history is missing, unreadable or malformed
     * @throws IOException if writing fails
     */
    public static Optional<String> export(HistorySource source, ExportFormat format, Writer out) throws IOException {
        RowWriter text = new RowWriter(out);
        try {
            return switch (format) {
                case JSONL -> rows(source, text::row);
                case EDN -> rows(source, new EdnWriter(text)::row);
                case CSV -> csv(source, text);
            };
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private interface RowConsumer {
        void accept(JsonParser row) throws IOException;
    }

    private static Optional<String> rows(HistorySource source, RowConsumer consumer) {
        try {
            return Rows.read(source, new Rows.Handler() {
                @Override
                public void row(JsonParser parser, boolean first) {
                    try {
                        consumer.accept(parser);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }

                @Override
                public void ended(long line) {}
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HistoryException(source.where(), 0, "reading was interrupted");
        }
    }

    private static Optional<String> csv(HistorySource source, RowWriter out) {
        PartitionIds partitions = new PartitionIds();
        ValueIds values = new ValueIds();
        CsvRows rows = new CsvRows(out, partitions, values);
        rows.head();
        return HistoryReader.read(source, partitions, values, rows).truncation();
    }

    /**
     * Writes a history as CSV, with one line per record sent or read, in order of completion. Sends that never
     * completed come last, as {@code info}. The columns are {@code operation} (send or read), {@code key} (the
     * partition), {@code offset} (empty if unknown), {@code value}, {@code outcome} (ok, fail, info), {@code process},
     * {@code f} (send, poll, txn), {@code invoke-index}, {@code complete-index}, {@code invoke-ns} and
     * {@code complete-ns}. The completion columns are empty if there is no completion. Events without records are
     * omitted.
     */
    static final class CsvRows implements HistoryVisitor {
        private static final String HEAD =
                "operation,key,offset,value,outcome,process,f,invoke-index,complete-index,invoke-ns,complete-ns\n";

        private final RowWriter out;
        private final PartitionIds partitions;
        private final ValueIds values;
        private final Long2ObjectOpenHashMap<List<Sent>> open = new Long2ObjectOpenHashMap<>();

        private record Sent(int partition, long value) {}

        CsvRows(RowWriter out, PartitionIds partitions, ValueIds values) {
            this.out = out;
            this.partitions = partitions;
            this.values = values;
        }

        void head() {
            out.write(HEAD);
        }

        @Override
        public void invoked(Event event, OpenOperation operation) {
            if (event.sends() > 0) {
                List<Sent> sent = new ArrayList<>(event.sends());
                for (int i = 0; i < event.sends(); i++) {
                    sent.add(new Sent(event.sendPartition(i), event.sendValue(i)));
                }
                open.put(event.process(), sent);
            }
        }

        @Override
        public void completed(Event event, OpenOperation operation) {
            List<Sent> sent = open.remove(event.process());
            if (sent != null) {
                for (int i = 0; i < sent.size(); i++) {
                    send(sent.get(i), offset(sent.get(i), event, i), event.type(), operation, event);
                }
            }
            for (int group = 0; event.type() == EventType.OK && group < event.groups(); group++) {
                for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                    line(
                            "read",
                            event.groupPartition(group),
                            event.recordOffset(i),
                            event.recordValue(i),
                            event.type(),
                            operation,
                            event);
                }
            }
        }

        private static long offset(Sent sent, Event event, int i) {
            if (i < event.sends() && event.sendPartition(i) == sent.partition && event.sendValue(i) == sent.value) {
                return event.sendOffset(i);
            }
            for (int other = 0; other < event.sends(); other++) {
                if (event.sendPartition(other) == sent.partition && event.sendValue(other) == sent.value) {
                    return event.sendOffset(other);
                }
            }
            return Event.UNKNOWN_OFFSET;
        }

        private void send(
                Sent sent, long offset, EventType outcome, OpenOperation operation, @Nullable Event completion) {
            line("send", sent.partition, offset, sent.value, outcome, operation, completion);
        }

        private void line(
                String direction,
                int partition,
                long offset,
                long value,
                EventType outcome,
                OpenOperation operation,
                @Nullable Event completion) {
            out.write(String.join(
                            ",",
                            direction,
                            quoted(partitions.name(partition)),
                            offset == Event.UNKNOWN_OFFSET ? "" : Long.toString(offset),
                            quoted(values.text(value)),
                            outcome.json(),
                            Long.toString(operation.process()),
                            quoted(operation.f()),
                            Long.toString(operation.invokeIndex()),
                            completion == null ? "" : Long.toString(completion.index()),
                            Long.toString(operation.invokeTime()),
                            completion == null ? "" : Long.toString(completion.time()))
                    + "\n");
        }

        /** Quotes a field according to RFC 4180. */
        private static String quoted(String text) {
            boolean plain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
            return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
        }

        @Override
        public void neverCompleted(OpenOperation operation) {
            List<Sent> sent = open.remove(operation.process());
            if (sent != null) {
                sent.forEach(record -> send(record, Event.UNKNOWN_OFFSET, EventType.INFO, operation, null));
            }
        }
    }

    /** The supported export formats. */
    public enum ExportFormat {
        /** JSON Lines, the native format. Useful to decompress a history or to convert one from EDN. */
        JSONL,
        /** EDN in the format of Jepsen histories, one map per line. Preserves every field. */
        EDN,
        /** One line per record sent or read; see {@link CsvRows}. */
        CSV;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
