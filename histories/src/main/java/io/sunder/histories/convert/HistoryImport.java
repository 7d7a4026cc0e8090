package io.sunder.histories.convert;

import io.sunder.histories.convert.MergedLogs.Log;
import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.read.HistorySource;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the output of other tools to a history: either one saved history, or any number of logs of one run. Missing
 * information is filled in conservatively, so that it can never cause an anomaly to be reported.
 */
public final class HistoryImport {
    private static final int BUFFER_CHARACTERS = 1 << 16;

    private final ObjectNode contractOverrides;
    private final RowWriter out;
    private final List<Path> copies = new ArrayList<>();

    private HistoryImport(ObjectNode contractOverrides, RowWriter out) {
        this.contractOverrides = contractOverrides;
        this.out = out;
    }

    /**
     * The inputs of an import.
     *
     * @param files one history, or logs in any of the {@link ImportFormats}
     * @param acknowledged lists of acknowledged values, one per line
     * @param readBack lists of values that were read, one per line; together they are a complete read
     * @param partialReadBack lists of values that were read, which may lack values that exist
     */
    public record Sources(
            List<HistorySource> files,
            List<HistorySource> acknowledged,
            List<HistorySource> readBack,
            List<HistorySource> partialReadBack) {
        public Sources {
            files = List.copyOf(files);
            acknowledged = List.copyOf(acknowledged);
            readBack = List.copyOf(readBack);
            partialReadBack = List.copyOf(partialReadBack);
            if (files.isEmpty() && acknowledged.isEmpty() && readBack.isEmpty() && partialReadBack.isEmpty()) {
                throw new IllegalArgumentException("there is nothing to import");
            }
        }

        public int count() {
            return files.size() + acknowledged.size() + readBack.size() + partialReadBack.size();
        }

        /** Creates the inputs from files whose formats are detected from their content. */
        public Sources(List<HistorySource> files) {
            this(files, List.of(), List.of(), List.of());
        }
    }

    /**
     * Runs an import.
     *
     * @param contractOverrides contract fields to check the history against; other fields come from the source or
     *     default to the strictest value
     * @param out receives JSON Lines; it is not closed
     * @throws HistoryException if a source is missing, unreadable or malformed, or cannot be imported
     * @throws IOException if writing fails
     */
    public static ImportResult run(Sources sources, ObjectNode contractOverrides, Writer out) throws IOException {
        Writer buffered = new BufferedWriter(out, BUFFER_CHARACTERS);
        HistoryImport run = new HistoryImport(contractOverrides, new RowWriter(buffered));
        try {
            ImportResult result = run.run(sources);
            buffered.flush();
            return result;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            for (Path copy : run.copies) {
                Files.deleteIfExists(copy);
            }
        }
    }

    /** Returns the wall-clock time at time 0 of an imported history, or empty if its logs had no such times. */
    public static Optional<Instant> started(HistorySource history) {
        try {
            return ImportFormats.firstLines(history).stream()
                    .findFirst()
                    .flatMap(JsonLine::of)
                    .map(header ->
                            Instant.parse(header.node().at("/imported/started").asString("")));
        } catch (DateTimeParseException | MalformedEventException | HistoryException e) {
            return Optional.empty(); // another tool's history may start with anything, even with a very long line
        }
    }

    private ImportResult run(Sources sources) throws IOException {
        List<Log> logs = new ArrayList<>();
        for (HistorySource file : sources.files()) {
            HistorySource source = inFile(file);
            List<String> firstLines = ImportFormats.firstLines(source);
            ImportFormat detected = ImportFormats.of(source, firstLines);
            if (detected instanceof ClientLog format) {
                logs.add(new Log(source, format, firstLines));
            } else if (sources.count() == 1) {
                return detected instanceof CsvImport
                        ? CsvImport.convert(source, contractOverrides, out)
                        : SavedHistory.copy(source, contractOverrides, out);
            } else {
                throw source.error(0, "is a complete history and cannot be merged with other files");
            }
        }
        for (HistorySource list : sources.acknowledged()) {
            logs.add(list(inFile(list), ValueList.ACKNOWLEDGED));
        }
        for (HistorySource list : sources.readBack()) {
            logs.add(list(inFile(list), ValueList.READ));
        }
        for (HistorySource list : sources.partialReadBack()) {
            logs.add(list(inFile(list), ValueList.PARTIAL_READ));
        }
        return MergedLogs.run(logs, contractOverrides, out);
    }

    /** Copies a stream to a temporary file, because logs are read several times. */
    private HistorySource inFile(HistorySource source) throws IOException {
        if (source.file().isPresent()) {
            return source;
        }
        Path copy = Files.createTempFile("sunder-import", "");
        copies.add(copy);
        return source.copiedTo(copy);
    }

    private static Log list(HistorySource source, ValueList format) {
        List<String> firstLines = ImportFormats.firstLines(source);
        boolean empty = firstLines.stream().allMatch(ToolNotices::matches);
        ImportFormats.detect(firstLines).filter(known -> !empty).ifPresent(known -> {
            throw source.error(1, "is not a plain list, but " + known.description());
        });
        if (format == ValueList.ACKNOWLEDGED && empty) {
            throw source.error(
                    0, "contains no acknowledged value, so there is nothing to check; expected one value per line");
        }
        return new Log(source, format, firstLines);
    }
}
