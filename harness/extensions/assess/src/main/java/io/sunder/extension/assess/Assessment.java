package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.campaign.runs.DirectoryLock;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Suggestion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Tries each failure on a configuration, and then the remedies for what it has cost. Use an instance once. */
public final class Assessment {

    /**
     * How to assess.
     *
     * @param required the names of the failures that must be survived; if empty, those that require durability
     * @param runtime must name a runtime
     * @param directory receives the scenarios, the runs and the summaries, in place of those of an earlier assessment
     */
    public record Options(
            List<Failure> failures, Set<String> required, RuntimeChoice runtime, long seed, int jobs, Path directory) {}

    private final Configuration configuration;
    private final Options options;
    private final Console console;
    private final ParallelRunner runner;
    private final Map<RunKey, Damage> damages = new ConcurrentHashMap<>();

    /** Creates an assessment that prints each row when its run ends. {@link OngoingRuns#stop} interrupts it. */
    public Assessment(Configuration configuration, Options options, OngoingRuns runs, Console console) {
        this.configuration = configuration;
        this.options = options;
        this.console = console;
        this.runner = new ParallelRunner(
                runs,
                (planned, created) -> {
                    RunResult run = runs.execute(planned.settings(), created);
                    damages.put(
                            planned.key(),
                            Damage.of(run.verdict(), planned.settings().scenario()));
                    return RunSummary.of(
                            planned.key(), planned.settings().scenario().expected(), run);
                },
                System::nanoTime);
    }

    /**
     * Runs the assessment, and writes its summaries.
     *
     * @throws UsageException if a required failure is unknown or does not apply, or if the directory is in use
     */
    public AssessmentReport run() throws InterruptedException {
        Map<String, FailureScenario> applicable = new LinkedHashMap<>();
        Map<String, String> notApplicable = new LinkedHashMap<>();
        for (Failure failure : options.failures()) {
            FailureScenario scenario = scenario(failure, configuration);
            scenario.whyNotApplicable()
                    .ifPresentOrElse(
                            reason -> notApplicable.put(failure.name(), reason),
                            () -> applicable.put(failure.name(), scenario));
        }
        Set<String> required = required(applicable, notApplicable);
        DirectoryLock lock = DirectoryLock.acquire(options.directory());
        try (lock) {
            RunStore store = new RunStore(options.directory());
            store.requireOwnership(Files.isDirectory(scenarioDirectory()));
            store.removeAllBut(List.of());
            AssessmentFiles.delete(options.directory());
            options.runtime().orDefault().prepare(console);

            AssessmentTable table = new AssessmentTable(options.failures());
            console.print(table.heading());
            List<FailureRun> rows = runAll(applicable, row -> console.print(table.row(row)));
            AssessmentReport report =
                    new AssessmentReport(configuration, options, required, rows, notApplicable, advise(rows));
            store.unlink();
            AssessmentFiles.write(report);
            return report;
        }
    }

    private Set<String> required(Map<String, FailureScenario> applicable, Map<String, String> notApplicable) {
        for (String name : options.required()) {
            if (notApplicable.containsKey(name)) {
                throw new UsageException(
                        "the required failure " + name + " does not apply: " + notApplicable.get(name));
            } else if (!applicable.containsKey(name)) {
                throw new UsageException(
                        "unknown failure '" + name + "'; " + Suggestion.orAll(name, List.copyOf(applicable.keySet())));
            }
        }
        return options.required().isEmpty()
                ? applicable.values().stream()
                        .map(FailureScenario::failure)
                        .filter(Failure::isRequiredByDefault)
                        .map(Failure::name)
                        .collect(Collectors.toSet())
                : options.required();
    }

    private FailureScenario scenario(Failure failure, Configuration tested) {
        return new FailureScenario(
                failure, tested, !options.runtime().orDefault().hasRealNodes());
    }

    private Path scenarioDirectory() {
        return options.directory().resolve("scenarios");
    }

    /** Adds one remedy after another to each damaged run, until the damage is gone or no remedy is left. */
    private List<Advice> advise(List<FailureRun> rows) throws InterruptedException {
        Map<String, Advice> advice = new LinkedHashMap<>();
        rows.forEach(row -> advice.put(row.failure().name(), Advice.untried(row)));
        while (!runner.isStopped()) {
            Map<String, FailureScenario> scenarios = new LinkedHashMap<>();
            advice.forEach((name, sofar) -> sofar.nextRemedy()
                    .map(remedy ->
                            remedy.change().apply(sofar.after().scenario().configuration()))
                    .ifPresent(changed -> scenarios.put(
                            name + "-advice-" + (sofar.remedies().size() + 1),
                            scenario(sofar.before().failure(), changed))));
            if (scenarios.isEmpty()) {
                break; // each round uses up a remedy
            }
            console.print("trying advice for "
                    + String.join(
                            ", ",
                            scenarios.values().stream()
                                    .map(each -> each.failure().name())
                                    .toList()));
            for (FailureRun run : runAll(scenarios, run -> {})) {
                advice.computeIfPresent(
                        run.failure().name(),
                        (name, sofar) -> sofar.with(sofar.nextRemedy().orElseThrow(), run));
            }
        }
        return advice.values().stream()
                .filter(tried -> !tried.remedies().isEmpty())
                .toList();
    }

    /** Writes and runs scenarios by name, and returns a result for each, in their order. */
    private List<FailureRun> runAll(Map<String, FailureScenario> scenarios, Consumer<FailureRun> listener)
            throws InterruptedException {
        RunException.wrapIo(
                scenarioDirectory() + " cannot be created", () -> Files.createDirectories(scenarioDirectory()));
        Map<String, FailureRun> runs = new LinkedHashMap<>();
        List<PlannedRun> plannedRuns = new ArrayList<>();
        scenarios.forEach((name, scenario) -> {
            Path file = scenarioDirectory().resolve(name + ".yaml");
            String text = scenario.text(name, options.seed());
            RunDirectory.write(file, text);
            String reason = "it was not run";
            try {
                plannedRuns.add(plannedRun(file, text));
            } catch (ScenarioException e) {
                reason = "it cannot be run here: " + e.getMessage();
            }
            RunSummary missing =
                    RunSummary.of(new RunKey(name, options.seed()), Status.UNKNOWN, Status.VALID, Map.of(), reason);
            runs.put(name, new FailureRun(scenario, file, missing, Optional.empty()));
        });
        runner.runAll(plannedRuns, options.jobs(), new ResultListener() {
            @Override
            public void started(PlannedRun planned) {
                console.progressIfSlow("running " + planned.key().scenario());
            }

            @Override
            public void completed(PlannedRun planned, RunSummary result) {
                listener.accept(runs.computeIfPresent(
                        planned.key().scenario(),
                        (name, failure) -> new FailureRun(
                                failure.scenario(),
                                failure.file(),
                                result,
                                Optional.ofNullable(damages.get(planned.key()))
                                        .map(damage -> failure.scenario().sparesMetadata()
                                                ? damage.permittingLoss()
                                                : damage))));
            }
        });
        return List.copyOf(runs.values());
    }

    private PlannedRun plannedRun(Path file, String text) {
        RunSettings settings = options.runtime()
                .settings(
                        ScenarioFile.parse(file.toString(), text),
                        text,
                        new RunStore(options.directory()).root(),
                        RunSettings.DEFAULT_READY_TIMEOUT);
        Validation.require(settings);
        return PlannedRun.of(settings).withFollowUp(FollowUp.REPORT);
    }
}
