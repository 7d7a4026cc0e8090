package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The list of import formats, and format detection. */
public final class ImportFormats {
    /** All formats. No file matches two of them. Plain lists are never detected, because any text could be one. */
    public static final List<ImportFormat> ALL = List.of(
            new SavedHistory(),
            new CsvImport(),
            new VerifiableClient(),
            new ConsoleConsumer(),
            new KcatJson(),
            new DumpedLog(),
            new KgoVerifier(),
            new ChaosWorkload(),
            new OpenChaos(),
            new ValueList(ListFile.Kind.ACKNOWLEDGED),
            new ValueList(ListFile.Kind.READ_BACK),
            new ValueList(ListFile.Kind.PARTIAL_READ_BACK));

    private static final int DETECTION_LINES = 200;

    private static final Pattern OF_SUNDER = Pattern.compile("\"(?:f|format)\" ?:|:f |^name: |\\x00");

    private ImportFormats() {}

    /**
     * Detects the format of a file.
     *
     * @throws HistoryException if no format matches; the message states what was expected and what was found
     */
    static ImportFormat of(HistorySource source, List<String> firstLines) {
        if (firstLines.isEmpty()) {
            throw source.error(0, "is empty; expected " + expected());
        }
        return detect(firstLines).orElseThrow(() -> unknown(source, firstLines));
    }

    /**
     * Throws a {@link HistoryException} that says how to read a file, if it is text of an unknown format in which
     * nothing suggests a damaged history or another file of Sunder. The reader of histories explains those better.
     */
    public static void refuseOtherLog(HistorySource source) {
        List<String> lines = source.file().filter(Files::isRegularFile).isPresent() ? firstLines(source) : List.of();
        if (!lines.isEmpty() && detect(lines).isEmpty() && lines.stream().noneMatch(OF_SUNDER.asPredicate())) {
            throw unknown(source, lines);
        }
    }

    private static HistoryException unknown(HistorySource source, List<String> firstLines) {
        Optional<String> oddity = source.oddity();
        if (oddity.isPresent()) {
            return source.error(0, oddity.get());
        }
        String brokers =
                ToolNotices.matches(firstLines.get(0)) ? "a broker's log belongs to 'sunder report LOG...'; " : "";
        return source.error(
                1,
                "is neither a history nor a log that Sunder knows: it starts with '"
                        + ImportNotes.excerpt(firstLines.get(0)) + "'; " + brokers
                        + LineFields.hint(source, firstLines));
    }

    static Optional<ImportFormat> detect(List<String> firstLines) {
        return ALL.stream().filter(format -> format.matches(firstLines)).findFirst();
    }

    /** Returns the first non-blank lines of a file. */
    static List<String> firstLines(HistorySource source) {
        List<String> lines = new ArrayList<>();
        try (TextLines log = TextLines.of(source)) {
            for (int i = 0; i < DETECTION_LINES && log.next(); i++) {
                if (!log.text().isBlank()) {
                    lines.add(log.text());
                }
            }
        }
        return lines;
    }

    private static String expected() {
        return ALL.stream()
                .filter(format -> !(format instanceof ValueList))
                .map(ImportFormat::description)
                .collect(Collectors.joining("; or "));
    }
}
