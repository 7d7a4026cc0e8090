package io.sunder.harness.report;

import io.sunder.harness.decision.Decision;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runner.RunResultListener;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Renders the results of one run: its HTML report and, for a user at a terminal, its timeline and its decision. */
public final class RunReporter implements RunResultListener {
    private final ReportPreparation preparation = new ReportPreparation();
    private final Optional<Console> terminal;
    private final BiConsumer<RunResult, Decision> announcement;

    /** Creates a reporter that prints nothing. */
    public RunReporter() {
        this.terminal = Optional.empty();
        this.announcement = (_, _) -> {};
    }

    /** Creates a reporter that prints the timeline, and has {@code announcement} print the decision. */
    public RunReporter(Console terminal, BiConsumer<RunResult, Decision> announcement) {
        this.terminal = Optional.of(terminal);
        this.announcement = announcement;
    }

    @Override
    public void follow(Verdict provisional, HistoryIndex history, TraceFile trace) {
        preparation.follow(provisional, history, trace);
    }

    @Override
    public void checked(CheckedHistory checked) {
        terminal.ifPresent(console -> TerminalTimeline.print(checked.history(), checked.verdict(), console));
    }

    @Override
    public void decided(RunResult result, Decision decision) {
        announcement.accept(result, decision);
    }

    @Override
    public void concluded(CheckedHistory checked, RunResult result) throws IOException {
        RunDirectory run = result.directory();
        AtomicFile.write(
                run.report(),
                RunReport.of(
                        checked, preparation, result.violations(), run.history(), Optional.of(run.path()), run.path()));
    }
}
