package io.sunder.harness.campaign.parallel;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.parallel.SharedMachine.Stay;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunOutcome.Checked;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TriageRecord.Remark;
import io.sunder.harness.decision.Result;
import io.sunder.harness.runner.StoredVerdict;
import io.sunder.histories.verdict.UnknownReason.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Repeats a run alone if the machine may have decided its result, and chooses the result that counts. Thread-safe. */
public final class Repetitions {
    private final SharedMachine machine;
    private final ParallelRunner runner;
    private final BiPredicate<Instant, Instant> starved;
    private final Baseline baseline;
    private final UnaryOperator<RunSummary> keep;
    private final ResultListener listener;
    private final List<String> remarks = new CopyOnWriteArrayList<>();

    /**
     * Creates the repetitions of one campaign.
     *
     * @param starved see {@link StarvationProbe#starvedBetween}
     * @param keep deletes the needless files of a run that does not count
     */
    public Repetitions(
            SharedMachine machine,
            ParallelRunner runner,
            BiPredicate<Instant, Instant> starved,
            Baseline baseline,
            UnaryOperator<RunSummary> keep,
            ResultListener listener) {
        this.machine = machine;
        this.runner = runner;
        this.starved = starved;
        this.baseline = baseline;
        this.keep = keep;
        this.listener = listener;
    }

    /**
     * Frees the room of a run, and returns the result that counts. A repetition does not depend on the budget. If it
     * is stopped, the first result stands, and so does a failure that it neither confirms nor refutes.
     */
    public RunSummary settle(PlannedRun planned, RunSummary result) throws InterruptedException {
        Stay stay = machine.release(planned.key());
        if (!mayRepeat(planned)) {
            return result;
        }
        RunSummary first = result.against(baseline);
        Interference interference = interference(stay, first);
        if (runner.isStopped() || !interference.voids(first, unknownKinds(first))) {
            return asFinal(first, interference);
        }
        String remark = "repeated alone, because "
                + (interference == Interference.STARVED ? "the machine starved it" : "other runs ran beside it")
                + "; at first " + describe(first);
        listener.repeating(first, remark);
        if (!machine.admitAlone(planned)) {
            return asFinal(first, interference);
        }
        Optional<RunSummary> repeated = runner.test(planned).map(run -> run.against(baseline));
        Stay alone = machine.release(planned.key());
        if (repeated.isEmpty()) {
            return asFinal(first, interference);
        }
        RunSummary second = asFinal(repeated.get(), interference(alone, repeated.get()));
        boolean decided = second.result() == Result.PASSED || second.result() == Result.FAILED;
        boolean stands = first.result() == Result.FAILED && !decided;
        // Starvation may have been a coincidence. Without it, a run that has found nothing has only tested too little.
        boolean evidence = interference == Interference.STARVED
                || !first.violations().isEmpty()
                || first.guarantees().hasAllowedDamage();
        RunSummary other = stands ? second : first;
        String path = (evidence || planned.reportIfClean() ? keep.apply(other) : other.deleteRun()).runPath();
        String whole = remark
                + (stands ? "; that stands, because the repetition ended with " + describe(second) : "")
                + (path.isEmpty() ? "" : "; see " + path);
        remarks.add(planned.key() + " was " + whole);
        return (stands ? first : second).with(new Remark(whole));
    }

    /** Returns a line for each run that was repeated. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** A simulation has a clock of its own. On an existing cluster, the user has asked only for the planned runs. */
    private static boolean mayRepeat(PlannedRun planned) {
        return planned.settings().runtime().hasRealNodes()
                && planned.settings().scenario().startsNodes();
    }

    /** A delay while the nodes start explains only that they did not. One during the check explains nothing. */
    private Interference interference(Stay stay, RunSummary result) {
        Optional<BasicFileAttributes> history = history(result);
        Instant from = history.isEmpty() || unknownKinds(result).contains(Kind.CLUSTER_NOT_READY)
                ? stay.since()
                : history.get().creationTime().toInstant();
        Instant to = history.map(file -> file.lastModifiedTime().toInstant()).orElseGet(Instant::now);
        return starved.test(from, to) ? Interference.STARVED : stay.shared() ? Interference.SHARED : Interference.NONE;
    }

    private static Optional<BasicFileAttributes> history(RunSummary result) {
        try {
            return result.directory().isEmpty()
                    ? Optional.empty()
                    : Optional.of(Files.readAttributes(result.directory().get().history(), BasicFileAttributes.class));
        } catch (IOException notRecorded) {
            return Optional.empty();
        }
    }

    private static List<Kind> unknownKinds(RunSummary result) {
        return result.directory().map(StoredVerdict::unknownKinds).orElse(List.of());
    }

    /** Returns a result that is not repeated. A machine that causes outages cannot show an expected one. */
    private static RunSummary asFinal(RunSummary run, Interference interference) {
        if (run.result() == Result.PASSED && interference.meetsExpectation(run)) {
            Checked unknown = Checked.unknown("the machine starved this run, which may explain its " + run.anomalies());
            return new RunSummary(run.key(), run.expected(), unknown, run.seconds(), run.runPath(), List.of());
        }
        return run.findings().groups().stream().anyMatch(interference::explains)
                ? run.with(new Remark("the machine starved this run, which may explain its findings about time"))
                : run;
    }

    private static String describe(RunSummary result) {
        List<String> found = Stream.concat(Stream.of(result.anomalies()), result.findings().gaps().stream())
                .filter(text -> !text.isEmpty())
                .toList();
        return (found.isEmpty() ? result.reason() : result.status() + ": " + String.join("; ", found))
                .lines()
                .findFirst()
                .orElse("");
    }
}
