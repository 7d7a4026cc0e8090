package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.search.summary.StoreServer;
import io.sunder.harness.search.trial.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sunder report serve}: serves the reports of a store over HTTP. */
@Command(
        name = "serve",
        description = {
            "Serves the reports of all runs and campaigns in a store, until Ctrl-C.",
            "The server is read-only and listens on localhost only. Its address contains a secret token.",
            ""
        })
final class ServeCommand implements Callable<Integer> {
    @Mixin
    private StoreOption store = new StoreOption();

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The port; 0 selects a free one (default: ${DEFAULT-VALUE}).")
    private int port = 8392;

    @Override
    public Integer call() throws InterruptedException {
        if (!Files.isDirectory(store.directory)) {
            throw new UsageException("there is no directory " + store.directory + "; 'sunder run' creates a store");
        }
        try (StoreServer server = new StoreServer(store.directory, port)) {
            System.out.println("serving " + store.directory + " at " + server.address() + " (Ctrl-C to stop)");
            new CountDownLatch(1).await();
            return ExitCode.VALID;
        } catch (IOException | IllegalArgumentException e) {
            throw new UsageException(
                    "port " + port + " cannot be used (" + e.getMessage() + "); --port 0 selects a free one");
        }
    }
}
