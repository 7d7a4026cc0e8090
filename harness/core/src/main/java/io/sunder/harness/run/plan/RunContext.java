package io.sunder.harness.run.plan;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.util.Optional;
import org.apache.commons.io.function.IORunnable;
import org.slf4j.LoggerFactory;

/**
 * The settings and services that all phases of one run share.
 *
 * @param settings the run's settings, including generated random faults
 * @param stop the signal to stop early
 */
public record RunContext(
        RunSettings settings,
        RunDirectory directory,
        Console console,
        Interruption stop,
        Clock clock,
        Optional<ExternalClients> externalClients) {

    /** Creates the context of a run without external clients. */
    public RunContext(RunSettings settings, RunDirectory directory, Console console, Interruption stop, Clock clock) {
        this(settings, directory, console, stop, clock, Optional.empty());
    }

    public Scenario scenario() {
        return settings.scenario();
    }

    /** Returns the scenario with only the topics that the workload uses. The others are just created and observed. */
    public Scenario workloadScenario() {
        return externalClients
                .map(clients -> scenario()
                        .inRun(scenario().topics().stream()
                                .filter(topic -> !clients.topics().contains(topic.name()))
                                .toList()))
                .orElse(scenario());
    }

    /** Saves optional evidence. A failure is reported but does not affect the verdict. */
    public void saveEvidence(String description, IORunnable writer) {
        try {
            writer.run();
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(RunContext.class).warn("{} could not be saved", description, e);
            console.note(Advice.HOUSEKEEPING.of(description + " could not be saved: " + e));
        }
    }
}
