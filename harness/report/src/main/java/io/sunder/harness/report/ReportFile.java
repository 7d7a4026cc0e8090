package io.sunder.harness.report;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.Ownership;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.convert.HistoryImport;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.commons.io.function.IOSupplier;

/** Locates and writes the HTML report of a history, which may or may not be in a run directory. */
public final class ReportFile {
    /** The start of a report, in every release. */
    private static final String SIGNATURE = "(?s)\\A<!DOCTYPE html>.{0,200}content=\"default-src 'none'; style-src"
            + " 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:";

    private ReportFile() {}

    /** Returns a default path of a report, or throws a usage error if another file than a report is there. */
    public static Path requireOwn(Path report) {
        if (!report.endsWith("report.html") || !Ownership.isRun(report.resolveSibling(""))) {
            Ownership.requireOwn(report, SIGNATURE, "name another file with 'sunder report -o'");
        }
        return report;
    }

    /** Returns the default path of a history's report. */
    public static Path of(Path history) {
        return RunDirectory.containing(history).map(RunDirectory::report).orElse(Path.of(history + ".html"));
    }

    /** Returns the existing report of a run. Any other history may have changed, so its report is written again. */
    public static Path upToDate(Path history) {
        Path report = of(history);
        return Files.exists(report) && RunDirectory.containing(history).isPresent()
                ? report
                : write(history, requireOwn(report));
    }

    /** Checks a history, writes its report, and returns the report's path. */
    public static Path write(Path history, Path report) {
        return write(HistorySource.of(history), Optional.empty(), List.of(), _ -> report);
    }

    /**
     * Like {@link #write(Path, Path)}, for a source that has a file, and with server logs whose timestamps are in the
     * local zone unless they name one.
     *
     * @param arguments if the file is temporary, the shell words with which a command obtains it again
     * @param report chooses the file to write
     */
    public static Path write(
            HistorySource source,
            Optional<String> arguments,
            List<HistorySource> brokerLogs,
            Function<Verdict, Path> report) {
        Path history = source.file()
                .filter(file -> !Files.isDirectory(file))
                .orElseThrow(() -> source.error(0, "is neither a history file nor a run directory"));
        ReportPreparation preparation = new ReportPreparation();
        CheckedHistory checked = HistoryCheck.examine(source, HistoryIndex.withLoadedTrace(source), preparation);
        BrokerLogs logs = brokerLogs.isEmpty()
                ? BrokerLogs.NONE
                : BrokerLogs.read(
                        brokerLogs,
                        checked.history()
                                .header()
                                .flatMap(HistoryHeader::started)
                                .or(() -> HistoryImport.started(HistorySource.of(history))),
                        ZoneId.systemDefault());
        Optional<Path> run = RunDirectory.containing(history).map(RunDirectory::path);
        Path file = report.apply(checked.verdict());
        return write(
                file,
                () -> arguments.isPresent()
                        ? RunReport.ofTemporary(checked, preparation, history, run, logs, arguments.get())
                        : RunReport.of(
                                checked,
                                preparation,
                                history,
                                run,
                                logs,
                                file.toAbsolutePath().resolveSibling("")));
    }

    /** Writes the report of server logs for which there is no history, and returns its path. */
    public static Path write(BrokerLogs logs, Path report) {
        return write(report, () -> BrokerLogsReport.of(logs));
    }

    private static Path write(Path report, IOSupplier<String> page) {
        return RunException.wrapIo(report + " cannot be written", () -> {
            if (Files.exists(report) && !Files.isRegularFile(report)) {
                throw new HistoryException(
                        report.toString(), 0, "cannot be replaced by the report; choose another file with -o");
            }
            AtomicFile.write(report, page.get());
            return report.toRealPath();
        });
    }
}
