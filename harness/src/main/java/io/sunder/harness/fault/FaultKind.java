package io.sunder.harness.fault;

import io.sunder.harness.yaml.YamlValue;
import java.util.Optional;

/**
 * The name, help text and parser of a type of fault.
 *
 * @param name the key in YAML
 * @param description a one-line description, with the fault's keys
 * @param example an example value for the key
 * @param terminatesNodes whether the fault terminates nodes, so that {@code restart-after} may specify its duration
 * @param needsSimulation whether only a simulation can inject the fault
 * @param excludedFromRandom why random schedules exclude the fault; empty if they include it
 * @param reader parses the key's value
 */
public record FaultKind(
        String name,
        String description,
        String example,
        boolean terminatesNodes,
        boolean needsSimulation,
        Optional<String> excludedFromRandom,
        Reader reader) {
    /** Parses a fault. */
    @FunctionalInterface
    public interface Reader {
        /** Parses the value of the fault's key, which may refer only to the given nodes and partitions. */
        Fault read(YamlValue value, ClusterNames names);
    }

    /** Returns a kind that random schedules include and that does not terminate nodes. */
    static FaultKind of(String name, String description, String example, Reader reader) {
        return new FaultKind(name, description, example, false, false, Optional.empty(), reader);
    }

    /** Returns a copy that terminates nodes. */
    FaultKind terminatingNodes() {
        return new FaultKind(name, description, example, true, needsSimulation, excludedFromRandom, reader);
    }

    /** Returns a copy that only a simulation can inject. */
    FaultKind onlyInSimulation() {
        return new FaultKind(
                name,
                description + " (only in simulation)",
                example,
                terminatesNodes,
                true,
                excludedFromRandom,
                reader);
    }

    /** Returns a copy that random schedules exclude. */
    FaultKind excludedFromRandom(String reason) {
        return new FaultKind(name, description, example, terminatesNodes, needsSimulation, Optional.of(reason), reader);
    }

    @Override
    public String toString() {
        return name;
    }
}
