package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.convert.HistoryExport;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.table.ClientOperations;
import io.sunder.histories.table.FetchTable;
import io.sunder.histories.table.RecordTable;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.Printable;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder export}: converts a history to another format. */
@Command(
        name = "export",
        description = {
            "Exports a history, its trace, or a table of its records.",
            "The formats are jsonl (decompressed), edn (Jepsen's format) and csv (one line per record that was sent or read). Each can be imported again.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder export latest --table records -o records.csv",
            "  sunder export producer.log consumer.log --table records | grep ,lost,",
            "  sunder export history.jsonl --format edn | less",
            "  sunder export latest --trace -o trace.jsonl",
            "",
            "docs/reference/tables.md lists the columns of the tables, and docs/reference/imports.md those of csv."
        })
public final class ExportCommand implements Runnable {
    private static final Pattern OTHER_FORMAT = Pattern.compile("(?i).*\\.(jsonl?|edn|parquet|xlsx?)(\\.gz|\\.zst)?");

    /** The tables for analysis. */
    enum Table {
        RECORDS,
        OPERATIONS,
        FETCHES;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            arity = "0..*",
            paramLabel = "HISTORY",
            description = "A history file, a run such as latest, or anything else that 'sunder check' reads"
                    + " (default: standard input).")
    private List<String> names = new ArrayList<>();

    @Mixin
    private HistoryInputs inputs = new HistoryInputs();

    @Option(
            names = "--table",
            paramLabel = "TABLE",
            description = "Write a flat table as CSV: records (each with its fate, such as lost), operations, or the"
                    + " trace's fetches.")
    private Optional<Table> table = Optional.empty();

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
        ExportFormat format = format();
        HistoryInput input =
                inputs.resolveOne(names.isEmpty() && inputs.lists.all().isEmpty() ? List.of("-") : names);
        OutputFile.requireReplaceable(
                output.file,
                input.files(),
                trace || table.isPresent() ? Set.of() : Set.of(FileKind.HISTORY, FileKind.CSV));
        if (table.isPresent()) {
            exportTable(table.get(), input);
            return;
        }
        HistorySource source = input.source().get();
        if (!source.requirements().equals(Requirements.DEFAULT)) {
            throw new UsageException("an export copies a history with its own contract and requirements;"
                    + " others apply only to --table");
        } else if (trace) {
            OutputFile.write(output.file, trace(source)::export);
        } else {
            OutputFile.write(
                    output.file,
                    out -> HistoryExport.export(source, format, out).ifPresent(ExportCommand::warnTruncated));
        }
    }

    private ExportFormat format() {
        ExportFormat format = requestedFormat.orElseGet(() -> ExportFormat.of(output.file));
        if (trace && (format != ExportFormat.JSONL || table.isPresent())) {
            throw new UsageException(
                    "a trace can be exported only as jsonl; for CSV, use --table fetches without --trace");
        }
        boolean named = requestedFormat.isPresent()
                || OTHER_FORMAT.matcher(output.file.toString()).matches();
        if (table.isPresent() && named && format != ExportFormat.CSV) {
            throw new UsageException("a table can be exported only as csv");
        }
        return format;
    }

    private void exportTable(Table chosen, HistoryInput input) {
        HistorySource source = input.inFile();
        IOConsumer<Writer> content = switch (chosen) {
            case RECORDS -> out -> RecordTable.write(source, recordsOf(source), out);
            case OPERATIONS -> out -> ClientOperations.write(source, index(source), out);
            case FETCHES -> out -> FetchTable.write(trace(source), out);
        };
        OutputFile.write(output.file, out -> {
            try {
                content.accept(out);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        });
    }

    private static HistoryIndex recordsOf(HistorySource source) {
        HistoryIndex history = index(source);
        history.valueMismatch().ifPresent(why -> System.err.println("sunder: note: " + Printable.line(why)));
        if (history.externalLogs().start().isPresent()) {
            System.err.println("sunder: note: the writes of your own clients have no rows, since only the trace shows"
                    + " them; the verdict counts them too");
        }
        return history;
    }

    private static HistoryIndex index(HistorySource source) {
        HistoryIndex history = HistoryIndex.of(source);
        history.summary().truncation().ifPresent(ExportCommand::warnTruncated);
        return history;
    }

    private static void warnTruncated(String reason) {
        System.err.println("sunder: warning: the history is truncated: " + reason);
    }

    private static TraceFile trace(HistorySource source) {
        TraceFile file = TraceFile.of(source);
        TraceSummary summary = file.summary();
        if (summary.status() == TraceSummary.Status.ABSENT) {
            throw new UsageException(source.where() + " has " + Printable.line(summary.describe()));
        } else if (summary.status() == TraceSummary.Status.TRUNCATED) {
            System.err.println("sunder: warning: the trace is truncated: " + Printable.line(summary.describe()));
        }
        return file;
    }
}
