package io.sunder.harness.cli.history;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.ReusableCluster;
import io.sunder.harness.runtime.process.OrphanGuard;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.workloads.adapter.AdapterCheck;
import io.sunder.workloads.adapter.AdapterCheck.StepResult;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the steps of an {@link AdapterCheck} against a healthy cluster, which it starts unless one is given. */
public final class ClientCheck {
    private static final String ONE_BROKER =
            "{name: client-check, brokers: 1, topics: [{name: unused, replication-factor: 1}]}";

    private final Path logs;
    private final OngoingRuns runs;
    private final Console console;
    private Optional<ReusableCluster> started = Optional.empty();

    /** Creates a check that writes the logs of the adapter and the broker to the directory {@code logs}. */
    public ClientCheck(Path logs, OngoingRuns runs, Console console) {
        this.logs = logs;
        this.runs = runs;
        this.console = console;
    }

    /**
     * Runs the steps until one fails, and prints the result of each.
     *
     * @param client the command that starts the adapter
     * @param bootstrap the address of an existing cluster, or empty to start one Kafka broker
     * @return a criterion for each implemented step that was reached; it is untested if the check was stopped during it
     * @throws RunException if the adapter cannot be started
     */
    public List<Criterion> run(String client, Optional<String> bootstrap) throws InterruptedException {
        List<String> program = ClientChoice.command(client);
        String name = "sunder-check-" + Long.toHexString(Instant.now().toEpochMilli());
        try (OrphanGuard guard = OrphanGuard.start();
                AdapterCheck check = new AdapterCheck(
                        guard.guarded(program), logs, () -> bootstrap.orElseGet(this::broker), name, Clock.system())) {
            return runSteps(check.steps(), check::attempt);
        } catch (IllegalArgumentException e) {
            throw new RunException(String.valueOf(e.getMessage()), e);
        } finally {
            started.ifPresent(ReusableCluster::close);
        }
    }

    /** Executes one step. */
    interface StepAttempt {
        StepResult of(AdapterCheck.CheckStep step) throws InterruptedException;
    }

    List<Criterion> runSteps(List<AdapterCheck.CheckStep> steps, StepAttempt attempt) throws InterruptedException {
        Set<String> ready = new LinkedHashSet<>();
        List<Criterion> criteria = new ArrayList<>();
        for (AdapterCheck.CheckStep step : steps) {
            console.progressIfSlow("running " + step.claim());
            StepResult result = attempt.of(step);
            if (runs.isStopped()) {
                criteria.add(new Criterion.Untested("stopped before all steps were run"));
                return criteria;
            }
            if (result.status() == StepResult.Status.NOT_IMPLEMENTED) {
                console.print("skipped " + step.claim() + ": not implemented (" + result.detail() + ")");
                continue;
            }
            if (result.status() == StepResult.Status.FAILED) {
                console.print(Console.Colour.RED.of("FAILED  " + step.claim()));
                console.print("        " + result.detail());
                console.print("        see its logs in " + logs + ", and docs/more/client-libraries.md");
                ready.remove(step.workload());
                criteria.add(new Criterion.Check(step.claim(), 1, 1));
                break;
            }
            console.print("ok      " + step.claim());
            ready.add(step.workload());
            criteria.add(new Criterion.Check(step.claim(), 1, 0));
        }
        console.print("ready for " + (ready.isEmpty() ? "no workload" : "the workloads: " + String.join(", ", ready)));
        return criteria;
    }

    private String broker() {
        if (started.isEmpty()) {
            console.progress("starting a Kafka broker");
            started = Optional.of(new ReusableCluster(
                    ScheduleFile.replaySettings(Map.of(), ScenarioFile.parse("client check", ONE_BROKER), logs),
                    runs,
                    RunDirectory.create(logs, "cluster", Instant.now())));
        }
        return started.get().bootstrapServers();
    }
}
