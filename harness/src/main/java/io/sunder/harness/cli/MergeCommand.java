package io.sunder.harness.cli;

import io.sunder.harness.campaign.CampaignReport;
import io.sunder.harness.campaign.CampaignSettings;
import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.Comparison;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.Nights;
import io.sunder.harness.campaign.ResultFile;
import io.sunder.harness.campaign.RunFolders;
import io.sunder.harness.campaign.RunFolders.FolderLock;
import io.sunder.harness.hunt.HuntShards;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.RunException;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder merge}: one result from the folders of many machines. */
@Command(
        name = "merge",
        mixinStandardHelpOptions = true,
        description = {
            "Joins the shards of a campaign or a hunt: results, runs, summaries and what was learned.",
            "The shards' folders stay as they are.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder merge shards/* --folder tonight --compare yesterday",
            "  sunder merge hunts/* --corpus corpus",
            "",
            "Exit code: that of the whole campaign or hunt. It is never 0 if a shard's results are missing."
        })
final class MergeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(arity = "1..*", paramLabel = "DIR", description = "The --folder of each shard, or a copy of it.")
    private List<Path> shards = new ArrayList<>();

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            defaultValue = "store/merged",
            description = "Where to; replaces an earlier merge there (default: ${DEFAULT-VALUE}).")
    private Path folder = Path.of("");

    @Option(
            names = "--corpus",
            paramLabel = "DIR",
            description = "The corpus that gets what a hunt's shards learned (default: corpus in the folder).")
    private Optional<Path> corpus = Optional.empty();

    @Option(names = "--compare", paramLabel = "DIR", description = "The folder of an earlier campaign to compare with.")
    private Optional<Path> compare = Optional.empty();

    @Override
    public Integer call() {
        try {
            Merge merge = new Merge(shards);
            if (corpus.isPresent() && merge.hunted().isEmpty()) {
                throw new IllegalArgumentException("--corpus is for hunts, and this is a campaign");
            }
            FolderLock lock = FolderLock.take(folder)
                    .orElseThrow(() -> new IllegalArgumentException("another command is at work in " + folder));
            try (lock) {
                return join(merge, StandardOutput.console());
            }
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        } catch (IOException e) {
            throw new RunException("the shards can't be merged into " + folder + ": " + IoReason.of(e), e);
        }
    }

    private int join(Merge merge, Console console) throws IOException {
        // First, since it may be the earlier merge that is replaced.
        Map<String, String> settings = merge.plan().settings();
        List<CaseResult> earlier = compare.stream()
                .flatMap(other -> CampaignCommand.compared(command, other).stream())
                .filter(result -> settings.containsKey(result.key().scenario()))
                .toList();
        List<String> differences = compare.map(other -> new CampaignSettings(other).differences(settings))
                .orElse(List.of());
        Nights nights = compare.map(other -> Nights.read(other).closed()).orElse(new Nights(List.of(), List.of()));

        merge.into(folder);
        CampaignReport all = merge.hunted().isPresent()
                ? HuntShards.merge(merge, shards, folder, corpus.orElse(folder.resolve(HuntShards.CORPUS)), console)
                : CampaignReport.of(
                        merge.plan(),
                        new ResultFile(folder),
                        new RunFolders(folder.resolve("runs")),
                        Optional.empty(),
                        Instant.now());
        CampaignReport report = new CampaignReport(
                all.at(),
                all.plan(),
                all.results(),
                all.files(),
                Stream.concat(Stream.of(merge.words()), all.remarks().stream()).toList(),
                compare.map(other -> Comparison.of(other.toString(), earlier, all.results(), differences)));
        CampaignJobs.summarise(folder, report, nights.with(report.results(), report.at()), console, System.getenv());
        return CampaignJobs.exitCode(report.results(), report.plan().cases().size());
    }
}
