package io.sunder.broker.sim;

import static io.sunder.broker.sim.SimHistory.PARTITION;

import io.sunder.broker.replica.LocalPartition.ListedOffset;
import io.sunder.broker.sim.SimFetcher.Fetched;
import io.sunder.broker.sim.SimNetwork.Kind;
import io.sunder.histories.history.EventType;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** A recorded consumer. After a truncation below its position, it starts from the beginning as a new process. */
final class SimConsumer {
    private static final String ASSIGNMENT = "[" + PARTITION + "]";
    private static final int MAX_POLL_WAITS = 8;

    private final SimClient client;
    private final SimHistory history;
    private final String rack;
    private final Random random;
    private SimFetcher fetcher;
    private int process;
    private boolean stopping;
    private boolean finished;

    /** Creates a consumer; see {@link SimFetcher#SimFetcher} for the rack. */
    SimConsumer(SimClient client, SimHistory history, String rack, Random random) {
        this.client = client;
        this.history = history;
        this.rack = rack;
        this.random = random;
        this.fetcher = new SimFetcher(client, rack);
        this.process = history.newProcess();
    }

    /** Lets the current operation complete, and starts no other. */
    void stop() {
        stopping = true;
    }

    boolean finished() {
        return finished;
    }

    /** Polls from the beginning until {@link #stop}, and occasionally requests the end offset or starts again. */
    void consume() {
        assignFromBeginning();
        consumeNext();
    }

    private void consumeNext() {
        // A long pause lets the prefetched records become old.
        Runnable next = () -> client.within(random.nextInt(12) == 0 ? 900 : 100, this::consumeNext);
        if (stopping) {
            finished = true;
        } else if (fetcher.truncated() || random.nextInt(40) == 0) {
            history.operation(process, EventType.INFO, "crash", "null", "");
            process = history.newProcess();
            consume();
        } else if (random.nextInt(8) == 0) {
            requestEndOffset(endOffset -> next.run());
        } else {
            poll(random.nextInt(4) == 0 ? 2 : 50, next);
        }
    }

    /** Requests the end offset at random intervals until {@link #stop}. */
    void watchEndOffset() {
        if (stopping) {
            finished = true;
            return;
        }
        if (!client.tracksEpochs() && !history.hasLeaderEpochs()) {
            // One process stands for a client that never returns to a deposed leader, unless the epochs show otherwise.
            process = history.newProcess();
        }
        requestEndOffset(endOffset -> client.within(200, this::watchEndOffset));
    }

    /** Requests the end offset, and reads up to it from the beginning. */
    void finalRead() {
        requestEndOffset(endOffset -> {
            if (endOffset.isPresent()) {
                assignFromBeginning();
                readUpTo(endOffset.getAsLong());
            } else {
                finalRead();
            }
        });
    }

    private void readUpTo(long endOffset) {
        poll(Integer.MAX_VALUE, () -> {
            finished = fetcher.position() >= endOffset;
            if (!finished) {
                readUpTo(endOffset);
            }
        });
    }

    private void assignFromBeginning() {
        fetcher = new SimFetcher(client, rack);
        history.operation(process, EventType.INVOKE, "assign", ASSIGNMENT, ",\"seek-to-beginning?\":true");
        history.operation(process, EventType.OK, "assign", ASSIGNMENT, ",\"seek-to-beginning?\":true");
    }

    private void poll(int maxRecords, Runnable then) {
        history.operation(process, EventType.INVOKE, "poll", "[[\"poll\"]]", "");
        if (random.nextInt(10) == 0) {
            client.refreshMetadata();
        }
        awaitRecords(maxRecords, MAX_POLL_WAITS, then);
    }

    private void awaitRecords(int maxRecords, int waitsLeft, Runnable then) {
        int previousEpoch = fetcher.lastRecordEpoch();
        List<Fetched> records = fetcher.take(maxRecords);
        if (records.isEmpty() && waitsLeft > 0) {
            client.within(60, () -> awaitRecords(maxRecords, waitsLeft - 1, then));
            return;
        }
        String polled = records.isEmpty() ? "" : PARTITION + ":[" + SimFetcher.json(records) + "]";
        String epochs = history.leaderEpochs(SimFetcher.epochsJson(records, previousEpoch));
        history.operation(process, EventType.OK, "poll", "[[\"poll\",{" + polled + "}]]", epochs);
        then.run();
    }

    private void requestEndOffset(Consumer<OptionalLong> then) {
        if (!client.hasLeader() || client.requestEpoch() < 0) {
            client.refreshMetadata();
        }
        if (!client.hasLeader()) {
            client.within(50, () -> then.accept(OptionalLong.empty()));
            return;
        }
        history.operation(process, EventType.INVOKE, "end-offsets", ASSIGNMENT, "");
        int epoch = client.requestEpoch();
        client.<ListedOffset>call(
                client.leader(),
                Kind.LIST_OFFSETS,
                (replicas, respond) -> respond.accept(replicas.partition(World.PARTITION)
                        .map(partition -> partition.latestOffset(epoch))
                        .orElse(new ListedOffset(Errors.NOT_LEADER_OR_FOLLOWER, -1, -1))),
                response -> response.filter(listed -> listed.error() == Errors.NONE)
                        .ifPresentOrElse(listed -> onEndOffset(listed, then), () -> {
                            history.operation(process, EventType.FAIL, "end-offsets", ASSIGNMENT, "");
                            client.refreshMetadata();
                            then.accept(OptionalLong.empty());
                        }));
    }

    private void onEndOffset(ListedOffset listed, Consumer<OptionalLong> then) {
        String epochs = history.leaderEpochs("[" + listed.leaderEpoch() + "," + listed.offset() + "]");
        history.operation(process, EventType.OK, "end-offsets", "{" + PARTITION + ":" + listed.offset() + "}", epochs);
        then.accept(OptionalLong.of(listed.offset()));
    }
}
