package io.sunder.harness.cli;

import io.sunder.harness.campaign.ScenarioDirectory;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.campaign.suite.SuiteWork;
import io.sunder.harness.cli.option.RunOptions;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.scenario.Matrix;
import io.sunder.harness.scenario.MatrixAxis;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder run}: chooses between a {@link SingleRun}, a {@link CampaignRun} and a {@link DryRun}. */
@Command(
        name = "run",
        description = {
            "Runs scenarios on a cluster and checks their histories.",
            "Starts the cluster, injects faults while clients write and read, and prints the verdict.",
            "Several scenarios, a directory, a matrix, a suite or --seeds make a campaign, which shrinks new findings and ends with a table.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder run                            the quickstart",
            "  sunder run acks-1-leader-lost         one of 'sunder list scenarios'",
            "  sunder run --target kafka:4.3.1 --seed 7",
            "  sunder run quickstart --print > my.yaml",
            "  sunder run my.yaml --property replica.lag.time.max.ms=5000",
            "  sunder run my.yaml --runtime simulation --watch",
            "  sunder run defect-kip-101 --defect KIP-101",
            "  sunder run my.yaml --vary target=kafka:3.9.1,kafka:4.4.0 --vary workload.producer.acks=1,all",
            "  sunder run --suite standard --from server.properties producer.properties",
            "  sunder run scenarios/ --from server.properties producer.properties",
            "  sunder run scenarios/ --dry-run",
            "  sunder run scenarios/ --seeds 1..50 --budget 2h --folder tonight",
            "",
            "A run passes if it has the verdict that its scenario expects, apart from known findings.",
            "Exit code: 1 if a run failed, else 255 after harness errors, else 2 if a verdict is unknown,",
            "runs are missing, or a finding is pending, else 0.",
            "",
            "Ctrl-C heals all faults, checks the history and stops all nodes; the verdict is then unknown or invalid."
        })
final class RunCommand implements Callable<Integer> {
    private static final String DEFAULT_SCENARIO = "quickstart";

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            arity = "0..*",
            paramLabel = "SCENARIO",
            description = "Scenario files, directories of them, or names from the library (default: " + DEFAULT_SCENARIO
                    + "). A directory includes its subdirectories.")
    private List<String> sources = new ArrayList<>();

    @Option(
            names = Suite.OPTION,
            paramLabel = "NAME",
            split = ",",
            description =
                    "Also run these suites of 'sunder list suites' with the settings of --from, or else with sound ones; separated by commas.")
    private List<String> suiteNames = new ArrayList<>();

    @Mixin
    private RunOptions options = new RunOptions();

    @Option(
            names = MatrixAxis.OPTION,
            paramLabel = "KEY=A,B",
            description =
                    "Run the scenario with each of these values of a key, such as workload.rate, or of a name in its"
                            + " matrix; may be repeated.")
    private List<String> varied = new ArrayList<>();

    @Option(
            names = "--dry-run",
            description = "Run nothing. Report the errors and warnings of each scenario, and list the commands,"
                    + " programs, images and servers that it uses. Exit code: 0 if all are valid, otherwise 254.")
    private boolean dryRun;

    @Mixin
    private SharedOptions.BaselineOption baseline = new SharedOptions.BaselineOption();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Mixin
    private SingleRun.Options single = new SingleRun.Options();

    @Mixin
    private CampaignRun.Options campaign = new CampaignRun.Options();

    /** The cells of each source that has been read. A pipe can be read only once. */
    private final Map<String, List<MatrixCell>> cellsBySource = new HashMap<>();

    @Override
    public Integer call() throws InterruptedException {
        if (Stream.of(dryRun, single.print, single.watch).filter(given -> given).count() > 1) {
            throw new UsageException("give at most one of --dry-run, --print and --watch");
        }
        if (sources.contains("")) {
            throw new UsageException("the name of a scenario is empty");
        }
        verbosity.validate();
        Baseline known = baseline.read();
        return isCampaign() ? runCampaign(known) : runOnce(known);
    }

    private boolean isCampaign() {
        return campaign.seeds.isPresent()
                || !suiteNames.isEmpty()
                || campaign.failedIn.isPresent()
                || sources.size() > 1
                || sources.stream()
                        .anyMatch(source -> ScenarioDirectory.of(source).isPresent())
                || (!single.print && !single.watch && cells(firstSource()).size() > 1);
    }

    private String firstSource() {
        return sources.isEmpty() ? DEFAULT_SCENARIO : sources.getFirst();
    }

    private List<MatrixCell> cells(String source) {
        return cellsBySource.computeIfAbsent(source, this::read);
    }

    private List<MatrixCell> read(String source) {
        return Matrix.cells(source, ScenarioLibrary.resolve(source), axes());
    }

    private List<MatrixAxis> axes() {
        return varied.stream().map(MatrixAxis::parse).toList();
    }

    private int runOnce(Baseline known) throws InterruptedException {
        campaign.refuseIn(command, "give several scenarios, a directory, or --seeds");

        return dryRun
                ? new DryRun(this::cells, options, single.debug).check(List.of(firstSource()))
                : new SingleRun(
                                command,
                                firstSource(),
                                single.watch ? this::read : this::cells,
                                options,
                                single,
                                verbosity)
                        .run(known);
    }

    private int runCampaign(Baseline known) throws InterruptedException {
        single.refuseIn(command, "give one scenario, without --seeds, a suite or a matrix");
        // A script whose list of scenarios is empty must not pass by testing the default one.
        if (sources.isEmpty() && suiteNames.isEmpty()) {
            String option =
                    campaign.seeds.isPresent() ? "--seeds" : varied.isEmpty() ? "--failed-in" : MatrixAxis.OPTION;
            throw new UsageException(option + " needs a scenario, as in 'sunder run quickstart --seeds 1..3'");
        }
        List<SuiteWork> suites = suiteNames.stream().distinct().map(this::suite).toList();
        suites.forEach(suite -> cellsBySource.put(suite.source(), suite.cells()));
        List<String> all = Stream.concat(suites.stream().map(SuiteWork::source), sources.stream())
                .toList();
        CampaignRun run = new CampaignRun(command, all, suites, this::cells, options, campaign, known);
        return dryRun ? new DryRun(this::cells, options, single.debug).check(all, suites, run) : run.run(verbosity);
    }

    private SuiteWork suite(String name) {
        if (options.hasNemesis()) {
            throw new UsageException(
                    "--nemesis cannot be combined with " + Suite.OPTION + ", which has its own faults");
        }
        return SuiteWork.of(Suite.named(name), options.files(), axes(), options.overrides());
    }
}
