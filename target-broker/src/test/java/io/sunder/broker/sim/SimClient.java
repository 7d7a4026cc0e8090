package io.sunder.broker.sim;

import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.replica.Peers.Outcome;
import io.sunder.broker.replica.Replicas;
import io.sunder.broker.sim.SimNetwork.Kind;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The connections of one client, and its own metadata. It gets the metadata from any broker, so it can be stale. */
final class SimClient {
    /** Clients have node ids from this one up. */
    static final int FIRST_ID = 200;

    private final World world;
    private final Random random;
    private final int id;
    private final boolean tracksEpochs;
    private int leader = PartitionRegistration.NO_LEADER;
    private int leaderEpoch = -1;
    private boolean refreshing;

    /**
     * Creates a client without metadata.
     *
     * @param tracksEpochs whether it ignores older metadata and sends its leader epoch (KIP-320). Kafka's producer and
     *     consumer do; its admin client does not
     */
    SimClient(World world, Random random, int number, boolean tracksEpochs) {
        this.world = world;
        this.random = random;
        this.id = FIRST_ID + number;
        this.tracksEpochs = tracksEpochs;
    }

    int id() {
        return id;
    }

    boolean tracksEpochs() {
        return tracksEpochs;
    }

    boolean hasLeader() {
        return leader != PartitionRegistration.NO_LEADER;
    }

    int leader() {
        return leader;
    }

    /** Returns the current leader epoch for requests, or -1 if this client sends none. */
    int requestEpoch() {
        return tracksEpochs ? leaderEpoch : -1;
    }

    /** Requests metadata from a random broker, unless a request is in flight. */
    void refreshMetadata() {
        if (refreshing) {
            return;
        }
        refreshing = true;
        int broker = 1 + random.nextInt(world.brokers().size());
        this.<PartitionRegistration>call(
                broker,
                Kind.METADATA,
                (replicas, respond) -> world.broker(broker)
                        .node()
                        .image()
                        .partition(World.PARTITION)
                        .ifPresent(respond),
                response -> {
                    refreshing = false;
                    response.filter(state -> state.leaderEpoch() >= requestEpoch())
                            .ifPresent(state -> {
                                leader = state.leader();
                                leaderEpoch = state.leaderEpoch();
                            });
                });
    }

    /** Sends a request. The response is empty if the broker refuses the connection or the request times out. */
    <T> void call(int broker, Kind kind, BiConsumer<Replicas, Consumer<T>> serve, Consumer<Optional<T>> done) {
        SimBroker server = world.broker(broker);
        world.network()
                .<Optional<T>>call(
                        id,
                        broker,
                        kind,
                        kind,
                        respond -> {
                            if (server.listening()) {
                                serve.accept(server.node().replicas(), value -> respond.accept(Optional.of(value)));
                            } else {
                                respond.accept(Optional.empty());
                            }
                        },
                        new Outcome<>(done, () -> done.accept(Optional.empty())));
    }

    /** Runs an action after a random delay of up to {@code maxMs}. */
    void within(int maxMs, Runnable action) {
        world.network().after(1 + random.nextInt(maxMs), action);
    }
}
