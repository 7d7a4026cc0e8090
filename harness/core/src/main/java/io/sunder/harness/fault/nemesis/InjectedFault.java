package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.io.yaml.SecretSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The actual course of a fault in a run.
 *
 * @param id the fault's id in the schedule
 * @param kind the fault's name in histories
 * @param trigger a description of the event that triggered it; empty for a fixed time, or if the trigger never fired
 * @param fault the fault with its targets resolved to ids; empty if it was skipped
 * @param targets the affected links, nodes or partitions
 * @param started the time of injection, relative to the start of the workload
 * @param ended the time of the heal, relative to the start of the workload; empty while the fault is active
 * @param witness the evidence that the fault took effect
 * @param problem a failure during injection or healing
 */
public record InjectedFault(
        String id,
        String kind,
        Optional<String> trigger,
        Optional<Fault> fault,
        List<String> targets,
        Duration started,
        Optional<Duration> ended,
        Optional<String> witness,
        Optional<String> problem) {
    public InjectedFault {
        targets = List.copyOf(targets);
        witness = witness.map(SecretSettings::maskedText);
        problem = problem.map(SecretSettings::maskedText);
    }
}
