package io.sunder.harness.cli;

import io.sunder.harness.campaign.StoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder serve}: a whole store in the browser. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = {
            "Shows all runs and campaigns of a store in your browser, until Ctrl-C.",
            "It listens on localhost only, and changes nothing.",
            ""
        })
final class ServeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            arity = "0..1",
            paramLabel = "STORE",
            defaultValue = "store",
            description = "A folder with runs or campaigns in it (default: ${DEFAULT-VALUE}).")
    private Path store = Path.of("store");

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "8392",
            description = "The port; 0 takes a free one (default: ${DEFAULT-VALUE}).")
    private int port;

    @Override
    public Integer call() throws InterruptedException {
        if (!Files.isDirectory(store)) {
            throw new ParameterException(
                    command.commandLine(), "there is no folder " + store + "; 'sunder run' makes a store");
        }
        try (StoreServer server = new StoreServer(store, port)) {
            System.out.println("serving " + store + " at " + server.address() + " (Ctrl-C ends it)");
            new CountDownLatch(1).await();
            return ExitCode.VALID;
        } catch (IOException | IllegalArgumentException e) {
            throw new ParameterException(
                    command.commandLine(),
                    "port " + port + " can't be used (" + e.getMessage() + "); --port 0 takes a free one",
                    e);
        }
    }
}
