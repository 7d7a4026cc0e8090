package io.sunder.harness.cli;

import io.sunder.histories.convert.HistoryExport;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.HistorySource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder export}: converts a history to another format. */
@Command(
        name = "export",
        description = {
            "Converts a history to JSON Lines, EDN or CSV.",
            "The formats are jsonl (decompressed), edn (Jepsen's format) and csv (one line per record that was sent or read).",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder export latest --format csv -o records.csv",
            "  sunder export history.jsonl --format edn | less",
            "",
            "Every format can be imported again. docs/reference/import-export.md lists the columns of csv."
        })
final class ExportCommand implements Runnable {
    @Parameters(paramLabel = "HISTORY", description = "A history file, or a run such as latest; - is standard input.")
    private String history = "-";

    @Mixin
    private StoreOption store = new StoreOption();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            required = true,
            description = "One of ${COMPLETION-CANDIDATES}.")
    private ExportFormat format = ExportFormat.JSONL;

    @Mixin
    private SharedOptions.Output output = new SharedOptions.Output();

    @Override
    public void run() {
        HistorySource source = StoreOption.source(store.history(history));
        OutputFile.write(
                output.file,
                out -> HistoryExport.export(source, format, out)
                        .ifPresent(
                                reason -> System.err.println("sunder: warning: the history is truncated: " + reason)));
    }
}
