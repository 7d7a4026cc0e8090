package io.sunder.extension.hunt;

import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.histories.verdict.Printable;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Prints the progress of a hunt, with one line when a cause is found and one for each answer about it. */
final class HuntOutput implements ResultListener {
    private final HuntSettings settings;
    private final ResultFile journal;
    private final TimeBudget budget;
    private final Console console;
    private final Set<FindingCause> found = ConcurrentHashMap.newKeySet();
    private final Set<List<Object>> answered = ConcurrentHashMap.newKeySet();

    /** The current step of triage; empty if it has none. */
    private volatile String step = "";

    HuntOutput(HuntSettings settings, ResultFile journal, TimeBudget budget, Console console) {
        this.settings = settings;
        this.journal = journal;
        this.budget = budget;
        this.console = console;
        journal.latest().forEach(result -> found.addAll(FindingCause.allOf(result)));
    }

    void printHeading() {
        console.print(
                "hunt       " + settings.base().map(base -> base.name() + " ").orElse("") + "on " + settings.target()
                        + settings.runtime().qualifier().map(" "::concat).orElse("") + " for "
                        + DurationText.format(settings.budget()) + ", in " + settings.directory());
    }

    @Override
    public void started(PlannedRun planned) {
        step = "";
    }

    @Override
    public void completed(PlannedRun planned, RunSummary result) {
        if (!result.hasVerdict()) {
            console.result("note       " + result.key() + " has no verdict: " + result.headline());
        }
        Colour colour = result.result().colour(false);
        for (FindingCause cause : FindingCause.allOf(result)) {
            if (found.add(cause)) {
                print(colour, "found      " + cause + " in " + result.key() + at());
            }
        }
    }

    @Override
    public void compared(RunSummary result) {
        for (FindingAttribution answer : result.findings().attributions()) {
            if (answer.kind() != ReferenceAnswer.PENDING
                    && answer.kind() != ReferenceAnswer.PRESUMED
                    && answered.add(List.of(answer.kind(), answer.cause()))) {
                Colour colour = answer.kind() == ReferenceAnswer.PRE_EXISTING ? Colour.PLAIN : Colour.RED;
                print(colour, "compared   " + result.key() + at() + ": " + answer);
            }
        }
    }

    @Override
    public void triaging(String next) {
        step = next;
    }

    @Override
    public void followedUp(RunSummary result, String remark) {
        print(Colour.PLAIN, "triage     " + result.key() + at() + ": " + remark);
    }

    @Override
    public void tick() {
        console.progress(Console.clock(budget.elapsed()) + "/" + Console.clock(settings.budget()) + "  episodes "
                + HuntReport.episodes(journal.latest()).size() + "  causes " + found.size()
                + (step.isEmpty() ? "" : "  " + step));
    }

    private String at() {
        return ", at " + Console.clock(budget.elapsed());
    }

    private void print(Colour colour, String line) {
        console.print(colour.of(Printable.line(line)));
    }
}
