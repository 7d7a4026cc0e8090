package io.sunder.harness.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code sunder open}: a page in the user's browser. */
@Command(
        name = "open",
        mixinStandardHelpOptions = true,
        description = {
            "Opens the page of a run, a campaign or a history in your browser.",
            "It uses $BROWSER, or else the desktop's own. A page that is missing is made first.",
            ""
        },
        footer = {"", "Examples:", "  sunder open latest", "  sunder open ~/Downloads/nightly"})
final class OpenCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..1",
            paramLabel = "RUN",
            defaultValue = "latest",
            description = "A run, a campaign's folder or a history file (default: ${DEFAULT-VALUE}).")
    private String name = "latest";

    @Override
    public Integer call() throws InterruptedException, IOException {
        String address = page().toRealPath().toUri().toString();
        System.out.println(address);
        if (!browse(address)) {
            System.err.println("sunder: no browser could be started; open that address yourself, or set BROWSER");
        }
        return ExitCode.VALID;
    }

    private Path page() {
        return Stream.of(Path.of(name, "summary.html"), Path.of("store", name, "summary.html"))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseGet(() -> {
                    Path history = new Converters.HistoryFile().convert(name);
                    Path page = ReportCommand.pageOf(history);
                    // A bare history may have changed since.
                    return Files.exists(page) && ReportCommand.runOf(history).isPresent()
                            ? page
                            : ReportCommand.write(history, page);
                });
    }

    /** A browser that is still running after a moment has started. */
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
