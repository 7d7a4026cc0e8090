package io.sunder.harness.cli;

import io.sunder.harness.campaign.CampaignPlan;
import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignReport;
import io.sunder.harness.campaign.CampaignRunner;
import io.sunder.harness.campaign.CampaignRunner.KeepPolicy;
import io.sunder.harness.campaign.CampaignSettings;
import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.Comparison;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.Nights;
import io.sunder.harness.campaign.ResultFile;
import io.sunder.harness.campaign.RunFolders;
import io.sunder.harness.campaign.RunFolders.FolderLock;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.WorkShard.ShardFile;
import io.sunder.harness.cli.CampaignSources.ScenarioProblems;
import io.sunder.harness.cli.CampaignSources.Seeds;
import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.yaml.SecretSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder campaign}: many scenarios with many seeds. */
@Command(
        name = "campaign",
        mixinStandardHelpOptions = true,
        description = {
            "Runs every scenario with every seed, once each, and says how often each one failed.",
            "Results are saved in --folder. Repeat the command to continue an interrupted campaign.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder campaign quickstart unclean-election --seeds 1..3",
            "  sunder campaign my-scenarios/ --seeds 1..50 --jobs 2 --budget 2h --folder nightly",
            "  sunder campaign my-scenarios/ --seeds 1..50 --folder tonight --compare nightly",
            "",
            "A run counts as expected if its verdict is what the scenario expects.",
            "Exit code: 1 if a verdict was not expected, else 255 after harness errors, else 2 if a verdict is unknown",
            "or cases are left, else 0."
        })
final class CampaignCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            arity = "1..*",
            paramLabel = "SCENARIO",
            description = "Scenario files, folders of them, or names from the library.")
    private List<String> sources = new ArrayList<>();

    @Mixin
    private ScenarioOverrides overrides = new ScenarioOverrides();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            defaultValue = "1..3",
            description = "The seeds, such as 1..50 or 1..3,17 (default: ${DEFAULT-VALUE}).")
    private Seeds seeds = new Seeds("1", List.of(1L));

    @Option(
            names = "--seed",
            hidden = true,
            description = "An option of 'sunder run' that is easily taken for --seeds.")
    private Optional<String> seed = Optional.empty();

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of parallel runs (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(names = "--budget", paramLabel = "TIME", description = "Start no new run after this time, such as 2h.")
    private Optional<Duration> budget = Optional.empty();

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            defaultValue = "store/campaign",
            description = "Results, summaries, and the runs that did not end as expected (default: ${DEFAULT-VALUE}).")
    private Path folder = Path.of("store/campaign");

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description = "Run the K-th of N shares of the cases, such as 3/10; 'sunder merge' joins the folders.")
    private WorkShard shard = WorkShard.WHOLE;

    @Option(names = "--fresh", description = "Start again: delete the results and runs in the folder.")
    private boolean fresh;

    @Option(names = "--keep-all", description = "Keep the folders of runs that ended as expected, too.")
    private boolean keepAll;

    @Option(
            names = "--whole-runs",
            paramLabel = "N",
            defaultValue = "5",
            description =
                    "Keep logs and data of the nodes for the first N runs of a scenario that ended unexpectedly in the"
                            + " same way; of further ones the history (default: ${DEFAULT-VALUE}).")
    private int wholeRuns;

    @Option(names = "--compare", paramLabel = "DIR", description = "The folder of an earlier campaign to compare with.")
    private Optional<Path> compare = Optional.empty();

    @Option(
            names = "--ready-timeout",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "How long a cluster may take to start (default: ${DEFAULT-VALUE}).")
    private Duration readyTimeout = Duration.ofSeconds(60);

    @Option(
            names = "--runtime",
            paramLabel = "WHERE",
            defaultValue = "process",
            description = "process, docker or auto, as in 'sunder run' (default: ${DEFAULT-VALUE}).")
    private RunSettings.RuntimeKind runtime = RunSettings.RuntimeKind.PROCESS;

    @Override
    public Integer call() throws InterruptedException {
        if (jobs < 1) {
            throw new ParameterException(command.commandLine(), "--jobs must be at least 1, not " + jobs);
        }
        if (wholeRuns < 0) {
            throw new ParameterException(
                    command.commandLine(), "--whole-runs must not be negative, and is " + wholeRuns);
        }
        if (seed.isPresent()) {
            throw new ParameterException(
                    command.commandLine(), "--seed is for one run; a campaign's seeds are named by --seeds 1..50");
        }
        List<CampaignCase> cases = CampaignSources.cases(sources, seeds.values());
        // What is wrong with a scenario or an option is said before anything runs.
        CampaignPlan plan = new CampaignPlan(cases, seeds.text(), asRun(cases), options());
        List<CaseResult> earlier = compare.map(other -> compared(command, other)).orElse(List.of()).stream()
                .filter(result -> plan.settings().containsKey(result.key().scenario()))
                .toList();
        FolderLock lock = FolderLock.take(folder).orElseThrow(this::company);
        try {
            return conduct(plan, earlier);
        } finally {
            lock.close();
        }
    }

    /** What each scenario is run with. */
    private Map<String, String> asRun(List<CampaignCase> cases) {
        Map<String, String> asRun = new LinkedHashMap<>();
        ScenarioProblems problems = new ScenarioProblems();
        long anySeed = seeds.values().get(0);
        cases.stream()
                .filter(one -> one.seed() == anySeed)
                .forEach(one -> problems.collect(() -> {
                    RunSettings settings = settings(one);
                    asRun.put(
                            one.scenario(),
                            CampaignSettings.words(settings.scenario(), settings.containers(), one.text()));
                }));
        problems.throwAny();
        return asRun;
    }

    private List<String> options() {
        CommandSpec run = command.parent().subcommands().get("run").getCommandSpec();
        return sharedOptions(command, run);
    }

    private int conduct(CampaignPlan whole, List<CaseResult> earlier) throws InterruptedException {
        CampaignPlan plan = whole.withCases(shard.of(whole.cases()));
        ShardFile share = ShardFile.begun(shard, whole, Optional.empty());
        if (Merge.isMerged(folder)) {
            throw new ParameterException(
                    command.commandLine(), folder + " was made by 'sunder merge'; name another with --folder");
        }
        ResultFile results = new ResultFile(folder);
        CampaignSettings settings = new CampaignSettings(folder);
        RunFolders runs = new RunFolders(folder.resolve("runs"));
        runs.requireOwn(results.exists() || settings.exist());
        Nights before = fresh ? Nights.read(folder).closed() : Nights.read(folder);
        Nights nights = compare.map(Nights::read).map(before::after).orElse(before);
        if (fresh) {
            results.clear();
            nights.write(folder);
        }
        if (!results.exists()) {
            settings.clear();
        }
        settings.conflict(plan.settings()).or(() -> share.conflict(folder)).ifPresent(this::refuse);
        settings.add(plan.settings());
        share.write(folder);
        // What a campaign that was killed had under way will be run again; after --fresh all is.
        runs.removeAllBut(results.last());
        Console console = StandardOutput.console();
        try (OrderlyEnd end = new OrderlyEnd()) {
            CampaignRunner runner =
                    new CampaignRunner(this::settings, end.runs(), new KeepPolicy(keepAll, wholeRuns, results.last()));
            new CampaignJobs(runner, end, results, console, jobs, budget).run(plan.cases());
            List<CaseResult> all = results.of(plan.cases());
            Optional<Comparison> comparison = compare.map(other -> Comparison.of(
                    other.toString(), earlier, all, new CampaignSettings(other).differences(plan.settings())));
            CampaignReport report = CampaignReport.of(plan, results, runs, comparison, Instant.now());
            runs.unlink();
            CampaignJobs.summarise(folder, report, nights.with(results.last(), report.at()), console, System.getenv());
            return end.exitWith(CampaignJobs.exitCode(all, plan.cases().size()));
        }
    }

    private void refuse(String conflict) {
        throw new ParameterException(
                command.commandLine(),
                folder + " has results of other settings. " + conflict
                        + ". Name another folder with --folder, or begin anew with --fresh");
    }

    private ParameterException company() {
        return new ParameterException(
                command.commandLine(),
                "another campaign is at work in " + folder + "; wait for it, or name another folder with --folder");
    }

    static List<CaseResult> compared(CommandSpec command, Path of) {
        ResultFile file = new ResultFile(of);
        if (!file.exists()) {
            throw new ParameterException(command.commandLine(), "--compare: " + of + " has no results of a campaign");
        }
        return file.last();
    }

    private RunSettings settings(CampaignCase one) {
        Scenario asWritten = ScenarioFile.parse(one.source(), one.text(), overrides::over);
        Scenario wanted = overrides.over(asWritten).withSeed(one.seed());
        String text = "# as run by: sunder campaign\n" + one.text();
        RunSettings settings = new RunSettings(
                wanted,
                text,
                folder.resolve("runs"),
                new LinkEngine.Fitting(),
                readyTimeout,
                new RunSettings.Containers(
                        runtime, ImageSettings.of(Map.of(), wanted.cluster().images(), System.getenv())));
        try {
            settings.cluster();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), one.source() + ": " + e.getMessage(), e);
        }
        return settings;
    }

    /**
     * The options that were given to a command and that the other has, too, with their values as they were typed; no secrets. A case is run
     * alike by {@code sunder run} with what it shares with the campaign.
     */
    static List<String> sharedOptions(CommandSpec given, CommandSpec other) {
        return given.commandLine().getParseResult().matchedOptions().stream()
                // One that is repeated is matched as often, each time with all of its values.
                .distinct()
                .filter(option -> !option.inherited() && other.findOption(option.longestName()) != null)
                .flatMap(CampaignCommand::words)
                .toList();
    }

    private static Stream<String> words(OptionSpec option) {
        return option.originalStringValues().stream()
                .flatMap(value -> Stream.of(option.names()[0], SecretSettings.masked(value)));
    }
}
