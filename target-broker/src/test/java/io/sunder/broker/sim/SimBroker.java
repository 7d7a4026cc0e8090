package io.sunder.broker.sim;

import io.sunder.broker.replica.BrokerNode;
import io.sunder.broker.replica.ControllerLink;
import io.sunder.broker.replica.ControllerLink.Heartbeat;
import io.sunder.broker.replica.ControllerLink.Registration;
import io.sunder.broker.replica.LocalPartition;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.Peers;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.Peers.Outcome;
import java.util.List;
import java.util.Optional;
import org.slf4j.helpers.NOPLogger;

/** A simulated broker: a persistent disk, and a node that can be stopped and restarted. */
final class SimBroker {
    private static final long TICK_MS = 20;

    private final World world;
    private final int id;
    private final SimDisk disk = new SimDisk();
    private Optional<BrokerNode> node = Optional.empty();
    private boolean tainted;
    private boolean listening;

    SimBroker(World world, int id) {
        this.world = world;
        this.id = id;
    }

    int id() {
        return id;
    }

    int incarnation() {
        return world.network().incarnation(id);
    }

    boolean up() {
        return node.isPresent();
    }

    /** Returns whether clients can connect. Like the server, a broker listens once it has been unfenced. */
    boolean listening() {
        return listening;
    }

    BrokerNode node() {
        return node.orElseThrow();
    }

    Optional<LocalPartition> partition() {
        return node.flatMap(n -> n.replicas().partition(World.PARTITION));
    }

    SimLog log() {
        return disk.log(World.PARTITION);
    }

    SimDisk disk() {
        return disk;
    }

    /** Returns whether the broker lost records and the controller has not yet learned of it. */
    boolean tainted() {
        return tainted;
    }

    void registered() {
        tainted = false;
    }

    void start() {
        if (up()) {
            return;
        }
        world.network().newIncarnation(id);
        Registration registration =
                new Registration(id, id + "/" + incarnation(), disk.takeCleanEpoch(), "rack-" + id, List.of());
        Links links = new Links();
        node = Optional.of(new BrokerNode(
                registration,
                World.HEARTBEAT_MS,
                world.replicaSettings(id),
                world.behaviour(),
                world::nowMs,
                disk,
                links,
                links,
                NOPLogger.NOP_LOGGER));
        tick(incarnation());
    }

    private void tick(int expectedIncarnation) {
        if (node.isPresent() && incarnation() == expectedIncarnation) {
            node.get().tick();
            listening |= !node.get().fenced();
            world.network().afterOn(id, TICK_MS, () -> tick(expectedIncarnation));
        }
    }

    /** Runs the node's due work immediately. */
    void tickNow() {
        node.ifPresent(BrokerNode::tick);
    }

    /** Kills the process. Unflushed data survives in the page cache. */
    void kill() {
        partition().ifPresent(p -> disk.checkpoint(p.id(), p.highWatermark()));
        node = Optional.empty();
        listening = false;
        world.network().newIncarnation(id);
    }

    /** Kills the machine. Unflushed data is lost. */
    void losePower() {
        kill();
        disk.loseUnflushed();
        tainted = true;
    }

    /** Kills the broker and erases its disk. */
    void wipe() {
        kill();
        disk.wipe();
        tainted = true;
    }

    /** Shuts down cleanly. */
    void stop() {
        node.ifPresent(n -> {
            disk.flush();
            disk.noteCleanShutdown(n.brokerEpoch());
            kill();
        });
    }

    @Override
    public String toString() {
        return "broker " + id;
    }

    /** The connections from this broker incarnation to other nodes. */
    private final class Links implements Peers, ControllerLink {
        @Override
        public void fetch(int leader, FetchCall call, Outcome<FetchReply> outcome) {
            world.network()
                    .<FetchReply>call(
                            id,
                            leader,
                            SimNetwork.Kind.FETCH,
                            call,
                            answer -> world.broker(leader)
                                    .node
                                    .ifPresent(n -> n.replicas().fetch(call, answer)),
                            outcome);
        }

        @Override
        public void fetchEpochEndOffsets(int leader, EpochCall call, Outcome<EpochReply> outcome) {
            world.network()
                    .<EpochReply>call(
                            id,
                            leader,
                            SimNetwork.Kind.EPOCHS,
                            call,
                            answer -> world.broker(leader)
                                    .node
                                    .ifPresent(n -> answer.accept(n.replicas().lastOffsetForLeaderEpoch(call))),
                            outcome);
        }

        @Override
        public void alterIsr(AlterIsr call, Outcome<AlterIsrReply> outcome) {
            toController(SimNetwork.Kind.ALTER_ISR, call, outcome, c -> c.alterIsr(call));
        }

        @Override
        public void register(Registration registration, Outcome<Long> outcome) {
            toController(SimNetwork.Kind.REGISTER, registration, outcome, c -> {
                registered();
                return c.register(registration);
            });
        }

        @Override
        public void heartbeat(Heartbeat heartbeat, Outcome<Heartbeat.Reply> outcome) {
            toController(SimNetwork.Kind.HEARTBEAT, heartbeat, outcome, c -> c.heartbeat(heartbeat));
        }

        @Override
        public void metadata(long fromOffset, Outcome<List<MetadataRecord>> outcome) {
            toController(SimNetwork.Kind.METADATA, fromOffset, outcome, c -> c.records(fromOffset));
        }

        private <T> void toController(
                SimNetwork.Kind kind,
                Object request,
                Outcome<T> outcome,
                java.util.function.Function<SimController, T> serve) {
            world.network()
                    .<T>call(
                            id,
                            World.CONTROLLER,
                            kind,
                            request,
                            answer -> {
                                if (world.controller().up()) {
                                    answer.accept(serve.apply(world.controller()));
                                }
                            },
                            outcome);
        }
    }
}
