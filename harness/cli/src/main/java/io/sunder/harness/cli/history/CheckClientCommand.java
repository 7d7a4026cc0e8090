package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.io.console.Console;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder check client}: tests that a client adapter implements the adapter protocol. */
@Command(
        name = "client",
        description = {"Tests a client adapter step by step against a healthy broker.", ""},
        footer = {
            "",
            "Example:",
            "  sunder check client \"python3 adapter.py\"",
            "",
            "Exit codes: 1 if a step failed; else 2 if none passed or the check was stopped; else 0.",
            "Groups and transactions are optional."
        })
final class CheckClientCommand implements Callable<Integer> {
    @Parameters(paramLabel = "CLIENT", description = "The command that starts the adapter, as one argument.")
    private String client = "";

    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description =
                    "Use this cluster, such as one started with 'sunder up', instead of starting Kafka. Two topics are created there and deleted afterwards.")
    private Optional<String> bootstrap = Optional.empty();

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws InterruptedException {
        try (Console console = StandardOutput.console().ticking();
                GracefulShutdown shutdown = new GracefulShutdown()) {
            ClientCheck check = new ClientCheck(store.directory.resolve("client-check"), shutdown.runs(), console);
            return shutdown.exitWith(ExitCode.of(Decision.of(check.run(client, bootstrap))));
        }
    }
}
