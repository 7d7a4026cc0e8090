package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
            ValueList.ACKNOWLEDGED,
            ValueList.READ,
            ValueList.PARTIAL_READ);

    private static final int DETECTION_LINES = 200;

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
        String problem =
                "is not in a supported import format: it starts with '" + ImportNotes.excerpt(firstLines.get(0)) + "'";
        String hint = ToolNotices.matches(firstLines.get(0))
                ? "; a broker's log belongs to 'sunder report LOG...'"
                : "; a plain list of values needs an option such as --read-back";
        return detect(firstLines).orElseThrow(() -> source.error(1, problem + hint + "; expected " + expected()));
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
