package io.sunder.extension.application.crash;

import io.sunder.extension.application.crash.WindowSearch.Window;
import io.sunder.extension.application.deployment.CrashPoint;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.simulation.runtime.SimulatedApplication;
import io.sunder.extension.simulation.runtime.WorkerTuning;
import io.sunder.harness.campaign.runs.ConfirmationRuns;
import io.sunder.harness.campaign.runs.DirectoryLock;
import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.report.CrashPointSummary;
import io.sunder.harness.report.ReportFile;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.Warning.Advice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * Repeats a valid run of an application with one added crash, at each of some {@link CrashPoint}s. An interrupted sweep
 * continues where it was stopped. Only the runs of unsafe and undecided points are kept.
 */
public final class CrashSweep {

    private static final int CONFIRMATION_ATTEMPTS = 3;
    private static final String JOB = "crash-points";

    private final SavedRun run;
    private final ApplicationSpec application;
    private final Path directory;
    private final CrashRuns crashRuns;
    private final SweepSchedule schedule;
    private final List<CrashPoint> recorded;
    private final PointSequence sequence;
    private final List<CrashPoint> chosen;
    private final ParallelRunner runner;
    private final Console console;
    private final ResultFile file;
    private final Map<CrashPoint, RunSummary> results = new LinkedHashMap<>();

    /** The result of a sweep that was not stopped. */
    public record Conclusion(Decision decision, CrashPointSummary summary) {}

    /**
     * Reads the points of a run.
     *
     * @param all whether to try every point, and not only one of each kind
     * @throws UsageException if the run has no point that could be judged
     */
    public CrashSweep(SavedRun run, boolean all, ParallelRunner runner, Console console) {
        this.run = run;
        this.runner = runner;
        this.console = console;
        Scenario scenario = run.scenario(false);
        this.application = applicationOf(scenario);
        if (run.outcome() != Outcome.VALID) {
            throw new UsageException("crash points need a valid run, but this one is "
                    + run.outcome().json() + " without an added crash");
        }
        this.directory = run.directory().resolve(CrashPointSummary.DIRECTORY);
        this.file = new ResultFile(directory);
        this.schedule = new SweepSchedule(scenario);
        this.recorded = pointsOf(RunDirectory.of(run.directory()));
        long lastMillis = scenario.limits().time().minus(CrashRuns.LEAD).toMillis();
        this.sequence = new PointSequence(
                recorded,
                point ->
                        point.inSchedule() && point.millis() > CrashRuns.LEAD.toMillis() && point.millis() < lastMillis,
                schedule::situationOf,
                instance -> application.instances().get(instance - 1));
        if (run.runtime().replaysExactly()) {
            requireUnchangedBuild(run, application);
        }
        this.crashRuns = new CrashRuns(run, sequence, new RunStore(directory).root());
        this.chosen = all ? sequence.all() : sequence.choose(crashRuns.isExact());
    }

    /** Returns the application of a scenario, or throws a {@link UsageException}. */
    public static ApplicationSpec applicationOf(Scenario scenario) {
        return ApplicationSpec.of(scenario.workload())
                .orElseThrow(() -> new UsageException("crash points need the workload 'application', but "
                        + scenario.name() + " has another; 'sunder init --application' writes an example"));
    }

    /** Returns whether a run of a scenario with the sweep's faults must be repeated with longer slow sends. */
    public static boolean needsLongerSlowSends(Scenario swept, RunDirectory run) {
        return new SweepSchedule(swept).mayMissCommits(applicationOf(swept), pointsOf(run));
    }

    /** Refuses another build of the application, which may have effects for which the run has no points. */
    private static void requireUnchangedBuild(SavedRun run, ApplicationSpec application) {
        Optional<String> recorded = RunException.wrapIo(
                        SimulationRecord.FILE + " cannot be read", () -> SimulationRecord.read(run.directory()))
                .map(saved -> saved.builds().get("application"));
        if (!recorded.equals(Optional.of(SimulatedApplication.build(application)))) {
            throw new UsageException("the points belong to another build of the application; run the scenario again");
        }
    }

    private static List<CrashPoint> pointsOf(RunDirectory run) {
        return RunException.wrapIo("the crash points cannot be read", () -> CrashPoint.read(run.application()));
    }

    /** Tries the points, confirms the windows on real nodes, and saves the summary. Returns empty if it was stopped. */
    public Optional<Conclusion> execute() throws InterruptedException {
        if (Files.isSymbolicLink(directory)) {
            throw new UsageException(directory + " is a link; remove it");
        }
        DirectoryLock lock = DirectoryLock.acquire(directory, FolderKind.CRASH_POINTS, List.of());
        try (lock) {
            removeEarlierSummary();
            new JobFile(directory)
                    .register(
                            Map.of(
                                    JOB,
                                    JobIdentity.of(run.plan(run.scenario(false), directory)
                                            .settings())),
                            file.read().isEmpty() ? List.of() : List.of(JOB),
                            "Name the scenario instead of the run, to start again");
            noteEarlierResults();
            console.print("points    trying " + chosen.size() + " of "
                    + sequence.all().size() + ", and then the neighbours of unsafe ones");
            tryAll(chosen);
            List<Window> windows = new WindowSearch(sequence, new Crashes()).around(chosen);
            List<String> confirmations = new ArrayList<>();
            for (Window window : windows) {
                confirmations.add(confirm(window, scenarioFile(confirmations.size() + 1)));
            }
            return runner.isStopped() ? Optional.empty() : Optional.of(save(windows, confirmations));
        }
    }

    private void removeEarlierSummary() {
        Path saved = CrashPointSummary.file(run.directory());
        if (RunException.wrapIo(saved + " cannot be deleted", () -> Files.deleteIfExists(saved))) {
            file.clear();
        }
        FileUtils.deleteQuietly(junitFile().toFile());
        new RunStore(directory).removeAllBut(file.read());
        for (int number = 1; Files.exists(scenarioFile(number)); number++) {
            FileUtils.deleteQuietly(scenarioFile(number).toFile());
        }
    }

    /** Says that earlier results are reused, since the job's identity does not cover all code of the application. */
    private void noteEarlierResults() {
        if (!file.read().isEmpty()) {
            console.note(Advice.METHOD.of(
                    file.latest().size() + " results of an interrupted command count; name the scenario instead"
                            + " if the code has changed"));
        }
    }

    /** Returns where {@link #execute} writes JUnit XML. */
    public Path junitFile() {
        return directory.resolve("junit.xml");
    }

    private Path scenarioFile(int window) {
        return directory.resolve("window-" + window + ".yaml");
    }

    private void tryAll(List<CrashPoint> points) throws InterruptedException {
        Map<RunKey, CrashPoint> byKey = points.stream().collect(Collectors.toMap(crashRuns::key, point -> point));
        runner.resume(
                points.stream().map(crashRuns::plan).toList(),
                jobs(),
                file,
                new TimeBudget(TimeBudget.UNLIMITED),
                (planned, result) -> conclude(Objects.requireNonNull(byKey.get(planned.key())), result),
                (planned, result) ->
                        console.print(report().row(Objects.requireNonNull(byKey.get(planned.key())), result)));
        file.latest(points.stream().map(crashRuns::key).toList())
                .forEach(result -> results.put(byKey.get(result.key()), result));
    }

    private final class Crashes implements WindowSearch.Crashes {

        @Override
        public boolean wasTried(CrashPoint point) {
            return results.containsKey(point);
        }

        @Override
        public boolean isUndecided(CrashPoint point) {
            return Optional.ofNullable(results.get(point))
                    .filter(SweepReport::isUndecided)
                    .isPresent();
        }

        @Override
        public String consequence(CrashPoint point) throws InterruptedException {
            if (!wasTried(point) && !runner.isStopped()) {
                tryAll(List.of(point));
            }
            return Optional.ofNullable(results.get(point))
                    .map(SweepReport::consequence)
                    .orElse("");
        }
    }

    /** Real runs are timed, so each gets two cores. They may also have fixed addresses, which only one run can use. */
    private int jobs() {
        boolean fixed = application.bootstrap().isPresent()
                || application.services().stream()
                        .anyMatch(one -> one.address().isPresent() || one.port().isPresent());
        return run.runtime().parallelism().orElse(fixed ? 1 : Math.max(1, WorkerTuning.parallelism() / 2));
    }

    private RunSummary conclude(CrashPoint point, RunSummary result) {
        if (crashRuns.isExact() && result.hasVerdict() && !hasReached(result, point)) {
            String problem = "the run diverged before the crash, and ended " + result.status();
            return RunSummary.of(result.key(), RunOutcome.Checked.unknown(problem), result.runPath());
        }
        return result.hasVerdict(Outcome.VALID) ? result.deleteRun() : result;
    }

    private static boolean hasReached(RunSummary result, CrashPoint point) {
        return result.directory().stream()
                .flatMap(run -> pointsOf(run).stream())
                .anyMatch(one -> one.number() == point.number() && one.hash() == point.hash());
    }

    /** Writes the scenario of a window, and returns what real nodes say about a simulated one. */
    private String confirm(Window window, Path scenario) throws InterruptedException {
        if (run.runtime().hasRealNodes()) {
            write(scenario, crashRuns, window.first());
            return "";
        }
        CrashRuns real = crashRuns.forConfirmation();
        // A link sees only requests. If the window has none, the response before it is closest.
        Stream<CrashPoint> before = sequence.ofInstance(window.first().instance()).stream()
                .filter(point -> point.number() < window.first().number() && real.canTry(point))
                .reduce((earlier, later) -> later)
                .stream();
        // The ends of a long window shift in a real run.
        int middle = (window.first().number() + window.last().number()) / 2;
        Stream<CrashPoint> inside = window.points().stream()
                .filter(real::canTry)
                .sorted(Comparator.comparingInt(point -> Math.abs(point.number() - middle)));
        List<CrashPoint> candidates = Stream.concat(inside, before).toList();
        if (candidates.isEmpty()) {
            return "simulation only: no request is near this window";
        }
        String nodes = real.run().runtime().nodes();
        IntFunction<PlannedRun> attempts = attempt -> {
            CrashPoint point = candidates.get(attempt % candidates.size());
            write(scenario, real, point);
            console.progress("trying " + scenario.getFileName() + " on " + nodes);
            return real.plan(point);
        };
        RunSummary example = Objects.requireNonNull(results.get(window.first()));
        Symptom symptom = Symptom.anyOf(List.copyOf(example.violations().keySet()));
        List<RunSummary> tried =
                new ConfirmationRuns(runner, runner::isStopped).untilShown(attempts, CONFIRMATION_ATTEMPTS, symptom);
        return tried.stream()
                .filter(symptom::isShownBy)
                .findFirst()
                .map(hit -> "confirmed on " + nodes + ": " + shown(hit.runPath()))
                .orElse("not confirmed on " + nodes + " in " + tried.size() + " runs");
    }

    private SweepReport report() {
        return new SweepReport(application, crashRuns.isExact(), schedule, recorded, sequence, results);
    }

    private Conclusion save(List<Window> windows, List<String> confirmations) {
        SweepReport report = report();
        CrashPointSummary summary = report.summary(windows, index -> {
            Path scenario = scenarioFile(index + 1);
            RunSummary example =
                    Objects.requireNonNull(results.get(windows.get(index).first()));
            return Stream.of(
                            "for example, " + example.message(),
                            "run: " + shown(example.runPath()),
                            confirmations.get(index),
                            Files.exists(scenario) ? "scenario: " + shown(scenario.toString()) : "")
                    .filter(line -> !line.isEmpty())
                    .toList();
        });
        RunDirectory.write(junitFile(), report.junit(run.scenario(false).name(), windows));
        RunDirectory.write(CrashPointSummary.file(run.directory()), summary.json() + "\n");
        RunDirectory base = RunDirectory.of(run.directory());
        ReportFile.write(base.history(), base.report());
        return new Conclusion(report.decision(windows), summary);
    }

    /** Returns a path relative to the working directory, if it is below that. */
    private static String shown(String path) {
        return path.replace(Path.of("").toAbsolutePath() + "/", "");
    }

    private static void write(Path file, CrashRuns crashRuns, CrashPoint point) {
        Seal.ofThisUser().write(file, ScenarioWriter.text(crashRuns.scenario(point)));
    }
}
