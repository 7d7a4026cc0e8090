package io.sunder.harness.cli;

import io.sunder.harness.campaign.CampaignPlan;
import io.sunder.harness.campaign.CampaignReport;
import io.sunder.harness.campaign.CampaignSettings;
import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.DefectCatalogue;
import io.sunder.harness.campaign.Nights;
import io.sunder.harness.campaign.ResultFile;
import io.sunder.harness.campaign.RunFolders.FolderLock;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.WorkShard.ShardFile;
import io.sunder.harness.cli.Converters.NameValue;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.hunt.Hunt;
import io.sunder.harness.hunt.HuntSettings;
import io.sunder.harness.hunt.HuntShards;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.RunException;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.target.OwnBroker;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.SecretSettings;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code sunder hunt}: a search for bugs that have no scenario. */
@Command(
        name = "hunt",
        mixinStandardHelpOptions = true,
        description = {
            "Searches for unknown bugs: many short episodes with random faults, on clusters that stay up.",
            "It prefers faults that led to new situations. Called again, it continues.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder hunt --budget 1h",
            "  sunder hunt --defect RP-3003 --budget 3m --folder store/try",
            "  sunder hunt --target kafka-home:build --corpus corpus --folder tonight",
            "",
            "Exit code: 1 after a violation, else 255 after harness errors, else 2 if a cluster did not recover, else 0."
        })
public final class HuntCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "The broker under test (default: kafka; with --defect, target-broker).")
    private Optional<String> target = Optional.empty();

    @Option(
            names = "--defect",
            paramLabel = "ID",
            description = "Plant this bug in the target broker; may be repeated.")
    private List<String> defects = new ArrayList<>();

    @Option(names = "--property", paramLabel = "KEY=VALUE", description = "A node property; may be repeated.")
    private List<NameValue> properties = new ArrayList<>();

    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            description = "Also draw this fault, such as 'disk-full: $A', where $A is any broker; may be repeated.")
    private List<String> faults = new ArrayList<>();

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "1h",
            description = "Begin no episode after this time (default: ${DEFAULT-VALUE}).")
    private Duration budget = Duration.ofHours(1);

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of clusters; each needs about one processor (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed of the random choices (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(names = "--unguided", description = "Draw every episode afresh, and measure no coverage.")
    private boolean unguided;

    @Option(
            names = "--known",
            paramLabel = "ANOMALY",
            split = ",",
            description = "Expect this anomaly: list the episodes that show it, but don't fail for it.")
    private List<AnomalyKind> known = new ArrayList<>();

    @Option(names = "--first", description = "End at the first violation, and don't shrink it.")
    private boolean first;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            defaultValue = "store/hunting",
            description = "Findings and summaries (default: ${DEFAULT-VALUE}).")
    private Path folder = Path.of("");

    @Option(
            names = "--corpus",
            paramLabel = "DIR",
            description = "Where to keep what was learned, for later hunts (default: corpus in the folder).")
    private Optional<Path> corpus = Optional.empty();

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description =
                    "Be the K-th of N machines, such as 3/10; 'sunder merge' joins their folders. A shard only reads --corpus, and learns in its folder.")
    private Optional<WorkShard> shard = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        HuntSettings settings = settings();
        Map<String, String> words = Map.of(
                "hunt",
                settings.target()
                        + Target.parse(settings.target())
                                .build()
                                .map(mark -> ", build " + mark)
                                .orElse("") + ", " + new TreeMap<>(SecretSettings.masked(settings.properties()))
                        + settings.known().stream()
                                .sorted()
                                .map(kind -> ", known " + kind.json())
                                .collect(Collectors.joining())
                        + faults.stream()
                                // The rest of a fault may have secrets.
                                .map(fault -> ", fault " + fault.replaceFirst("(?s):.*", ""))
                                .sorted()
                                .collect(Collectors.joining()));
        FolderLock lock = FolderLock.take(folder)
                .orElseThrow(
                        () -> wrong("another hunt is at work in " + folder + "; name another folder with --folder"));
        try (OrderlyEnd end = new OrderlyEnd()) {
            ShardFile share = ShardFile.begun(
                    shard.orElse(WorkShard.WHOLE),
                    new CampaignPlan(List.of(), Long.toString(seed), words, List.of()),
                    Optional.of(settings.target()));
            new CampaignSettings(folder)
                    .conflict(words)
                    .or(() -> share.conflict(folder))
                    .ifPresent(conflict -> {
                        throw wrong(folder + " has results of other settings: " + conflict
                                + ". Name another folder with --folder");
                    });
            Console console = StandardOutput.console();
            if (shard.isPresent()) {
                HuntShards.learn(settings.corpus(), corpus.stream().toList());
            }
            Hunt hunt = new Hunt(settings, share.shard(), end.runs(), console);
            share.write(folder);
            new CampaignSettings(folder).add(words);
            console.say(
                    "hunt       on " + settings.target() + " for " + DurationText.format(budget) + ", in " + folder);
            hunt.run(cost -> false);
            if (!end.runs().isStopped()) {
                share.atItsEnd().write(folder);
            }
            List<CaseResult> results = new ResultFile(folder).last();
            int code = end.exitWith(CampaignJobs.exitCode(results, 1));
            CampaignReport report = hunt.report(words);
            CampaignJobs.summarise(
                    folder, report, Nights.read(folder).with(results, report.at()), console, System.getenv());
            return code;
        } catch (IOException e) {
            throw new RunException("the hunt's files can't be used: " + IoReason.of(e), e);
        } finally {
            lock.close();
        }
    }

    private HuntSettings settings() {
        if (jobs < 1) {
            throw wrong("--jobs must be at least 1, not " + jobs);
        }
        if (!defects.isEmpty() && !target.orElse(OwnBroker.NAME).equals(OwnBroker.NAME)) {
            throw wrong("--defect needs --target " + OwnBroker.NAME);
        }
        try {
            Target wanted = Target.parse(target.orElse(defects.isEmpty() ? "kafka" : OwnBroker.NAME));
            if (wanted.running().isPresent()) {
                throw wrong("a hunt replaces its clusters, so it has to start them; describe yours in a target file");
            }
            Map<String, String> all = ClusterSpec.of(wanted)
                    .withProperties(planted(NameValue.map(properties), defects))
                    .properties();
            HuntSettings settings = new HuntSettings(
                    wanted.toString(),
                    all,
                    faults,
                    budget,
                    jobs,
                    seed,
                    !unguided,
                    Set.copyOf(known),
                    first,
                    folder,
                    corpus.filter(named -> shard.isEmpty()).orElse(folder.resolve(HuntShards.CORPUS)));
            settings.requireFaults();
            return settings;
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    /** Node properties with these defects switched on. */
    static Map<String, String> planted(Map<String, String> properties, List<String> defects) {
        return DefectCatalogue.plant(
                        new ClusterSettings(3, 1, properties, Map.of()),
                        defects.stream()
                                .map(id -> DefectCatalogue.ofTargetBroker()
                                        .find(id)
                                        .id())
                                .toList())
                .properties();
    }

    private ParameterException wrong(String words) {
        return new ParameterException(command.commandLine(), words);
    }
}
