package io.sunder.harness.run;

import io.sunder.harness.report.Console;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.client.Clock;

/**
 * The settings and services that all phases of one run share.
 *
 * @param settings the run's settings, including generated random faults
 * @param stop the signal to stop early
 */
record RunContext(RunSettings settings, RunDirectory directory, Console console, Interruption stop, Clock clock) {
    Scenario scenario() {
        return settings.scenario();
    }
}
