package io.sunder.harness.cli.history;

import io.sunder.harness.campaign.summary.CampaignHtml;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.runner.ReportFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
            arity = "0..1",
            paramLabel = "RUN",
            description = "A run, a campaign directory or a history file (default: ${DEFAULT-VALUE}).")
    private String name = "latest";

    @Mixin
    private StoreOption store = new StoreOption();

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
        return Stream.of(Path.of(name, CampaignHtml.FILE), store.directory.resolve(Path.of(name, CampaignHtml.FILE)))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseGet(() -> ReportFile.upToDate(store.history(name)));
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
