package io.sunder.harness.run.phase;

import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Scenario;
import java.util.List;
import java.util.Set;

/**
 * A feature of Kafka, or a kind of client, that takes part in a run. A {@link RunPartProvider} adds parts. Each run has
 * its own instance of each, and calls these steps in this order. A part does nothing if the scenario does not use its
 * feature.
 */
public interface RunPart extends AutoCloseable {
    /**
     * Returns why the scenario cannot run on a cluster. Starts nothing.
     *
     * @throws ScenarioException if the part's own settings are wrong
     */
    default List<Mismatch> validate(Scenario scenario, Capabilities cluster) {
        return List.of();
    }

    /** Changes the cluster after its topics have been created, and before the history begins. */
    default void prepare(Scenario scenario, ClusterAdmin admin) throws InterruptedException {}

    /** Starts what must run before Sunder's clients. */
    default void start(ActiveRun run) throws InterruptedException {}

    /** Starts what runs beside Sunder's clients, or waits for their effect. */
    default void workloadStarted(ActiveRun run) throws InterruptedException {}

    /** Records evidence after the cluster has recovered around nodes that are still {@code down}. */
    default void duringOutage(Set<Integer> down) throws InterruptedException {}

    /** Records evidence after the last heal and the recovery, while the clients still run. */
    default void afterHeal(ActiveRun run) throws InterruptedException {}

    /**
     * Records evidence after the final read. {@code complete} is false if that was incomplete, or a stop is requested.
     */
    default void finalEvidence(ActiveRun run, boolean complete) throws InterruptedException {}

    /** Releases what the part has started, also after a failure. */
    @Override
    default void close() {}
}
