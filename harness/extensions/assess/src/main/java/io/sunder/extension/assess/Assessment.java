package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.campaign.runs.DirectoryLock;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.UncheckedSettings;
import io.sunder.histories.history.Suggestion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/** Tries each failure on a configuration, and then the remedies for what it has cost. Use an instance once. */
public final class Assessment {

    /**
     * How to assess.
     *
     * @param required the names of the failures that must be survived; if empty, those that are required by default
     * @param runtime must name a runtime
     * @param directory receives the scenarios, the runs and the summaries, in place of those of an earlier assessment
     * @param inputs the user's files, which must not be among those
     */
    public record Options(
            List<Failure> failures,
            Set<String> required,
            RuntimeChoice runtime,
            long seed,
            int jobs,
            Path directory,
            List<Path> inputs) {}

    private static final int MAX_NAME_LENGTH = 50;

    private final Configuration configuration;
    private final Options options;
    private final Console console;
    private final ParallelRunner runner;
    private final Set<String> names = new HashSet<>();
    private final Map<RunKey, Function<FailureScenario, Damage>> damages = new ConcurrentHashMap<>();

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
                            failure -> Damage.of(
                                    run.verdict(), failure, planned.settings().scenario()));
                    return RunSummary.of(
                            planned.key(), planned.settings().scenario().expected(), run);
                },
                System::nanoTime);
    }

    /**
     * Runs the assessment, and writes its summaries.
     *
     * @throws UsageException if a failure that the user has named is unknown or does not apply, or if the directory is
     *     in use or has files of the user's that would be replaced
     */
    public AssessmentReport run() throws InterruptedException {
        List<FailureScenario> applicable = new ArrayList<>();
        Map<String, String> notApplicable = new LinkedHashMap<>();
        options.failures().stream()
                .flatMap(failure -> Trial.all(failure, configuration).stream())
                .filter(trial -> trial.isCalledFor()
                        || options.required().contains(trial.failure().name()))
                .map(this::scenario)
                .forEach(scenario -> scenario.whyNotApplicable()
                        .ifPresentOrElse(
                                reason -> notApplicable.put(scenario.trial().name(), reason),
                                () -> applicable.add(scenario)));
        options.required().forEach(name -> requireApplicable(name, applicable));
        options.failures().stream()
                .filter(failure -> !failure.standard())
                .forEach(own -> requireApplicable(own.name(), applicable));
        DirectoryLock lock = DirectoryLock.acquire(options.directory(), FolderKind.ASSESSMENT, options.inputs());
        try (lock) {
            RunStore store = new RunStore(options.directory());
            store.removeAllBut(List.of());
            AssessmentFiles.delete(options.directory());
            options.runtime().orDefault().prepare(console);

            List<FailureRun> rows = runAll(applicable, "", row -> console.print(AssessmentTable.progress(row)));
            AssessmentReport report = new AssessmentReport(configuration, options, rows, notApplicable, advise(rows));
            store.unlink();
            AssessmentFiles.write(report);
            return report;
        }
    }

    private void requireApplicable(String name, List<FailureScenario> applicable) {
        if (applicable.stream().anyMatch(each -> each.trial().failure().name().equals(name))) {
            return;
        }
        List<String> known = options.failures().stream().map(Failure::name).toList();
        throw new UsageException(options.failures().stream()
                .filter(failure -> failure.name().equals(name))
                .flatMap(failure -> scenario(Trial.all(failure, configuration).get(0)).whyNotApplicable().stream())
                .findFirst()
                .map(reason -> "the failure " + name + " does not apply: " + reason)
                .orElse("unknown failure '" + name + "'; " + Suggestion.orAll(name, known)));
    }

    private FailureScenario scenario(Trial trial) {
        return new FailureScenario(trial, !options.runtime().orDefault().hasRealNodes());
    }

    private Path scenarioDirectory() {
        return options.directory().resolve("scenarios");
    }

    /** Adds one remedy after another to each harmed run, until the harm is gone or no remedy is left. */
    private List<Advice> advise(List<FailureRun> rows) throws InterruptedException {
        List<Advice> advice = new ArrayList<>(Advice.untried(rows));
        for (int round = 1; !runner.isStopped(); round++) {
            Map<Integer, Remedy> next = new LinkedHashMap<>();
            List<FailureScenario> scenarios = new ArrayList<>();
            for (int i = 0; i < advice.size(); i++) {
                Trial trial = advice.get(i).after().trial();
                Optional<Remedy> remedy = advice.get(i).nextRemedy();
                if (remedy.isPresent()) {
                    next.put(i, remedy.get());
                    // The row itself has shown which settings have no effect. They must not hide a cure.
                    Configuration changed = remedy.get().change().apply(trial.configuration());
                    scenarios.add(scenario(trial.on(changed.with(
                            file -> file.adding(UncheckedSettings.KEY, UncheckedSettings.ALL.patterns())))));
                }
            }
            if (next.isEmpty()) {
                break; // always reached, because no remedy is tried twice for one harm
            }
            console.print("trying advice for "
                    + scenarios.stream()
                            .map(each -> each.trial().name())
                            .distinct()
                            .collect(Collectors.joining(", ")));
            Iterator<FailureRun> runs =
                    runAll(scenarios, "-advice-" + round, run -> {}).iterator();
            next.forEach((i, remedy) -> advice.set(i, advice.get(i).with(remedy, runs.next())));
        }
        return advice.stream().filter(tried -> !tried.remedies().isEmpty()).toList();
    }

    /** Returns a name for a scenario and its file that no other run has, such as {@code zone-failure-east}. */
    private String uniqueName(Trial trial, String suffix) {
        String words = trial.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String name = StringUtils.strip(StringUtils.truncate(words, MAX_NAME_LENGTH), "-") + suffix;
        String unique = names.contains(name) ? name + "-" + names.size() : name;
        names.add(unique);
        return unique;
    }

    /** Writes and runs scenarios, and returns a result for each, in their order. */
    private List<FailureRun> runAll(List<FailureScenario> scenarios, String suffix, Consumer<FailureRun> listener)
            throws InterruptedException {
        RunException.wrapIo(
                scenarioDirectory() + " cannot be created", () -> Files.createDirectories(scenarioDirectory()));
        Map<String, FailureRun> runs = new LinkedHashMap<>();
        List<PlannedRun> plannedRuns = new ArrayList<>();
        for (FailureScenario scenario : scenarios) {
            String name = uniqueName(scenario.trial(), suffix);
            Path file = scenarioDirectory().resolve(name + ".yaml");
            String text = scenario.text(name, options.seed());
            RunDirectory.write(file, text);
            String reason = "it was not run";
            try {
                if (scenario.takesTooLong()) {
                    reason = "the configured timeouts are too long to wait for; lower them";
                } else {
                    plannedRuns.add(plannedRun(file, text));
                }
            } catch (ScenarioException e) {
                reason = "it cannot be run here: " + e.getMessage();
            }
            RunSummary missing =
                    RunSummary.of(new RunKey(name, options.seed()), RunOutcome.Checked.unknown(reason), "");
            runs.put(name, new FailureRun(scenario, file, missing, Optional.empty()));
        }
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
                                        .map(damage -> damage.apply(failure.scenario())))));
            }
        });
        return List.copyOf(runs.values());
    }

    private PlannedRun plannedRun(Path file, String text) {
        RunSettings settings = options.runtime()
                .settings(
                        ScenarioFile.parse(file.toString(), text),
                        new RunStore(options.directory()).root(),
                        RunSettings.DEFAULT_READY_TIMEOUT);
        Validation.require(settings);
        return PlannedRun.of(settings).withFollowUp(FollowUp.REPORT);
    }
}
