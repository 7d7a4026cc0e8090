package io.sunder.harness.run;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.nemesis.FaultScheduler;
import io.sunder.harness.nemesis.RunProgress;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.HistoryRecorder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** What is to happen between the start of a run's workload and the healing of its faults, besides the schedule. */
public interface Script {
    /** The run has its folder; nothing is started yet. */
    default void created(RunDirectory directory) {}

    /** The workload is at work: from now on, until {@link #isOver}, faults may be struck by hand. Must not wait. */
    default void begun(LiveRun live) {}

    /**
     * Whether to heal now, and to end with the final read. Asked a few times a second.
     *
     * @param elapsed since the workload's start
     */
    boolean isOver(Duration elapsed);

    /**
     * How long the run has to go on to be like this one, which is over.
     *
     * @param limit the scenario's time limit
     * @param elapsed since the workload's start
     */
    default Duration length(Duration limit, Duration elapsed) {
        return limit;
    }

    /** Whether producers go on while the cluster recovers. Without them, nodes start much sooner on a small machine. */
    default boolean sendsWhileRecovering() {
        return true;
    }

    /** The part of the scenario whose topics the workload writes and reads; the others are only made and watched. */
    default Scenario ofWorkload(Scenario whole) {
        return whole;
    }

    /** Whether the console shows rates and leaders all the time; not where somebody else prints or types. */
    default boolean showsProgress() {
        return true;
    }

    /** The run is over or was asked to stop; healing comes next. */
    default void ending(Duration elapsed) {}

    /** All is healed, and the cluster is whole again or was waited for in vain; the final read comes next. Must not wait. */
    default void healed() {}

    /** All is healed and read, and the history is still open. Returns why it proves less than it seems to. */
    default List<String> conclude() throws InterruptedException {
        return List.of();
    }

    /** Lets the schedule do everything until a time limit. */
    static Script until(Duration limit) {
        return elapsed -> elapsed.compareTo(limit) >= 0;
    }

    /**
     * A run whose workload is at work, as a {@link Script} sees it. Everything in it is thread-safe and ends with the run.
     *
     * @param scenario what is run, with the faults that chance drew
     * @param firstOffsets by key, the end of what a given partition had before the run
     * @param cluster the nodes; what is done to them goes through the nemesis, or it would leave no trace in the history
     * @param links all links of the mesh
     * @param roles who plays which role now
     * @param nemesis strikes and heals
     * @param progress how far the workload is
     * @param observer sees leaders and ISRs
     * @param history takes operations besides the workload's
     * @param elapsed time since the workload's start
     */
    public record LiveRun(
            Scenario scenario,
            Map<String, Long> firstOffsets,
            BrokerCluster cluster,
            Set<LinkId> links,
            Roles roles,
            FaultScheduler nemesis,
            RunProgress progress,
            Supplier<Duration> elapsed,
            Observer observer,
            HistoryRecorder history) {
        public LiveRun {
            firstOffsets = Map.copyOf(firstOffsets);
            links = Set.copyOf(links);
        }
    }
}
