package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.Rows;
import io.sunder.histories.history.write.EdnWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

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
                case EDN -> Rows.forEach(source, new JepsenExport(new EdnWriter(text)));
                case CSV -> CsvExport.export(source, text);
            };
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The supported export formats. */
    public enum ExportFormat {
        /** JSON Lines, the native format. Useful to decompress a history or to convert one from EDN. */
        JSONL,
        /** EDN in the format of Jepsen histories, one map per line; see {@link JepsenExport}. */
        EDN,
        /** One line per record sent or read; see {@link CsvExport}. */
        CSV;

        /**
         * Returns the format that a file's extension names, as in {@code a.csv} or {@code a.csv.gz}; by default JSONL.
         */
        public static ExportFormat of(Path file) {
            String name = file.toString().toLowerCase(Locale.ROOT).replaceFirst("\\.(gz|zst)$", "");
            return Stream.of(values())
                    .filter(format -> name.endsWith("." + format))
                    .findFirst()
                    .orElse(JSONL);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
