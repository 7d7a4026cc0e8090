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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
                case JSONL -> Rows.forEach(source, (row, first) -> text.row(row));
                case EDN -> edn(source, new EdnWriter(text));
                case CSV -> csv(source, text);
            };
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Optional<String> edn(HistorySource source, EdnWriter out) {
        return Rows.forEach(source, (row, first) -> {
            try {
                out.row(row);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static Optional<String> csv(HistorySource source, RowWriter out) {
        PartitionIds partitions = new PartitionIds();
        ValueIds values = new ValueIds();
        out.write(CsvRows.HEADER);
        return HistoryReader.read(source, partitions, values, new CsvRows(out, partitions, values))
                .truncation();
    }

    /**
     * Writes a history as CSV, with one line per record sent or read, in order of completion. Sends that never
     * completed come last, as {@code info}. The columns are {@code operation} (send or read), {@code key} (the
     * partition), {@code offset} (empty if unknown), {@code value}, {@code outcome} (ok, fail, info), {@code process},
     * {@code f} (send, poll, txn), {@code invoke-index}, {@code complete-index}, {@code invoke-ns} and
     * {@code complete-ns}. The completion columns are empty if there is no completion. Events without records are
     * omitted.
     */
    private record CsvRows(RowWriter out, PartitionIds partitions, ValueIds valueIds) implements HistoryVisitor {
        private static final String HEADER =
                "operation,key,offset,value,outcome,process,f,invoke-index,complete-index,invoke-ns,complete-ns\n";

        @Override
        public void invoked(Event event, OpenOperation operation) {
            operation.noteSends(event);
        }

        @Override
        public void completed(Event event, OpenOperation operation) {
            for (int i = 0; i < operation.notes(); i++) {
                int partition = operation.partition(i);
                long value = operation.mark(i);
                boolean inOrder =
                        i < event.sends() && event.sendPartition(i) == partition && event.sendValue(i) == value;
                long offset = inOrder ? event.sendOffset(i) : event.offsetOfSent(partition, value);
                line("send", partition, offset, value, operation, event);
            }
            for (int group = 0; event.type() == EventType.OK && group < event.groups(); group++) {
                for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                    int partition = event.groupPartition(group);
                    line("read", partition, event.recordOffset(i), event.recordValue(i), operation, event);
                }
            }
        }

        private void line(
                String direction,
                int partition,
                long offset,
                long value,
                OpenOperation operation,
                @Nullable Event completion) {
            out.write(String.join(
                            ",",
                            direction,
                            quoted(partitions.name(partition)),
                            offset == Event.UNKNOWN_OFFSET ? "" : Long.toString(offset),
                            quoted(valueIds.text(value)),
                            (completion == null ? EventType.INFO : completion.type()).json(),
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
            for (int i = 0; i < operation.notes(); i++) {
                line("send", operation.partition(i), Event.UNKNOWN_OFFSET, operation.mark(i), operation, null);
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
