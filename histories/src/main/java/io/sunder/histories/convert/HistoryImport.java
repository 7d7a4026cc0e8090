package io.sunder.histories.convert;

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
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
     * @param lists the files of which the user says what they list
     */
    public record Sources(List<HistorySource> files, List<ListFile> lists) {
        public Sources {
            files = List.copyOf(files);
            lists = lists.stream().sorted(Comparator.comparing(ListFile::kind)).toList();
            if (files.isEmpty() && lists.isEmpty()) {
                throw new IllegalArgumentException("there is nothing to import");
            }
        }

        public int count() {
            return files.size() + lists.size();
        }

        /** Creates the inputs from files whose formats are detected from their content. */
        public Sources(List<HistorySource> files) {
            this(files, List.of());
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
        List<ParsedLog> logs = new ArrayList<>();
        for (HistorySource file : sources.files()) {
            HistorySource source = inFile(file);
            List<String> firstLines = ImportFormats.firstLines(source);
            ImportFormat detected = ImportFormats.of(source, firstLines);
            if (detected instanceof ClientLog format) {
                logs.add(ParsedLog.of(source, format, firstLines));
            } else if (sources.count() == 1) {
                return detected instanceof CsvImport
                        ? CsvImport.convert(source, contractOverrides, out)
                        : SavedHistory.copy(source, contractOverrides, out);
            } else {
                throw source.error(0, "is a complete history and cannot be merged with other files");
            }
        }
        for (ListFile list : sources.lists()) {
            logs.add(parse(list, inFile(list.source())));
        }
        requireDifferentFiles(logs);
        return MergedLogs.run(ListComparison.of(logs), contractOverrides, out);
    }

    /** One file may have both sends and reads, or lines of several layouts. */
    private static void requireDifferentFiles(List<ParsedLog> logs) throws IOException {
        Set<String> seen = new HashSet<>();
        for (ParsedLog log : logs) {
            Path file = log.source().file().orElseThrow().toRealPath();
            if (!(log.format() instanceof FieldLog) && !seen.add(log.format().name() + " " + file)) {
                throw log.source().error(0, "is named twice; a file cannot confirm itself");
            }
        }
    }

    /** Copies a stream to a temporary file, because its format is detected before it is parsed. */
    private HistorySource inFile(HistorySource source) throws IOException {
        if (source.file().isPresent()) {
            return source;
        }
        Path copy = Files.createTempFile("sunder-import", "");
        copies.add(copy);
        return source.copiedTo(copy);
    }

    private static ParsedLog parse(ListFile list, HistorySource source) {
        List<String> firstLines = ImportFormats.firstLines(source);
        if (list.layout().isEmpty() && !firstLines.stream().allMatch(ToolNotices::matches)) {
            ImportFormats.detect(firstLines).ifPresent(known -> {
                throw source.error(1, "is not a plain list, but " + known.description());
            });
        }
        ClientLog format = list.layout().isPresent()
                ? new FieldLog(list.kind(), source, list.layout().get())
                : new ValueList(list.kind());
        ParsedLog log = ParsedLog.of(source, format, firstLines);
        if (list.kind() == ListFile.Kind.ACKNOWLEDGED && !log.hasRecords()) {
            throw source.error(
                    0, "contains no acknowledged value, so there is nothing to check; expected one value per line");
        }
        return log;
    }
}
