package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.event.Level;

/** Simulates faults that wait for protocol events. */
@Tag("features")
@Execution(ExecutionMode.SAME_THREAD)
class EventFaultsIT {
    /** The fault has a witness only if it meets the very request that triggers it: no other comes within 1 ms. */
    private static final String CLOSED_REQUEST = """
            name: closed-request
            target: %s
            topics: [{name: orders, partitions: 2, replication-factor: 3}]
            workload: {name: log, producers: 1, consumers: 1, rate: 20}
            time-limit: 3s
            min-acknowledged: 10
            faults:
              - {when: {acked: 5}, shuffle-leaders: {topic: orders, every: 200ms}, for: 2s}
              - when: {event: {is: request, api: Produce, after: {event: election}}}
                close: {from: client, to: event(receiver), api: Produce, message: request}
                for: 1ms
            """.formatted(System.getProperty("sunder.events.target", "kafka"));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path store;

    private ReplayPass.Run simulate(String scenario) {
        ReplayPass.Run run = new ReplayPass("events", store, List.of()).run(scenario, Level.INFO);
        assertThat(run.failure()).isEmpty();
        return run;
    }

    @Test
    void aFaultMeetsTheRequestThatTriggersIt() {
        assertThat(simulate(CLOSED_REQUEST).verdict().map(Verdict::outcome)).contains(Outcome.VALID);
    }
}
