package io.sunder.harness.cli;

import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.Reproduction;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.cli.option.Converters.NameValue;
import io.sunder.harness.cli.option.DebugOptions;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.RuntimeOptions;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.cli.option.TrustOption;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.SimulationSummary;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Warning.Advice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder replay}: repeats a run, and measures how often it has the same result. */
@Command(
        name = "replay",
        description = {
            "Repeats a run, and reports how often the same anomalies appear.",
            "It uses the run's schedule.yaml: the same target, defects and settings, replicas on the same brokers, and",
            "the faults that were injected. The rate comes with a 95 %% confidence interval.",
            "A simulated run is replayed exactly, from its scenario.yaml and seed. With --runtime process or docker, it is tried on",
            "real nodes instead, and its report then says whether they have confirmed it.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder replay latest",
            "  sunder replay store/quickstart/20261202T165412.878Z --times 20",
            "  sunder replay latest --log-level debug",
            "  sunder replay latest --runtime docker --times 5",
            "  sunder replay latest --times 20 --target kafka:4.3.1,kafka:4.4.0,kafka-home:fixed",
            "  sunder replay latest --times 10 --json | jq .reproduced.rate",
            "",
            "RUN is a run directory, or its name in the store: latest, quickstart (its latest run), quickstart/2026...",
            "Exit code: that of the worst replay: 1 invalid, 255 harness error, 2 unknown or stopped, 0 valid;",
            "           2 if an exact replay has diverged, or a fault was omitted; 254 if there is no such run, or it needs --trust."
        })
final class ReplayCommand implements Callable<Integer> {
    @Mixin
    private ReplayOptions options = new ReplayOptions();

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "Number of replays, which run one after another (default: ${DEFAULT-VALUE}).")
    private int times = 1;

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            split = ",",
            description =
                    "Replay on these targets instead, without planted defects, and print the rate on each; separated by commas.")
    private List<String> targets = new ArrayList<>();

    @Option(
            names = "--keep-all",
            description = "Keep all replays, not only the first that reproduces the run and the first that does not.")
    private boolean keepAll;

    @Option(
            names = "--json",
            description =
                    "Print one JSON object at the end, or one for each --target, and all other output to standard error.")
    private boolean json;

    @Mixin
    private DebugOptions debug = new DebugOptions();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Override
    public Integer call() throws InterruptedException {
        UsageException.requireAtLeast(1, "--times", times);
        if (times == 1) {
            Runtimes.all().forEach(ClusterRuntime::expectFewRuns);
        }
        ImageSettings named = ImageSettings.of(options.runtime.choice().images(), Map.of(), Map.of());
        if (!targets.isEmpty() && !named.equals(named.forOtherTargets())) {
            throw new UsageException("with --target, the image of the nodes needs " + ImageSettings.VERSION
                    + " in its name; to replay on one image, omit --target");
        }
        SavedRun saved = options.open();
        if (!targets.isEmpty()) {
            return onTargets(saved);
        }
        Reproduction reproduction = reproduction(saved);
        saved.exactScenario().ifPresent(scenario -> reproduction.expectExactly(saved.directory()));
        Validation.require(plannedRun(saved, 1).settings());
        try (Console console = verbosity.open(json);
                GracefulShutdown shutdown = new GracefulShutdown()) {
            console.print("replay    " + saved.directory() + "  ("
                    + saved.outcome().json() + "; looking for " + reproduction.symptom() + ")");
            options.prepare(saved, console);
            debug.announce(console);
            ParallelRunner runner = new ParallelRunner(shutdown.runs());
            for (int number = 1; number <= times && !runner.isStopped(); number++) {
                console.progress("replay " + number + " of " + times);
                Optional<RunSummary> replay = reproduction.replay(runner, plannedRun(saved, number));
                console.print(replay.isPresent() ? reproduction.lastRow(times) : "stopped");
                replay.flatMap(reproduction::comparison)
                        .ifPresent(comparison -> SimulationSummary.labelled("", comparison.lines())
                                .forEach(console::print));
            }
            saveConfirmation(saved, reproduction, console);
            Decision decision = decide(saved, List.of(reproduction), times, options.exact);
            ReplayOutput.print(saved, reproduction, decision, console);
            if (json) {
                System.out.println(reproduction.json(saved.directory(), times));
            }
            return shutdown.exitWith(ExitCode.of(decision));
        }
    }

    private Reproduction reproduction(SavedRun saved) {
        return new Reproduction(
                saved.outcome(),
                saved.select(options.anomalies).stream().map(saved::symptom).toList(),
                keepAll);
    }

    /** The first replay has the run's own seed. A target that cannot start the scenario is tried only once. */
    private int onTargets(SavedRun saved) throws InterruptedException {
        Map<String, Reproduction> byTarget = new LinkedHashMap<>();
        targets.forEach(target -> byTarget.put(
                UsageException.wrapInvalid(() -> Target.parse(target)).toString(), reproduction(saved)));
        try (Console console = verbosity.open(json);
                GracefulShutdown shutdown = new GracefulShutdown()) {
            options.prepare(saved, console);
            ParallelRunner runner = new ParallelRunner(shutdown.runs());
            Scenario scenario = saved.scenario(options.exact);
            for (Map.Entry<String, Reproduction> target : byTarget.entrySet()) {
                Reproduction reproduction = target.getValue();
                console.print("replay    " + saved.directory() + " on " + target.getKey());
                for (int number = 0;
                        number < times
                                && reproduction.replays().stream().limit(1).allMatch(RunSummary::hasVerdict);
                        number++) {
                    RunSettings settings = saved.plan(scenario, options.store.directory)
                            .settings()
                            .withSeed(scenario.seed() + number);
                    PlannedRun planned = PlannedRun.of(debug.applyTo(settings.withUnmodifiedTarget(target.getKey())));
                    reproduction
                            .replay(runner, planned.withFollowUp(FollowUp.REPORT))
                            .ifPresent(replay -> console.print(reproduction.lastRow(times)));
                }
            }
            Decision decision = decide(saved, byTarget.values(), times, options.exact);
            ReplayOutput.printRates(byTarget, decision, console);
            if (json) {
                byTarget.forEach((target, reproduction) ->
                        System.out.println(reproduction.json(saved.directory(), times, target)));
            }
            return shutdown.exitWith(ExitCode.of(decision));
        }
    }

    /** A simulation that is not an exact replay gets another seed each time, because it would only repeat itself. */
    private PlannedRun plannedRun(SavedRun saved, int number) {
        Scenario scenario = saved.exactScenario().orElseGet(() -> saved.scenario(options.exact));
        boolean variesSeed =
                saved.runtime().replaysExactly() && saved.exactScenario().isEmpty();
        RunSettings settings = saved.plan(scenario, options.store.directory).settings();
        return PlannedRun.of(debug.applyTo(variesSeed ? settings.withSeed(scenario.seed() + number - 1) : settings))
                .withFollowUp(FollowUp.REPORT);
    }

    private static void saveConfirmation(SavedRun saved, Reproduction reproduction, Console console) {
        try {
            saved.recordConfirmation(reproduction.symptom(), reproduction.rate());
        } catch (SunderException e) {
            console.note(Advice.HOUSEKEEPING.of("the result was not saved with the original run: " + e.getMessage()));
        }
    }

    /**
     * Returns the overall result of the replays. A replay tests whether a finding occurs again, so the verdict that the
     * scenario expects is ignored. A replay that has diverged from the original run says nothing about that run,
     * whatever its own verdict.
     *
     * @param ofSchedule whether the replays have the recorded faults, in place of the scenario's steps and triggers
     */
    static Decision decide(SavedRun saved, Collection<Reproduction> reproductions, int times, boolean ofSchedule) {
        List<Criterion> criteria = new ArrayList<>();
        for (Reproduction reproduction : reproductions) {
            List<RunSummary> replays = reproduction.replays();
            boolean diverged = replays.stream().anyMatch(reproduction::hasDiverged);
            replays.forEach(replay -> criteria.add(
                    diverged && replay.hasVerdict()
                            ? new Criterion.Untested("a replay has diverged")
                            : replay.criterion(ExpectedVerdict.VALID)));
            if (replays.size() < times) {
                criteria.add(new Criterion.Untested("not all replays took place"));
            }
        }
        if (saved.omitsRequiredFault() || (ofSchedule && saved.leftStepsUndone())) {
            criteria.add(new Criterion.Untested("the original run did not inject all faults"));
        }
        return Decision.of(criteria);
    }

    /** The arguments that {@code replay} and {@code shrink} share. */
    static final class ReplayOptions {
        @Parameters(paramLabel = "RUN", description = "The run, such as latest.")
        private String run = "latest";

        @Mixin
        private StoreOption store = new StoreOption();

        @Option(
                names = "--anomaly",
                paramLabel = "ANOMALY",
                description =
                        "Look for this guarantee or anomaly instead of the run's violations or its allowed loss; may be repeated for replay.")
        List<AnomalySelector> anomalies = new ArrayList<>();

        @Option(
                names = "--exact",
                description =
                        "Use the recorded node ids and times instead of the planned roles and events. An exact replay in simulation ignores it.")
        boolean exact;

        @Option(
                names = "--property",
                paramLabel = "KEY=VALUE",
                description =
                        "Set a node property, such as a password, which is not saved with a run; may be repeated.")
        private List<NameValue> properties = new ArrayList<>();

        @Mixin
        TrustOption trust = new TrustOption();

        @Mixin
        RuntimeOptions runtime = new RuntimeOptions();

        Overrides overrides() {
            return Overrides.NONE.properties("--property", NameValue.map(properties));
        }

        SavedRun open() {
            SavedRun saved = SavedRun.open(run, store.directory, trust.policy(), overrides());
            ScenarioSecrets.require(saved.schedule().concrete());
            RuntimeChoice choice = runtime.choice();
            return saved.with(choice.on(choice.runtime()
                    .orElseGet(() -> Runtimes.forRepeating(
                            saved.runtime(), saved.schedule().concrete()))));
        }

        /** Prepares the runtime, and says how the replays will differ from the run. */
        void prepare(SavedRun saved, Console console) {
            if (saved.modified() && saved.simulated().isPresent()) {
                console.note(Advice.METHOD.of(
                        "--property changes the scenario, so this neither replays the run exactly nor confirms it"));
            }
            saved.omittedFaults()
                    .forEach(id -> console.note(Advice.ALSO_DECIDED.of(
                            "the fault '" + id + "' is omitted: only a simulation can inject it")));
            if (saved.schedule().concrete().startsNodes()) {
                saved.runtime().prepare(console);
            }
        }
    }
}
