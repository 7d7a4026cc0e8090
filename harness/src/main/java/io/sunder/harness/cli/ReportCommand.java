package io.sunder.harness.cli;

import io.sunder.harness.report.RunReport;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.target.AtomicFile;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder report}: generates the HTML report of a run or a history. */
@Command(
        name = "report",
        subcommands = {OpenCommand.class, ServeCommand.class},
        mixinStandardHelpOptions = true,
        description = {"Generates the HTML report of a run or of any history.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder report latest",
            "  sunder report history.edn -o report.html",
            "",
            "Prints the report's path. Exit code: 0 for any verdict; 254 if the history is unreadable."
        })
final class ReportCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "HISTORY", description = "A history file, or a run (default: latest).")
    private String name = "latest";

    @Mixin
    private StoreOption store = new StoreOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The file to write (default: report.html in the run directory, or HISTORY.html).")
    private Optional<Path> output = Optional.empty();

    @Override
    public Integer call() {
        Path history = store.history(name);
        System.out.println(write(history, output.orElse(reportOf(history))));
        return ExitCode.VALID;
    }

    /** Returns the run directory that contains a history, if any. */
    static Optional<RunDirectory> runOf(Path history) {
        return Optional.of(RunDirectory.of(history.resolveSibling("")))
                .filter(run ->
                        run.history().endsWith(String.valueOf(history.getFileName())) && Files.exists(run.scenario()));
    }

    /** Returns the default path of a history's report. */
    static Path reportOf(Path history) {
        return runOf(history).map(RunDirectory::report).orElse(Path.of(history + ".html"));
    }

    /** Checks a history, writes its report, and returns the report's path. */
    static Path write(Path history, Path report) {
        if (Files.exists(history) && !Files.isRegularFile(history)) {
            throw new HistoryException(history.toString(), 0, "is neither a history file nor a run directory");
        }
        CheckedHistory checked = HistoryCheck.examine(history);
        try {
            if (Files.exists(report) && (!Files.isRegularFile(report) || Files.isSameFile(report, history))) {
                throw new HistoryException(
                        report.toString(), 0, "cannot be replaced by the report; choose another file with -o");
            }
            AtomicFile.write(
                    report,
                    RunReport.of(
                            checked,
                            history,
                            runOf(history).map(RunDirectory::path),
                            report.toAbsolutePath().resolveSibling("")));
            return report.toRealPath();
        } catch (IOException e) {
            throw new RunException(report + " cannot be written: " + IoReason.of(e), e);
        }
    }
}
