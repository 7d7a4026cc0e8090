package io.sunder.harness.run.phase;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.fault.nemesis.FaultScheduler;
import io.sunder.harness.fault.nemesis.RunProgress;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.write.HistoryRecorder;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Callbacks for the phases of a run. A listener decides when the workload ends, and may inject unscheduled faults. */
public interface RunListener {
    /** Called when the run directory has been created, before anything is started. */
    default void created(RunDirectory directory) {}

    /** Called when the workload has started. Faults may be injected manually until {@link #isOver}. Must not block. */
    default void started(LiveRun live) {}

    /** Returns whether to end the workload, {@code elapsed} after its start. Polled several times a second. */
    boolean isOver(Duration elapsed);

    /** Returns the time limit for a replay, given the scenario's {@code limit} and the workload's actual duration. */
    default Duration length(Duration limit, Duration elapsed) {
        return limit;
    }

    /** Called before healing, when the workload has ended or a stop was requested. */
    default void ending(Duration elapsed) {}

    /** Called after the final read, while the history is open. Returns the reasons why it is incomplete, if any. */
    default List<String> conclude() throws InterruptedException {
        return List.of();
    }

    /**
     * A run in progress, as a listener sees it. All components are thread-safe and valid until the run ends.
     *
     * @param scenario the scenario, including generated random faults
     * @param firstOffsets the end offset of each existing partition before the run
     * @param clientGroups the bootstrap servers of each client group
     * @param cluster the nodes; change them only through the nemesis, so that the history records it
     * @param roles the current leaders, coordinators and controller
     * @param nemesis injects and heals faults
     * @param progress the workload's progress
     * @param observer the source of leaders and ISRs
     * @param history records operations in addition to the workload's
     */
    public record LiveRun(
            Scenario scenario,
            Map<String, Long> firstOffsets,
            Map<String, String> clientGroups,
            BrokerCluster cluster,
            Roles roles,
            FaultScheduler nemesis,
            RunProgress progress,
            Observer observer,
            HistoryRecorder history) {
        public LiveRun {
            firstOffsets = Map.copyOf(firstOffsets);
        }
    }
}
