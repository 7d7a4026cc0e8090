package io.sunder.harness.cli;

import io.sunder.harness.report.Console;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.ReusableCluster;
import io.sunder.harness.run.RunClients;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.run.ScheduleFile;
import io.sunder.harness.scenario.ScenarioFile;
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
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder check client}: tests that a client adapter implements the adapter protocol. */
@Command(
        name = "client",
        description = {"Tests a client adapter step by step against a healthy broker.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder check client \"python3 adapter.py\"",
            "  sunder check client java:3.9.1",
            "",
            "Exit codes: 0 all steps passed, 1 a step failed."
        })
final class CheckClientCommand implements Callable<Integer> {
    private static final String ONE_BROKER =
            "{name: client-check, brokers: 1, topics: [{name: unused, replication-factor: 1}]}";

    @Parameters(
            paramLabel = "CLIENT",
            description = "The command that starts the adapter, as one argument; or java:VERSION.")
    private String client = "";

    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description =
                    "Use this cluster, such as one started with 'sunder up', instead of starting Kafka. Two topics are created there and deleted afterwards.")
    private Optional<String> bootstrap = Optional.empty();

    @Mixin
    private StoreOption store = new StoreOption();

    private Optional<ReusableCluster> started = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        Console console = StandardOutput.console();
        List<String> program = RunClients.command(client, console);
        String name = "sunder-check-" + Long.toHexString(Instant.now().toEpochMilli());
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            try (AdapterCheck check = new AdapterCheck(
                    program,
                    logs(),
                    () -> bootstrap.orElseGet(() -> broker(shutdown.runs(), console)),
                    name,
                    Clock.system())) {
                return shutdown.exitWith(attempt(check, shutdown.runs(), console));
            } catch (IllegalArgumentException e) {
                throw new RunException(String.valueOf(e.getMessage()), e);
            } finally {
                started.ifPresent(ReusableCluster::close);
            }
        }
    }

    private Path logs() {
        return store.directory.resolve("client-check");
    }

    private int attempt(AdapterCheck check, OngoingRuns runs, Console console) throws InterruptedException {
        Set<String> ready = new LinkedHashSet<>();
        int code = ExitCode.VALID;
        for (AdapterCheck.CheckStep step : check.steps()) {
            console.screen(List.of(Console.Colour.PLAIN.of("running " + step.claim())));
            Optional<String> failure = check.attempt(step);
            if (runs.isStopped()) {
                return ExitCode.UNKNOWN;
            }
            if (failure.isPresent()) {
                console.print(Console.Colour.RED.of("FAILED  " + step.claim()));
                console.print("        " + failure.get());
                console.print("        see its logs in " + logs() + ", and docs/reference/client-protocol.md");
                ready.remove(step.workload());
                code = ExitCode.INVALID;
                break;
            }
            console.print("ok      " + step.claim());
            ready.add(step.workload());
        }
        console.print("ready for " + (ready.isEmpty() ? "no workload" : "the workloads: " + String.join(", ", ready)));
        return code;
    }

    private String broker(OngoingRuns runs, Console console) {
        if (started.isEmpty()) {
            console.progress("starting a Kafka broker");
            started = Optional.of(new ReusableCluster(
                    ScheduleFile.replaySettings(
                            Map.of(), ScenarioFile.parse("client check", ONE_BROKER), ONE_BROKER, logs()),
                    runs,
                    RunDirectory.create(logs(), "cluster", Instant.now())));
        }
        return started.get().bootstrapServers();
    }
}
