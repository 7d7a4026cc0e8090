package io.sunder.harness.cli.history;

import io.sunder.harness.campaign.summary.CampaignHtml;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.report.ReportFile;
import io.sunder.histories.history.Requirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sunder report open}: opens an HTML report in the user's browser. */
@Command(
        name = "open",
        description = {
            "Opens the HTML report of a run, a campaign or a history in your browser.",
            "Uses $BROWSER, or the desktop's default browser. A missing report is generated first.",
            ""
        },
        footer = {"", "Examples:", "  sunder report open latest", "  sunder report open ~/Downloads/nightly"})
final class OpenCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..*",
            paramLabel = "RUN",
            description = "A run, a campaign directory, or anything else that 'sunder check' reads (default: latest).")
    private List<String> names = new ArrayList<>();

    @Mixin
    private HistoryInputs inputs = new HistoryInputs();

    @Override
    public Integer call() throws InterruptedException, IOException {
        String address = report().toRealPath().toUri().toString();
        System.out.println(address);
        if (!browse(address)) {
            System.err.println("sunder: could not start a browser; open that address yourself, or set BROWSER");
        }
        return ExitCode.VALID;
    }

    private Path report() {
        Path campaign = Path.of(names.isEmpty() ? "latest" : names.get(0), CampaignHtml.FILE);
        return Stream.of(campaign, inputs.store.directory.resolve(campaign))
                .filter(summary -> names.size() <= 1 && Files.isRegularFile(summary))
                .findFirst()
                .orElseGet(() -> report(inputs.resolveOne(names)));
    }

    private Path report(HistoryInput input) {
        return input.temporary() || !inputs.requirements.requirements().equals(Requirements.DEFAULT)
                ? input.report(List.of(), Optional.empty())
                : ReportFile.upToDate(input.inFile().file().orElseThrow());
    }

    /** Starts a browser and returns whether that succeeded. One that still runs after two seconds counts as started. */
    private static boolean browse(String address) throws InterruptedException {
        String desktop = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
        try {
            Process browser = new ProcessBuilder(System.getenv().getOrDefault("BROWSER", desktop), address)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return !browser.waitFor(2, TimeUnit.SECONDS) || browser.exitValue() == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
