package io.sunder.harness.search.crash;

import io.sunder.harness.ReportFile;
import io.sunder.harness.application.CrashPoint;
import io.sunder.harness.application.CrashPointLog;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.CrashPointSummary;
import io.sunder.harness.report.CrashPointSummary.Step;
import io.sunder.harness.report.CrashPointSummary.Window;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.directory.RunException;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.runtime.simulation.SimulatedApplication;
import io.sunder.harness.runtime.simulation.SimulationRecord;
import io.sunder.harness.runtime.simulation.WorkerTuning;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.search.trial.ConfirmationTrials;
import io.sunder.harness.search.trial.DirectoryLock;
import io.sunder.harness.search.trial.ResultFile;
import io.sunder.harness.search.trial.RunStore;
import io.sunder.harness.search.trial.SavedRun;
import io.sunder.harness.search.trial.Symptom;
import io.sunder.harness.search.trial.TimeBudget;
import io.sunder.harness.search.trial.Trial;
import io.sunder.harness.search.trial.TrialKey;
import io.sunder.harness.search.trial.TrialResult;
import io.sunder.harness.search.trial.TrialResult.Status;
import io.sunder.harness.search.trial.TrialRunner;
import io.sunder.harness.search.trial.UsageException;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.application.Application;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * Repeats a valid run of an application with one added crash, at each of its {@link CrashPoint}s. An interrupted sweep
 * continues where it was stopped. Only the runs of unsafe and undecided points are kept.
 */
public final class CrashSweep {
    private static final int CONFIRMATION_ATTEMPTS = 3;
    private static final int CYCLE_MARGIN = 6;
    private static final int MAX_CYCLE = 40;

    /** Which points are tried. */
    public enum Scope {
        /** The first of each pair of successive effects. */
        DISTINCT,
        ALL
    }

    private final SavedRun run;
    private final Application application;
    private final Path directory;
    private final CrashTrials trials;
    private final PointSequence sequence;
    private final List<CrashPoint> chosen;
    private final List<String> omitted;
    private final Map<CrashPoint, TrialResult> results = new LinkedHashMap<>();
    private Map<CrashPoint, CrashPoint> representatives = Map.of();

    /** Reads the points of a run, and throws a {@link UsageException} if it has none that could be judged. */
    public CrashSweep(SavedRun run, Scope scope) {
        this.run = run;
        Scenario scenario = run.scenario(false);
        this.application = scenario.workload()
                .application()
                .orElseThrow(() -> new UsageException("--crash-points needs the run of an application"));
        if (run.outcome() != Outcome.VALID) {
            throw new UsageException("--crash-points needs a valid run, but this one is "
                    + run.outcome().json() + " without an added crash; run the scenario without its faults");
        }
        this.directory = run.directory().resolve(CrashPointSummary.DIRECTORY);
        if (run.modified() || (run.runtime().replaysExactly() && run.simulated().isEmpty())) {
            throw new UsageException(
                    "the points belong to the run as it was; for another property, or for a simulation, run the scenario again");
        }
        this.trials = new CrashTrials(
                run,
                new RunStore(directory).root(),
                run.runtime().replaysExactly() ? " " + unchangedBuild(run, application) : "");
        List<CrashPoint> recorded = pointsOf(RunDirectory.of(run.directory()));
        long lastMillis = scenario.limits().time().minus(CrashTrials.LEAD).toMillis();
        this.sequence = new PointSequence(
                recorded.stream()
                        .filter(point -> point.millis() > CrashTrials.LEAD.toMillis() && point.millis() < lastMillis)
                        .filter(CrashPoint::inSchedule)
                        .filter(trials::canTry)
                        .toList(),
                this::program);
        this.omitted = omissions(recorded);
        this.chosen = scope == Scope.ALL ? sequence.all() : sequence.distinct();
        if (chosen.isEmpty()) {
            throw new UsageException(
                    "the application had no effect during the schedule of this run; raise its 'time-limit'");
        }
    }

    /** Returns the application's checksum. Another build may have effects for which the run has no points. */
    private static String unchangedBuild(SavedRun run, Application application) {
        return RunException.wrapIo(
                        SimulationRecord.FILE + " cannot be read", () -> SimulationRecord.read(run.directory()))
                .map(saved -> saved.builds().get("application"))
                .filter(SimulatedApplication.build(application)::equals)
                .orElseThrow(() -> new UsageException(
                        "the points belong to another build of the application; run the scenario again"));
    }

    private String program(int instance) {
        return application.instances().get(instance - 1).name();
    }

    /** Names a program only if there are several. */
    private String ofProgram(CrashPoint point) {
        return application.programs().size() > 1 ? " of " + program(point.instance()) : "";
    }

    /** Describes the programs, and the effects of each, at which no crash can be placed. */
    private List<String> omissions(List<CrashPoint> recorded) {
        List<CrashPoint> possible = recorded.stream().filter(trials::canTry).toList();
        Function<CrashPoint, String> effect = point -> point.effect() + ofProgram(point);
        Set<String> scheduled = sequence.all().stream().map(effect).collect(Collectors.toSet());
        List<String> lines = new ArrayList<>();
        application.programs().stream()
                .map(Application.Program::name)
                .filter(name -> possible.stream()
                        .noneMatch(point -> program(point.instance()).equals(name)))
                .forEach(name -> lines.add(
                        "the program " + name + " has no crash point; only the faults of the scenario test it"));
        possible.stream()
                .map(effect)
                .distinct()
                .filter(one -> !scheduled.contains(one))
                .forEach(one ->
                        lines.add(one + " occurs only outside the schedule; raise 'time-limit' or 'after-last-heal'"));
        if (recorded.size() == CrashPointLog.LIMIT) {
            lines.add("only the first " + CrashPointLog.LIMIT + " points were recorded; lower 'rate' or 'time-limit'");
        }
        return lines;
    }

    private static List<CrashPoint> pointsOf(RunDirectory run) {
        return RunException.wrapIo("the crash points cannot be read", () -> CrashPoint.read(run.application()));
    }

    /** Tries the points, confirms the windows on real nodes, and saves the summary. Returns empty if it was stopped. */
    public Optional<CrashPointSummary> execute(TrialRunner runner, Console console) throws InterruptedException {
        if (Files.isSymbolicLink(directory)) {
            throw new UsageException(directory + " is a link; remove it");
        }
        DirectoryLock lock = DirectoryLock.acquire(directory);
        try (lock) {
            return sweep(runner, console);
        }
    }

    private Optional<CrashPointSummary> sweep(TrialRunner runner, Console console) throws InterruptedException {
        ResultFile file = new ResultFile(directory);
        Path saved = CrashPointSummary.file(run.directory());
        if (RunException.wrapIo(saved + " cannot be deleted", () -> Files.deleteIfExists(saved))) {
            file.clear();
        }
        new RunStore(directory).removeAllBut(file.read());
        for (int number = 1; Files.exists(scenarioFile(number)); number++) {
            FileUtils.deleteQuietly(scenarioFile(number).toFile());
        }
        List<TrialKey> keys = chosen.stream().map(trials::key).toList();
        int earlier = file.latest(keys).size();
        if (earlier > 0) {
            console.note(earlier + " results of an interrupted command count; delete " + directory
                    + " if the code has changed");
        }
        Map<TrialKey, CrashPoint> byKey = chosen.stream().collect(Collectors.toMap(trials::key, point -> point));
        console.print(
                "points    trying " + chosen.size() + " of " + sequence.all().size());
        runner.resume(
                chosen.stream().map(trials::trial).toList(),
                jobs(),
                file,
                new TimeBudget(TimeBudget.UNLIMITED),
                (trial, result) -> conclude(Objects.requireNonNull(byKey.get(trial.key())), result),
                (trial, result) -> console.print(row(Objects.requireNonNull(byKey.get(trial.key())), result)));
        file.latest(keys).forEach(result -> results.put(byKey.get(result.key()), result));
        if (results.size() < chosen.size()) {
            return Optional.empty();
        }
        representatives = sequence.representatives(results.keySet());
        CrashPointSummary summary = summarize(runner, console);
        if (runner.isStopped()) {
            return Optional.empty();
        }
        RunDirectory.write(saved, summary.json() + "\n");
        RunDirectory base = RunDirectory.of(run.directory());
        ReportFile.write(base.history(), base.report());
        return Optional.of(summary);
    }

    private Path scenarioFile(int window) {
        return directory.resolve("window-" + window + ".yaml");
    }

    /** Real runs are timed, so each gets two cores. They may also have fixed addresses, which only one run can use. */
    private int jobs() {
        boolean fixed = application.bootstrap().isPresent()
                || application.services().stream()
                        .anyMatch(one -> one.address().isPresent() || one.port().isPresent());
        return run.runtime().parallelism().orElse(fixed ? 1 : Math.max(1, WorkerTuning.parallelism() / 2));
    }

    /** The details of the returned result are the application's stack frame. */
    private TrialResult conclude(CrashPoint point, TrialResult result) {
        if (!result.hasVerdict()) {
            return result;
        }
        Optional<CrashPoint> reached = result.directory().stream()
                .flatMap(trial -> pointsOf(trial).stream())
                .filter(one -> one.number() == point.number() && one.hash() == point.hash())
                .findFirst();
        if (trials.isExact() && reached.isEmpty()) {
            String problem = "the run diverged before the crash, and ended "
                    + result.status().json();
            return TrialResult.of(result.key(), Status.UNKNOWN, Status.VALID, Map.of(), problem)
                    .withRunPath(result.runPath());
        }
        TrialResult judged =
                result.withDetails(reached.map(CrashPoint::frame).stream().toList());
        return result.status() == Status.VALID ? judged.deleteRun() : judged;
    }

    private static String status(TrialResult result) {
        return switch (result.status()) {
            case VALID -> "safe";
            case INVALID -> "unsafe";
            case UNKNOWN, HARNESS_ERROR -> "undecided";
        };
    }

    private static String row(CrashPoint point, TrialResult result) {
        return String.format(Locale.ROOT, "%9d %-9s  %s", point.number(), status(result), point.describe());
    }

    private TrialResult resultOf(CrashPoint point) {
        return Objects.requireNonNull(results.get(representatives.get(point)));
    }

    /** Returns what a crash at a point does, or an empty text unless it is unsafe. */
    private String consequence(CrashPoint point) {
        return resultOf(point).violations().keySet().stream()
                .map(anomaly -> switch (anomaly) {
                    case "lost-result" -> "loses results";
                    case "duplicate-result" -> "duplicates results";
                    default -> "causes " + anomaly;
                })
                .collect(Collectors.joining(" and "));
    }

    private String frame(CrashPoint point) {
        return resultOf(point).details().stream().findFirst().orElse("");
    }

    private CrashPointSummary summarize(TrialRunner runner, Console console) throws InterruptedException {
        Map<String, List<CrashPoint>> found = new LinkedHashMap<>();
        sequence.runs(this::consequence).stream()
                .filter(window -> window.stream().anyMatch(results::containsKey))
                .forEach(window -> found.putIfAbsent(sentence(window), window));
        List<Window> windows = new ArrayList<>();
        for (Map.Entry<String, List<CrashPoint>> window : found.entrySet()) {
            Path scenario = scenarioFile(windows.size() + 1);

            windows.add(new Window(window.getKey(), details(window.getValue(), scenario, runner, console)));
        }
        List<CrashPoint> shown = found.values().stream().findFirst().orElse(List.of(chosen.get(chosen.size() / 2)));
        long safe = results.values().stream()
                .filter(result -> result.status() == Status.VALID)
                .count();
        return new CrashPointSummary(
                "Safe at " + safe + " of " + chosen.size() + " points.",
                windows,
                Stream.concat(
                                omitted.stream(),
                                chosen.stream()
                                        .filter(point -> status(resultOf(point)).equals("undecided"))
                                        .map(point -> "point " + point.number() + ", " + point.describe() + ": "
                                                + resultOf(point).message()))
                        .toList(),
                coverage(),
                sequence.around(shown.get(0), shown.get(shown.size() - 1), CYCLE_MARGIN).stream()
                        .limit(MAX_CYCLE)
                        .map(point -> new Step(
                                point.describe(), status(resultOf(point)), results.containsKey(point), frame(point)))
                        .toList());
    }

    private String sentence(List<CrashPoint> window) {
        CrashPoint first = window.get(0);
        CrashPoint last = window.get(window.size() - 1);
        String where = first.equals(last)
                ? "just " + first.describe()
                : first.after() && !last.after()
                        ? first.describe() + " and " + last.describe()
                        : "between just " + first.describe() + " and just " + last.describe();
        return "A crash" + ofProgram(first) + " " + where + " " + consequence(first) + ".";
    }

    private List<String> details(List<CrashPoint> window, Path scenario, TrialRunner runner, Console console)
            throws InterruptedException {
        List<String> details = new ArrayList<>();
        Stream.of(window.get(0), window.get(window.size() - 1))
                .distinct()
                .filter(end -> !frame(end).isEmpty())
                .forEach(end -> details.add(end.describe() + ": at " + frame(end)));
        CrashPoint tried =
                window.stream().filter(results::containsKey).findFirst().orElseThrow();
        details.add("for example, " + resultOf(tried).message());
        details.add("run: " + shown(resultOf(tried).runPath()));
        if (!run.runtime().hasRealNodes()) {
            details.add(confirm(window, scenario, runner, console));
        } else {
            write(scenario, trials, tried);
        }
        if (Files.exists(scenario)) {
            details.add("scenario: " + shown(scenario.toString()));
        }
        return details;
    }

    /** A trigger sees only requests. If the window has none, the response before it is closest. */
    private String confirm(List<CrashPoint> window, Path scenario, TrialRunner runner, Console console)
            throws InterruptedException {
        CrashTrials real = trials.forConfirmation();
        List<CrashPoint> earlier = new ArrayList<>(sequence.around(window.get(0), window.get(0), CYCLE_MARGIN));
        earlier.removeIf(point -> point.number() >= window.get(0).number());
        Collections.reverse(earlier);
        List<CrashPoint> candidates = Stream.concat(
                        window.stream(), earlier.stream().filter(real::canTry).limit(1))
                .filter(real::canTry)
                .toList();
        if (candidates.isEmpty()) {
            return "simulation only: no request to Kafka is near this window";
        }
        String nodes = real.run().runtime().nodes();
        IntFunction<Trial> attempts = attempt -> {
            CrashPoint point = candidates.get(attempt % candidates.size());
            write(scenario, real, point);
            console.progress("trying " + scenario.getFileName() + " on " + nodes);
            return real.trial(point);
        };
        Symptom symptom =
                Symptom.anyOf(List.copyOf(resultOf(window.get(0)).violations().keySet()));
        List<TrialResult> tried =
                new ConfirmationTrials(runner, runner::isStopped).untilShown(attempts, CONFIRMATION_ATTEMPTS, symptom);
        return tried.stream()
                .filter(symptom::isShownBy)
                .findFirst()
                .map(hit -> "confirmed on " + nodes + ": " + shown(hit.runPath()))
                .orElse("not confirmed on " + nodes + " in " + tried.size() + " runs");
    }

    /** Returns a path relative to the working directory, if it is below that. */
    private static String shown(String path) {
        return path.replace(Path.of("").toAbsolutePath() + "/", "");
    }

    private static void write(Path file, CrashTrials trials, CrashPoint point) {
        Seal.ofThisUser().write(file, ScenarioWriter.text(trials.scenario(point).withoutSecrets()));
    }

    private List<String> coverage() {
        List<String> lines =
                new ArrayList<>(List.of("this input, this schedule and one added crash, but not the first start"));
        if (chosen.size() < sequence.all().size()) {
            lines.add("one example of each pair of successive effects; --crash-points=all tries all "
                    + sequence.all().size() + " points");
        }
        lines.add("only the batches and the timing of this run; a fault 'pause' adds a backlog"
                + (run.runtime().has(Capability.SIMULATED_MACHINES) ? ", and 'stall-threads' a slow thread" : ""));
        if (chosen.stream().noneMatch(point -> point.effect().endsWith("OffsetCommit"))) {
            lines.add("no commit of offsets, because the schedule had none");
        }
        if (!trials.isExact()) {
            lines.add(
                    "no request that was added to the application since this run; after a change, run the scenario again");
        }
        application.services().forEach(service -> lines.add("no crash of the service " + service.name()));
        lines.add(
                trials.isExact()
                        ? "sockets, and files in SUNDER_DATA; not native or mapped writes, class initializers or a power loss"
                        : "only the requests "
                                + chosen.stream()
                                        .map(CrashPoint::effect)
                                        .distinct()
                                        .collect(Collectors.joining(", "))
                                + ", each run with its own timing; a simulation of a java command is faster and finer");
        return lines;
    }
}
