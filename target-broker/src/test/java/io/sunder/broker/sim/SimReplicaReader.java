package io.sunder.broker.sim;

import static io.sunder.broker.sim.SimHistory.PARTITION;

import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.sim.SimFetcher.Fetched;
import io.sunder.broker.sim.SimNetwork.Kind;
import io.sunder.histories.history.EventType;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** Records reads of one replica's log up to its high watermark. Each read overlaps the previous one. */
final class SimReplicaReader {
    private static final int OVERLAP = 6;

    private final SimClient client;
    private final SimHistory history;
    private final int broker;
    private final int process;
    private long nextStartOffset;
    private boolean stopping;
    private boolean finished;

    SimReplicaReader(SimClient client, SimHistory history, int broker) {
        this.client = client;
        this.history = history;
        this.broker = broker;
        this.process = history.newProcess();
    }

    /** Reads at random intervals until {@link #stop}. */
    void run() {
        if (!stopping) {
            finished = false;
            read(nextStartOffset, () -> client.within(900, this::run));
        }
    }

    void stop() {
        stopping = true;
    }

    /** Returns whether no read is in progress. */
    boolean finished() {
        return finished;
    }

    void readFully() {
        finished = false;
        read(0, () -> {});
    }

    private void read(long startOffset, Runnable then) {
        String request = "{\"replica\":" + broker + ",\"keys\":[" + PARTITION + "]}";
        history.operation(process, EventType.INVOKE, "replica-read", request, "");
        FetchCall.Part part = new FetchCall.Part(World.PARTITION, -1, startOffset, -1, -1, World.ALL_BYTES);
        FetchCall call = new FetchCall(FetchCall.CONSUMER, -1, 0, 0, World.ALL_BYTES, List.of(part));
        client.<FetchReply.Part>call(
                broker,
                Kind.FETCH,
                (replicas, respond) -> replicas.fetch(
                        call, reply -> respond.accept(reply.partitions().get(0))),
                response -> {
                    response.filter(log -> log.error() == Errors.NONE && log.highWatermark() >= startOffset)
                            .ifPresentOrElse(log -> complete(startOffset, log), () -> {
                                history.operation(process, EventType.FAIL, "replica-read", request, "");
                                nextStartOffset = 0;
                            });
                    finished = true;
                    then.run();
                });
    }

    private void complete(long startOffset, FetchReply.Part log) {
        List<Fetched> records = SimFetcher.records(log, startOffset);
        // The first epoch of a partial read may have started earlier.
        int previousEpoch =
                startOffset == 0 || records.isEmpty() ? -1 : records.get(0).epoch();
        String value = "{\"replica\":" + broker + "," + PARTITION + ":{\"start\":" + startOffset + ",\"hw\":"
                + log.highWatermark() + ",\"epochs\":[" + SimFetcher.epochsJson(records, previousEpoch)
                + "],\"records\":[" + SimFetcher.json(records) + "]}}";
        history.operation(process, EventType.OK, "replica-read", value, "");
        nextStartOffset = Math.max(0, log.highWatermark() - OVERLAP);
    }
}
