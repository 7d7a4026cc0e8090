package io.sunder.harness.cli;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.io.console.TerminalSummary.Rank;
import io.sunder.harness.report.SimulationSummary;
import io.sunder.harness.report.TerminalVerdict;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.ReproducedBug;
import io.sunder.harness.scenario.TakenFrom;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Prints the end of a single run: its details if they were requested, its verdict, and the next commands. */
public final class RunOutput {
    private final Console console;
    private final Verdict verdict;
    private final TerminalSummary summary;

    public RunOutput(Console console, RunResult result, Decision decision) {
        this.console = console;
        this.verdict = result.verdict();
        this.summary = TerminalVerdict.of(verdict, result.clues(), decision, console.isVerbose());
        printDetails(console, verdict);
    }

    /** Prints all details of a verdict if the console is verbose. */
    static void printDetails(Console console, Verdict verdict) {
        String details = VerdictText.details(verdict, StandardOutput.colours(), VerdictText.DEFAULT_EXAMPLES);
        console.detail("\n" + details.stripTrailing());
    }

    /** Adds the scenario's expectation, unless that is the usual {@code valid}. */
    RunOutput expecting(ExpectedVerdict expected) {
        if (!expected.equals(ExpectedVerdict.VALID)) {
            summary.addInFull("expected", expected.describe() + ", as the scenario's 'expect' says");
        }
        return this;
    }

    /** Says whether the run shows the bug that its scenario describes. */
    void reproducing(ReproducedBug bug, RunDirectory run) {
        List<String> differences = bug.differences(verdict, run.logs());
        summary.addInFull(
                "bug",
                differences.isEmpty()
                        ? "reproduces " + bug.ticket()
                        : "differs from " + bug.ticket() + ": " + String.join(", ", differences));
    }

    /** Names the user's files of configuration, and what was assumed or ignored. */
    void takenFrom(TakenFrom files) {
        files.describe().stream()
                .map(line -> line.split(": ", 2))
                .forEach(parts -> summary.addInFull(parts.length == 2 ? parts[0] : "note", parts[parts.length - 1]));
    }

    /** Adds what the user's own programs have appended to the history. */
    RunOutput appended(String description) {
        summary.addInFull("appended", description);
        return this;
    }

    /** Adds which violations are known, or resemble a known bug. {@code known} has been applied to the run. */
    RunOutput comparing(RunCriterion run, String scenario, Baseline known) {
        Set<String> tickets = new TreeSet<>();
        List<Signature> unaccepted = new ArrayList<>();
        for (RunCriterion.Finding finding : run.findings()) {
            finding.group().ticket().ifPresent(tickets::add);
            if (!finding.status().isAccepted()) {
                unaccepted.add(finding.group().signature());
            }
        }
        List<String> parts = new ArrayList<>();
        if (!tickets.isEmpty()) {
            parts.add("matches " + String.join(", ", tickets)
                    + (unaccepted.isEmpty() ? "" : ", but other violations are new"));
        }
        unaccepted.stream()
                .flatMap(signature -> known.resemblance(signature, scenario, verdict.provenance()).stream())
                .distinct()
                .forEach(parts::add);
        if (!parts.isEmpty()) {
            summary.addInFull("baseline", String.join("; ", parts));
        }
        return this;
    }

    /** Prints the verdict, which does not have to wait for the automatic replay and the report. */
    public void printVerdict() {
        console.conclude(summary);
    }

    /** Prints what follows the verdict once the run's directory is complete. */
    public static void printSequel(Console console, RunDirectory run, Verdict verdict) {
        console.endPhase();
        SimulationSummary.of(run.path(), verdict.outcome() == Outcome.INVALID)
                .filter(SimulationSummary::diverged)
                .ifPresent(simulation -> simulation.lines().forEach(console::detail));
        console.verbatim(console.render(sequel(run, verdict)));
    }

    private static TerminalSummary sequel(RunDirectory run, Verdict verdict) {
        TerminalSummary sequel = TerminalSummary.sequel();
        SimulationSummary.of(run.path(), verdict.outcome() == Outcome.INVALID).ifPresent(simulation -> {
            List<String> evidence = new ArrayList<>(simulation.confirmation());
            if (simulation.diverged()) {
                sequel.add(Rank.ESSENTIAL, "replayed", String.join("; ", simulation.replay()));
            } else if (!simulation.replay().isEmpty()) {
                evidence.add(0, "replayed exactly");
            }
            if (!evidence.isEmpty()) {
                sequel.add(Rank.IMPORTANT, "evidence", String.join("; ", evidence));
            }
        });
        NextCommands.addForRun(sequel, run, NextCommands.isExplainable(verdict));
        return sequel;
    }
}
