package io.sunder.harness.cli;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.cli.up.ControlCommands;
import io.sunder.harness.cli.up.ControlSocket;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sunder fault}: sends a command to a {@code sunder up} that runs in another process. */
@Command(
        name = "fault",
        description = {"Injects or heals a fault in a cluster started with 'sunder up'.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder fault kill 'leader(orders-0)'",
            "  sunder fault pause 2 for 5s",
            "  sunder fault delay '{links: client, latency: 200ms}'",
            "  sunder fault heal",
            "  sunder fault restart 2",
            "  sunder fault status",
            "  sunder fault quit",
            "",
            "--store may also be the run directory of the cluster. If SUNDER_RUN is set, it is the default."
        })
final class FaultCommand implements Callable<Integer> {
    @Parameters(
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "A fault (see 'sunder list faults'), heal [ID], restart NODE, status [TOPIC] or quit.")
    private List<String> arguments = new ArrayList<>();

    @Mixin
    private StoreOption store = new StoreOption(Path.of(System.getenv().getOrDefault("SUNDER_RUN", "store")));

    @Override
    public Integer call() {
        try {
            ControlCommands.Reply reply = ControlSocket.send(run(), String.join(" ", arguments));
            if (reply.status() == ControlCommands.Status.DONE) {
                System.out.println(reply.text());
                return ExitCode.VALID;
            }
            System.err.println("sunder: " + reply.text());
            return reply.status() == ControlCommands.Status.FAILED ? ExitCode.HARNESS : ExitCode.USAGE;
        } catch (IOException e) {
            throw new RunException("the run in " + store.directory + " does not accept commands: " + e.getMessage(), e);
        }
    }

    private Path run() throws IOException {
        List<Path> runs = ControlSocket.runsIn(store.directory);
        if (runs.size() != 1) {
            throw new UsageException(
                    runs.isEmpty()
                            ? "no cluster is up in " + store.directory
                                    + "; start one with 'sunder up', or give its directory with --store"
                            : "several clusters are up; choose one with --store: " + runs);
        }
        return runs.get(0);
    }
}
