package io.sunder.harness.cli;

import io.sunder.harness.campaign.HuntProvider;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.io.console.Console;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder merge}: joins the results of several machines. */
@Command(
        name = "merge",
        description = {
            "Joins the shards of a campaign or a hunt.",
            "Merges their results, runs, summaries and code coverage. The shards' directories are not changed.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder merge shards/* --folder tonight --compare yesterday",
            "  sunder merge hunts/* --baseline kafka",
            "",
            "Exit code: that of the entire campaign or hunt. It is never 0 if a shard's results are missing."
        })
final class MergeCommand implements Callable<Integer> {
    @Parameters(arity = "1..*", paramLabel = "DIR", description = "The --folder of each shard, or a copy of it.")
    private List<Path> shards = new ArrayList<>();

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "The output directory; an earlier merge there is replaced (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("store/merged");

    @Mixin
    private SharedOptions.BaselineOption baseline = new SharedOptions.BaselineOption();

    @Mixin
    private SharedOptions.Compare compare = new SharedOptions.Compare();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Override
    public Integer call() {
        Merge merge = new Merge(shards);
        try (Console console = verbosity.open()) {
            console.progressIfSlow("merging " + shards.size() + " directories");
            CampaignReport report = merge.into(
                    directory,
                    compare.directory,
                    baseline.read(),
                    hunt -> Extensions.required(HuntProvider.class, Term.COMMAND, "hunt")
                            .merge(hunt, shards, directory, console));
            CampaignOutput.print(directory, report, console);
            return ExitCode.of(report.decision());
        }
    }
}
