package io.sunder.testkit.defect;

import io.sunder.harness.cli.ExitCode;
import io.sunder.harness.cli.OrderlyEnd;
import io.sunder.harness.cli.StandardOutput;
import io.sunder.testkit.defect.DefectResult.Mark;
import io.sunder.testkit.defect.DefectResult.Trial;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.OngoingRuns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code sunder selftest --real}: a line for each run as it ends, then the rates. One cluster at a time, since these bugs depend on timing. */
public final class RealBugRuns {
    private final Console console = StandardOutput.console();
    private final Path keep;
    private final long firstSeed;
    private final int times;

    public RealBugRuns(Path keep, long firstSeed, int times) {
        this.keep = keep;
        this.firstSeed = firstSeed;
        this.times = times;
    }

    /** Runs them all, and returns the exit code. */
    public int run(List<RealBug> bugs, boolean json) throws InterruptedException {
        List<RealBug.Rates> rates = new ArrayList<>();
        try (OrderlyEnd end = new OrderlyEnd()) {
            for (RealBug bug : bugs) {
                rates.add(new RealBug.Rates(bug, marks(bug, true, end.runs()), marks(bug, false, end.runs())));
            }
            if (end.runs().isStopped()) {
                console.say("stopped");
                return ExitCode.UNKNOWN;
            }
        }
        rates.forEach(one -> console.say(one.row()));
        boolean right = rates.stream().allMatch(RealBug.Rates::right);
        if (!right) {
            console.say("see " + keep);
        }
        if (json) {
            console.say(RealBug.Rates.json(rates));
        }
        return right ? ExitCode.VALID : ExitCode.HARNESS;
    }

    private List<Mark> marks(RealBug bug, boolean affected, OngoingRuns runs) throws InterruptedException {
        List<Mark> marks = new ArrayList<>();
        for (int i = 0; i < times && !runs.isStopped(); i++) {
            String name = bug.id() + "  " + bug.version(affected) + "  seed " + (firstSeed + i);
            console.working(name);
            Trial trial = new DefectTrials(keep, runs).trial(bug, affected, firstSeed + i);
            console.say(String.format(Locale.ROOT, "%s %4.0f s  %s", name, trial.seconds(), trial.text()));
            marks.add(trial.mark());
        }
        return marks;
    }
}
