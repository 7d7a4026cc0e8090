package io.sunder.harness.cli;

import io.sunder.harness.report.Console;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.RunClients;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.run.ScheduleFile;
import io.sunder.harness.run.StandingCluster;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.client.AdapterCheck;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder client}: for those who write an adapter for a client library. */
@Command(
        name = "client",
        mixinStandardHelpOptions = true,
        description = "Helps to write an adapter for a client library.",
        subcommands = ClientCommand.Check.class)
final class ClientCommand {
    private ClientCommand() {}

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description = {"Tries a client program step by step on a healthy broker, and says what it does wrong.", ""},
            footer = {
                "",
                "Examples:",
                "  sunder client check \"python3 adapter.py\"",
                "  sunder client check java:3.9.1",
                "",
                "Exit codes: 0 all steps passed, 1 one failed."
            })
    static final class Check implements Callable<Integer> {
        private static final String ONE_BROKER =
                "{name: client-check, brokers: 1, topics: [{name: unused, replication-factor: 1}]}";

        @Parameters(paramLabel = "COMMAND", description = "What starts the program, as one argument; or java:VERSION.")
        private String client = "";

        @Option(
                names = "--bootstrap-server",
                paramLabel = "HOST:PORT",
                description =
                        "Use this cluster, such as that of 'sunder up', instead of starting Kafka. Two topics are made there, and deleted.")
        private Optional<String> bootstrap = Optional.empty();

        @Option(
                names = "--store",
                paramLabel = "DIR",
                defaultValue = "store",
                description = "The program's logs go to client-check in this folder (default: '${DEFAULT-VALUE}').")
        private Path store = Path.of("store");

        private Optional<StandingCluster> started = Optional.empty();

        @Override
        public Integer call() throws InterruptedException {
            Console console = StandardOutput.console();
            List<String> program = RunClients.command(client, console);
            String name = "sunder-check-" + Long.toHexString(Instant.now().toEpochMilli());
            try (OrderlyEnd end = new OrderlyEnd()) {
                try (AdapterCheck check = new AdapterCheck(
                        program,
                        logs(),
                        () -> bootstrap.orElseGet(() -> broker(end.runs(), console)),
                        name,
                        Clock.system())) {
                    return end.exitWith(attempt(check, end.runs(), console));
                } catch (IllegalArgumentException e) {
                    throw new RunException(String.valueOf(e.getMessage()), e);
                } finally {
                    started.ifPresent(StandingCluster::close);
                }
            }
        }

        private Path logs() {
            return store.resolve("client-check");
        }

        private int attempt(AdapterCheck check, OngoingRuns runs, Console console) throws InterruptedException {
            Set<String> ready = new LinkedHashSet<>();
            int code = ExitCode.VALID;
            for (AdapterCheck.CheckStep step : check.steps()) {
                console.screen(List.of(Console.Colour.PLAIN.of("trying  " + step.claim())));
                Optional<String> wrong = check.attempt(step);
                if (runs.isStopped()) {
                    return ExitCode.UNKNOWN;
                }
                if (wrong.isPresent()) {
                    console.say(Console.Colour.RED.of("FAILED  " + step.claim()));
                    console.say("        " + wrong.get());
                    console.say("        see its logs in " + logs() + ", and docs/reference/client-protocol.md");
                    ready.remove(step.workload());
                    code = ExitCode.of(Outcome.INVALID);
                    break;
                }
                console.say("ok      " + step.claim());
                ready.add(step.workload());
            }
            console.say(
                    "ready for " + (ready.isEmpty() ? "no workload" : "the workloads: " + String.join(", ", ready)));
            return code;
        }

        private String broker(OngoingRuns runs, Console console) {
            if (started.isEmpty()) {
                console.working("starting a Kafka broker");
                started = Optional.of(new StandingCluster(
                        ScheduleFile.like(Map.of(), ScenarioFile.parse("client check", ONE_BROKER), ONE_BROKER, logs()),
                        runs,
                        RunDirectory.create(logs(), "cluster", Instant.now())));
            }
            return started.get().bootstrapServers();
        }
    }
}
