package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.convert.HistoryExport;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.Printable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder export}: converts a history to another format. */
@Command(
        name = "export",
        description = {
            "Exports a history as JSON Lines, EDN or CSV, or its trace.",
            "The formats are jsonl (decompressed), edn (Jepsen's format) and csv (one line per record that was sent or read).",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder export latest -o records.csv",
            "  sunder export history.jsonl --format edn | less",
            "  sunder export latest --trace -o trace.jsonl",
            "",
            "Every format of a history can be imported again. docs/reference/histories.md lists the columns of csv."
        })
public final class ExportCommand implements Runnable {
    @Parameters(paramLabel = "HISTORY", description = "A history file, or a run such as latest; - is standard input.")
    private String history = "-";

    @Mixin
    private StoreOption store = new StoreOption();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "One of ${COMPLETION-CANDIDATES} (default: the extension of the output file, otherwise jsonl).")
    private Optional<ExportFormat> requestedFormat = Optional.empty();

    @Option(names = "--trace", description = "Export the protocol trace instead of the history, as JSON Lines.")
    private boolean trace;

    @Mixin
    private SharedOptions.Output output = new SharedOptions.Output();

    @Override
    public void run() {
        Path input = store.history(history);
        OutputFile.requireReplaceable(
                output.file, List.of(input), trace ? Set.of() : Set.of(FileKind.HISTORY, FileKind.CSV));
        HistorySource source = StoreOption.source(input);
        ExportFormat format = requestedFormat.orElseGet(() -> ExportFormat.of(output.file));
        if (trace) {
            exportTrace(source, format);
            return;
        }
        OutputFile.write(
                output.file,
                out -> HistoryExport.export(source, format, out)
                        .ifPresent(
                                reason -> System.err.println("sunder: warning: the history is truncated: " + reason)));
    }

    private void exportTrace(HistorySource source, ExportFormat format) {
        if (format != ExportFormat.JSONL) {
            throw new UsageException("a trace can be exported only as jsonl, not as " + format);
        }
        TraceFile file = TraceFile.of(source);
        TraceSummary summary = file.summary();
        if (summary.status() == TraceSummary.Status.ABSENT) {
            throw new UsageException(source.where() + " has " + Printable.line(summary.describe()));
        }
        OutputFile.write(output.file, file::export);
        if (summary.status() == TraceSummary.Status.TRUNCATED) {
            System.err.println("sunder: warning: the trace is truncated: " + Printable.line(summary.describe()));
        }
    }
}
