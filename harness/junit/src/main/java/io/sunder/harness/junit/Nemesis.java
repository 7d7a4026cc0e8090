package io.sunder.harness.junit;

import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.harness.fault.nemesis.ScheduleReader;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Injects faults from a test. The history records each fault's start, witness and end, and all faults are healed when
 * the run ends. A fault that had no effect makes the verdict unknown. A node is given by id or by role: {@code 2},
 * {@code leader(orders-0)} or {@code any}.
 */
public final class Nemesis {
    /**
     * The state of an injected fault.
     *
     * @param id the fault's id in the history and the verdict
     * @param kind the kind of fault, such as {@code kill}
     * @param targets the affected nodes or links
     * @param start the time of the injection, since the start of the workload
     * @param end the time of the heal, or empty while the fault is active
     * @param witness the evidence that the fault took effect, if there is any yet
     * @param failure the reason why injecting or healing failed, if it did
     */
    public record FaultStatus(
            String id,
            String kind,
            List<String> targets,
            Duration start,
            Optional<Duration> end,
            Optional<String> witness,
            Optional<String> failure) {
        public FaultStatus {
            targets = List.copyOf(targets);
        }
    }

    private final TestRun run;

    Nemesis(TestRun run) {
        this.run = run;
    }

    /** Kills a node with SIGKILL. Healing restarts it. */
    public ActiveFault kill(String node) throws InterruptedException {
        return inject("kill: " + quoted(node));
    }

    /** Pauses a node with SIGSTOP. Healing resumes it. */
    public ActiveFault pause(String node) throws InterruptedException {
        return inject("pause: " + quoted(node));
    }

    /** Drops all traffic between a node and the other nodes. */
    public ActiveFault isolate(String node) throws InterruptedException {
        return inject("isolate: " + quoted(node));
    }

    /**
     * Injects any fault, written as in a scenario file but without a start time, such as <code>{pause: any, for:
     * 3s}</code>. Returns once the fault is active.
     *
     * @throws io.sunder.histories.history.SunderException if the fault, node or partition does not exist, or the
     *     injection fails
     */
    public ActiveFault inject(String fault) throws InterruptedException {
        LiveRun live = run.live();
        String id = "manual-" + run.nextFault();
        InjectedFault injected = live.nemesis()
                .inject(ScheduleReader.readOne(id, fault, live.scenario().names()));
        return new ActiveFault(live.nemesis(), injected);
    }

    /** Heals all active faults and waits until they are healed. */
    public void heal() throws InterruptedException {
        LiveRun live = run.liveOrEnded();
        live.nemesis().injected().forEach(fault -> live.nemesis().heal(fault.id()));
    }

    /** Returns the faults injected so far, including healed ones. */
    public List<FaultStatus> faults() throws InterruptedException {
        return run.liveOrEnded().nemesis().injected().stream()
                .map(fault -> new FaultStatus(
                        fault.id(),
                        fault.kind(),
                        fault.targets(),
                        fault.started(),
                        fault.ended(),
                        fault.witness(),
                        fault.problem()))
                .toList();
    }

    static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
