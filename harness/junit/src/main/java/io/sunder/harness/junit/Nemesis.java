package io.sunder.harness.junit;

import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.harness.fault.nemesis.ScheduleReader;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Injects faults from a test. The history records each fault's start, witness and end, and all faults are healed when
 * the run ends. A fault that had no effect makes the verdict unknown. Each method returns once its fault is active,
 * and throws a {@link io.sunder.histories.history.SunderException} if it cannot be injected.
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

    /** Kills nodes with SIGKILL. Healing restarts them. */
    public ActiveFault kill(Nodes nodes) {
        return inject("kill", nodes);
    }

    /** Stops nodes with a controlled shutdown (SIGTERM). Healing restarts them. */
    public ActiveFault stop(Nodes nodes) {
        return inject("stop", nodes);
    }

    /** Pauses nodes with SIGSTOP. Healing resumes them. */
    public ActiveFault pause(Nodes nodes) {
        return inject("pause", nodes);
    }

    /** Drops all traffic between a node and the other nodes. */
    public ActiveFault isolate(Nodes node) {
        return inject("isolate", node);
    }

    /**
     * Partitions the network into two sides: these nodes, and all other brokers and controllers. Traffic between the
     * sides is held until the fault is healed. Clients still reach every broker.
     */
    public ActiveFault halves(Nodes side) {
        return inject("halves", ScenarioKeys.of("side", NodeRole.yaml(side)));
    }

    /** Like {@link #halves(Nodes)}, with client groups on this side, and all other clients on the other. */
    public ActiveFault halves(Nodes side, ClientGroup... clients) {
        List<String> members = Stream.concat(
                        NodeRole.names(side).stream(), Stream.of(clients).map(ClientGroup::toString))
                .toList();
        return inject("halves", ScenarioKeys.of("side", members));
    }

    /** Kills brokers. Healing restarts them with empty disks. */
    public ActiveFault wipe(Nodes brokers) {
        return inject("wipe", brokers);
    }

    /** Kills brokers, and removes what they have not flushed, as a power loss does. Healing restarts them. */
    public ActiveFault loseUnflushed(Nodes brokers) {
        return inject("lose-unflushed", brokers);
    }

    /** Kills a broker, and damages its log of a partition. Healing restarts it. */
    public ActiveFault corruptLog(Nodes broker, Partition partition) {
        return inject(
                "corrupt", ScenarioKeys.of("node", NodeRole.yaml(broker)).with("partition", partition.toString()));
    }

    /** Makes a broker of the ISR the leader of a partition. */
    public ActiveFault elect(Nodes broker, Partition partition) {
        return inject(
                "elect", ScenarioKeys.of("partition", partition.toString()).with("leader", NodeRole.yaml(broker)));
    }

    private ActiveFault inject(String kind, Nodes nodes) {
        return inject(ScenarioKeys.of(kind, NodeRole.yaml(nodes)).toString());
    }

    ActiveFault inject(String kind, ScenarioKeys keys) {
        return inject(ScenarioKeys.of(kind, keys.values()).toString());
    }

    /**
     * Injects any fault, written as in a scenario file but without a start time, such as <code>{pause: any, for:
     * 3s}</code>. Returns once the fault is active.
     *
     * @throws io.sunder.histories.history.SunderException if the fault, node or partition does not exist, or the
     *     injection fails
     */
    public ActiveFault inject(String fault) {
        LiveRun live = run.live();
        String id = "manual-" + run.nextFault();
        InjectedFault injected = Waits.unchecked(() -> live.nemesis()
                .inject(ScheduleReader.readOne(id, fault, live.scenario().names())));
        return new ActiveFault(live.nemesis(), injected, run.waits());
    }

    /**
     * Injects and heals a fault several times, and returns after the last heal. Each injection needs its own effect.
     *
     * @param each how long each injection lasts
     * @param every the time from one injection to the next, which must be longer
     * @param fault injects it once, such as {@code () -> links.cut(link)}
     */
    public void repeat(int times, Duration each, Duration every, Supplier<ActiveFault> fault) {
        if (times < 1 || !each.isPositive() || every.compareTo(each) <= 0) {
            throw new IllegalArgumentException("at least one injection was expected, which lasts for less than 'every';"
                    + " found " + times + " of " + each + " every " + every);
        }
        for (int done = 1; done <= times; done++) {
            try (ActiveFault _ = fault.get()) {
                sleep(each);
            }
            sleep(done < times ? every.minus(each) : Duration.ZERO);
        }
    }

    private static void sleep(Duration time) {
        Waits.unchecked(() -> {
            Thread.sleep(time);
            return time;
        });
    }

    /** Heals all active faults and waits until they are healed. */
    public void heal() {
        LiveRun live = run.liveOrEnded();
        live.nemesis().injected().forEach(fault -> live.nemesis().heal(fault.id()));
    }

    /** Returns the faults injected so far, including healed ones. */
    public List<FaultStatus> faults() {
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
}
