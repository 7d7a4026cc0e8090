package io.sunder.harness.run.plan;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The clients of the user, such as those of a JUnit test. They may create topics, and write records of any size.
 *
 * @param topics the topics of the scenario that are left to them; Sunder's workload uses the others
 * @param awaited whether they start with the run, so that the first fault waits for their first write
 * @param expected whether the run is unknown if none of their writes is checked; asked at its end
 * @param required whether the run is unknown if the trace may lack their writes, if they use acks=0, or if they
 *     wrote only after the last fault; asked at its end
 * @param older whether they may have written before the run, which is then not checked
 */
public record ExternalClients(
        List<String> topics, boolean awaited, BooleanSupplier expected, BooleanSupplier required, boolean older) {
    /** Describes the clients of a test, which start when it tells them to, and need not write. */
    public static ExternalClients ofTest(List<String> topics, BooleanSupplier required, boolean older) {
        return new ExternalClients(topics, false, () -> false, required, older);
    }

    public ExternalClients {
        topics = List.copyOf(topics);
    }
}
