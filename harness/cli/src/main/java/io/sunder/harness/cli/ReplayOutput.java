package io.sunder.harness.cli;

import io.sunder.harness.campaign.runs.Reproduction;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.io.console.TerminalSummary.Rank;
import io.sunder.harness.report.SimulationSummary;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the end of {@code sunder replay}: the rate, and what the most relevant replay has shown. */
final class ReplayOutput {
    private ReplayOutput() {}

    /** Prints the summary. Its first line has the worst result of all replays, and the rate. */
    static void print(SavedRun saved, Reproduction reproduction, Decision decision, Console console) {
        List<String> rates = reproduction.summary();
        TerminalSummary summary = summary(decision, rates.get(0));
        reproduction.replays().stream()
                .filter(reproduction::hasDiverged)
                .flatMap(replay -> reproduction.comparison(replay).stream())
                .findFirst()
                .ifPresent(
                        comparison -> summary.add(Rank.ESSENTIAL, "replayed", String.join("; ", comparison.lines())));
        reproduction.replays().stream()
                .filter(replay -> replay.criterion(ExpectedVerdict.VALID).result() == decision.result()
                        && !replay.message().isEmpty())
                .findFirst()
                .ifPresent(replay -> summary.add(
                        Rank.ESSENTIAL,
                        decision.result() == Result.UNKNOWN || decision.result() == Result.ERROR ? "because" : "found",
                        replay.message()));
        rates.stream().skip(1).forEach(rate -> summary.add(Rank.OPTIONAL, "rates", rate));
        SimulationSummary.of(saved.directory(), saved.outcome() == Outcome.INVALID)
                .ifPresent(simulation -> summary.addAll(Rank.IMPORTANT, "evidence", simulation.confirmation(), 2));
        for (RunSummary replay : reproduction.kept()) {
            console.print("kept      " + replay.runPath() + "  (" + replay.status() + ")");
            if (console.isVerbose()) {
                replay.directory().ifPresent(run -> RunOutput.printDetails(console, HistoryCheck.check(run.history())));
            }
        }
        reproduction.kept().stream()
                .findFirst()
                .ifPresent(replay -> replay.directory()
                        .ifPresent(run -> NextCommands.addForRun(
                                summary,
                                run,
                                replay.hasVerdict(Outcome.INVALID)
                                        || replay.guarantees().hasAllowedDamage())));
        console.conclude(summary);
    }

    /**
     * Starts the summary. Its first word is {@code VALID} or {@code INVALID} instead of {@code PASSED} or {@code
     * FAILED}, because a replay has no expected verdict. Other labels, such as that for an allowed loss, are kept.
     */
    private static TerminalSummary summary(Decision decision, String rate) {
        String label = switch (decision.result()) {
            case PASSED -> decision.label().equals(Result.PASSED.name()) ? Outcome.VALID.name() : decision.label();
            case FAILED -> Outcome.INVALID.name();
            case PENDING, UNKNOWN, ERROR -> decision.label();
        };
        return new Decision(decision.result(), label, rate, decision.damaged()).summary();
    }

    /** Prints a table with the rate on each target. */
    static void printRates(Map<String, Reproduction> byTarget, Decision decision, Console console) {
        int width = byTarget.keySet().stream().mapToInt(String::length).max().orElseThrow();
        console.print("");
        byTarget.forEach((target, reproduction) -> console.result(
                String.format(Locale.ROOT, "%-" + width + "s  %s", target, reproduction.describeRate())));
        List<String> affected = byTarget.entrySet().stream()
                .filter(target -> target.getValue().rate().hits() > 0)
                .map(Map.Entry::getKey)
                .toList();
        String symptom = byTarget.values().iterator().next().symptom().toString();
        console.conclude(summary(
                decision,
                "reproduced " + symptom + " on " + (affected.isEmpty() ? "no target" : String.join(", ", affected))));
    }
}
