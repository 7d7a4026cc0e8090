package io.sunder.harness.cli;

import io.sunder.harness.run.RunException;
import io.sunder.harness.up.OrderSocket;
import io.sunder.harness.up.Orders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder fault}: an order to a {@code sunder up} in another process. */
@Command(
        name = "fault",
        mixinStandardHelpOptions = true,
        description = {"Strikes or heals a fault in the cluster of 'sunder up'.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder fault kill 'leader(orders-0)'",
            "  sunder fault pause 2 for 5s",
            "  sunder fault delay '{links: client, latency: 200ms}'",
            "  sunder fault heal",
            "  sunder fault status",
            "  sunder fault quit"
        })
final class FaultCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            arity = "1..*",
            paramLabel = "ORDER",
            description = "A fault (see 'sunder list faults'), heal [ID], status [TOPIC] or quit.")
    private List<String> order = new ArrayList<>();

    @Option(
            names = {"--store", "--run"},
            paramLabel = "DIR",
            description =
                    "The store in which one cluster is up, or the folder of its run (default: SUNDER_RUN, else 'store').")
    private Path folder = Path.of(System.getenv().getOrDefault("SUNDER_RUN", "store"));

    @Override
    public Integer call() {
        try {
            Orders.Reply reply = OrderSocket.give(run(), String.join(" ", order));
            if (reply.how() == Orders.Obeyed.DONE) {
                System.out.println(reply.text());
                return ExitCode.VALID;
            }
            System.err.println("sunder: " + reply.text());
            return reply.how() == Orders.Obeyed.FAILED ? ExitCode.HARNESS : ExitCode.USAGE;
        } catch (IOException e) {
            throw new RunException("the run in " + folder + " takes no orders: " + e.getMessage(), e);
        }
    }

    private Path run() throws IOException {
        List<Path> runs = OrderSocket.runsIn(folder);
        if (runs.size() != 1) {
            throw new ParameterException(
                    command.commandLine(),
                    runs.isEmpty()
                            ? "no cluster is up in " + folder
                                    + "; start one with 'sunder up', or name its folder with --store"
                            : "several clusters are up; name one with --run: " + runs);
        }
        return runs.get(0);
    }
}
