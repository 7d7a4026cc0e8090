package io.sunder.harness.run.plan;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The clients of the user, such as those of a JUnit test. They may create topics, and write records of any size.
 *
 * @param topics the topics of the scenario that are left to them; Sunder's workload uses the others
 * @param awaited whether they start with the run, so that the first fault waits for their first write
 * @param required whether the run is unknown if the trace may lack their writes, or if they use acks=0; asked at its
 *     end
 * @param older whether they may have written before the run, which is then not checked
 */
public record ExternalClients(List<String> topics, boolean awaited, BooleanSupplier required, boolean older) {
    /** Describes clients that have not used the cluster before. */
    public ExternalClients(List<String> topics, boolean awaited, BooleanSupplier required) {
        this(topics, awaited, required, false);
    }

    public ExternalClients {
        topics = List.copyOf(topics);
    }
}
