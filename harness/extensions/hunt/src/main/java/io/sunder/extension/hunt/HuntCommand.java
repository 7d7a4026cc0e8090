package io.sunder.extension.hunt;

import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.extension.hunt.reference.Reference;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.cli.CampaignOutput;
import io.sunder.harness.cli.Subcommand;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.RunOptions;
import io.sunder.harness.cli.option.RuntimeOptions;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.TargetOptions;
import io.sunder.harness.cli.option.TrustOption;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder hunt}: a search for bugs that have no scenario. */
@Command(
        name = "hunt",
        description = {
            "Searches for unknown bugs in short episodes of random faults.",
            "It simulates them if it can, shrinks new findings, and confirms them on real nodes. Run it again to resume.",
            "With a scenario, such as that of your application, only the faults are random.",
            "A loss that the scenario's settings allow then fails the hunt, as it fails a run.",
            "Each job has its own cluster or simulation worker, and needs about one CPU.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder hunt --budget 1h --baseline kafka",
            "  sunder hunt --runtime docker --budget 10m --baseline kafka --folder store/real",
            "  sunder hunt --defect RP-3003 --budget 3m --folder store/try",
            "  sunder hunt billing.yaml --budget 30m --folder store/billing",
            "  sunder hunt --target kafka-home:build --reference kafka:4.4.0 --folder tonight",
            "",
            "Exit code: 1 for a new violation or a pending loss; else 2 if a cluster did not start or recover, the hunt",
            "was stopped, a finding is pending, no episode had a fault that you asked for, or fewer than "
                    + HuntReport.MIN_EPISODES + " episodes or",
            "nine tenths of all reached a verdict (255 if the harness failed in one of the others); else 0."
        })
public final class HuntCommand implements Callable<Integer>, Subcommand {
    /** In this time, a worker with the optimizing compiler has made up for its slower start. */
    private static final Duration LONG_BUDGET = Duration.ofMinutes(5);

    @Parameters(
            arity = "0..1",
            paramLabel = "SCENARIO",
            description = "A scenario whose cluster, topics and workload every episode keeps. Its faults are not used."
                    + " An application has one job by default.")
    private Optional<String> scenario = Optional.empty();

    @Mixin
    private TargetOptions target = new TargetOptions();

    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            description = "Also draw this fault, such as 'disk-full: $A', where $A is any broker; may be repeated.")
    private List<String> faults = new ArrayList<>();

    @Option(
            names = "--with",
            paramLabel = "FEATURE",
            split = ",",
            description = "Give every episode these features or fault templates, such as txn,short-segments,kill.")
    private Set<String> with = new TreeSet<>();

    @Option(
            names = "--without",
            paramLabel = "FEATURE",
            split = ",",
            description = "Give no episode these features or fault templates. " + FeatureChoice.KNOWN_BUGS
                    + " stands for those that often hit a bug of Kafka which the baseline lacks.")
    private Set<String> without = new TreeSet<>();

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "1h",
            description = "Start no run after this time (default: ${DEFAULT-VALUE})."
                    + " Comparing, shrinking and confirming findings get up to a third of it.")
    private Duration budget = Duration.ofHours(1);

    @Mixin
    private SharedOptions.Jobs jobs = new SharedOptions.Jobs(2);

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed of the random choices (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Mixin
    private SharedOptions.BaselineOption baseline = new SharedOptions.BaselineOption();

    @Mixin
    private SharedOptions.ReferenceOption reference = new SharedOptions.ReferenceOption();

    @Option(names = "--first", description = "Stop at the first new violation, without shrinking it.")
    private boolean first;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            defaultValue = "store/hunting",
            description = "Directory for findings and summaries (default: ${DEFAULT-VALUE}).")
    private Path folder = Path.of("");

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description = "Run shard K of N, such as 3/10; 'sunder merge' joins the shards.")
    private Optional<WorkShard> shard = Optional.empty();

    @Mixin
    private RuntimeOptions runtime = new RuntimeOptions();

    @Mixin
    private TrustOption trust = new TrustOption();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Override
    public Integer call() throws InterruptedException {
        try (Console console = verbosity.open()) {
            Scenario read = read();
            Optional<Scenario> base = scenario.map(source -> read);
            HuntSettings settings = base.map(runtime.choice()::withImagesOf)
                    .orElseGet(runtime::choice)
                    .runtime()
                    .map(chosen -> settings(chosen, read))
                    .orElseGet(() -> DefaultRuntime.choose(chosen -> settings(chosen, read), console));
            if (!budget.isZero()) {
                settings.runtime().prepare(console);
            }
            if (budget.compareTo(LONG_BUDGET) < 0) {
                Runtimes.all().forEach(ClusterRuntime::expectFewRuns);
            }
            return hunt(settings, console);
        }
    }

    /** Returns the user's scenario, or else a blank one, of which only the target and the properties are used. */
    private Scenario read() {
        if (scenario.isEmpty()) {
            return target.overrides().parse(Hunt.NAME, HuntSettings.BLANK_SCENARIO);
        }
        Scenario read =
                trust.parse(MatrixCell.of(scenario.get(), ScenarioLibrary.resolve(scenario.get())), target.overrides());
        RunOptions.review(read, false);
        return read;
    }

    private HuntSettings settings(ClusterRuntime chosen, Scenario read) {
        Optional<Scenario> base = scenario.map(source -> read);
        // Concurrent runs of an application would compete for its ports and its database.
        boolean application = read.instances() > 0;
        return new HuntSettings(
                UsageException.wrapInvalid(read::target),
                base.isPresent() ? Map.of() : read.cluster().properties(),
                faults,
                new FeatureChoice(with, without),
                budget,
                application ? jobs.countOr(1) : jobs.count(chosen),
                seed,
                baseline.read(),
                first,
                folder,
                shard,
                runtime.choice().on(chosen),
                base,
                reference.target().map(Reference::new));
    }

    private int hunt(HuntSettings settings, Console console) throws InterruptedException {
        try (GracefulShutdown shutdown = new GracefulShutdown();
                Hunt hunt = Hunt.open(settings, shutdown.runs(), console)) {
            shutdown.exitWith(CampaignOutput.exitCodeIfInterrupted(hunt.run()));
            console.progress("writing the summaries");
            CampaignReport report = hunt.summarize();
            CampaignOutput.print(folder, report, console);
            return shutdown.exitWith(ExitCode.of(report.decision()));
        } catch (IOException e) {
            throw new RunException("the hunt's files cannot be used: " + IoReason.of(e), e);
        }
    }
}
