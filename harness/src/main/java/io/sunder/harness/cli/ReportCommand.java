package io.sunder.harness.cli;

import io.sunder.harness.report.RunPage;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.target.WholeFile;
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
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder report}: a run's page, made again. */
@Command(
        name = "report",
        mixinStandardHelpOptions = true,
        description = {"Makes the page of a run again, or a page from the history of any tool.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder report latest",
            "  sunder report history.edn -o page.html",
            "",
            "Prints the page's path. Exit code: 0 whatever the verdict; 254 unreadable."
        })
final class ReportCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "RUN|HISTORY",
            converter = Converters.HistoryFile.class,
            description = "A run, such as latest, or a history file.")
    private Path history = Path.of("");

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Where to write it (default: report.html in the run's folder, or HISTORY.html).")
    private Optional<Path> output = Optional.empty();

    @Override
    public Integer call() {
        System.out.println(write(history, output.orElse(pageOf(history))));
        return ExitCode.VALID;
    }

    /** The run that a history belongs to, if it lies in the folder of one. */
    static Optional<RunDirectory> runOf(Path history) {
        return Optional.of(RunDirectory.of(history.resolveSibling("")))
                .filter(run ->
                        run.history().endsWith(String.valueOf(history.getFileName())) && Files.exists(run.scenario()));
    }

    /** Where the page of a history belongs. */
    static Path pageOf(Path history) {
        return runOf(history).map(RunDirectory::page).orElse(Path.of(history + ".html"));
    }

    /** Checks a history and writes its page; returns that file. */
    static Path write(Path history, Path page) {
        if (Files.exists(history) && !Files.isRegularFile(history)) {
            throw new HistoryException(history.toString(), 0, "is neither a history file nor the folder of a run");
        }
        CheckedHistory checked = HistoryCheck.examine(history);
        try {
            if (Files.exists(page) && (!Files.isRegularFile(page) || Files.isSameFile(page, history))) {
                throw new HistoryException(page.toString(), 0, "can't take the page; name another file with -o");
            }
            WholeFile.write(
                    page,
                    RunPage.of(
                            checked,
                            history,
                            runOf(history).map(RunDirectory::path),
                            page.toAbsolutePath().resolveSibling("")));
            return page.toRealPath();
        } catch (IOException e) {
            throw new RunException(page + " can't be made: " + IoReason.of(e), e);
        }
    }
}
