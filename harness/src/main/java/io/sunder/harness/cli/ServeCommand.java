package io.sunder.harness.cli;

import io.sunder.harness.summary.StoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder report serve}: serves the reports of a store over HTTP. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = {
            "Serves the reports of all runs and campaigns in a store, until Ctrl-C.",
            "The server is read-only and listens on localhost only.",
            ""
        })
final class ServeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Mixin
    private StoreOption storeOption = new StoreOption();
    /** Earlier versions took the store as an argument. */
    @Parameters(arity = "0..1", hidden = true)
    private Optional<Path> storeArgument = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "8392",
            description = "The port; 0 selects a free one (default: ${DEFAULT-VALUE}).")
    private int port;

    @Override
    public Integer call() throws InterruptedException {
        Path store = storeArgument.orElse(storeOption.directory);
        if (!Files.isDirectory(store)) {
            throw new ParameterException(
                    command.commandLine(), "there is no directory " + store + "; 'sunder run' creates a store");
        }
        try (StoreServer server = new StoreServer(store, port)) {
            System.out.println("serving " + store + " at " + server.address() + " (Ctrl-C to stop)");
            new CountDownLatch(1).await();
            return ExitCode.VALID;
        } catch (IOException | IllegalArgumentException e) {
            throw new ParameterException(
                    command.commandLine(),
                    "port " + port + " cannot be used (" + e.getMessage() + "); --port 0 selects a free one",
                    e);
        }
    }
}
