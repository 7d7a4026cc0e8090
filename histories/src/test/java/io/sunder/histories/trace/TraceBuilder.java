package io.sunder.histories.trace;

import io.sunder.histories.history.Compression;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds small traces of the partition {@code orders-0} with the replicas 1, 2 and 3. Each entry is one millisecond
 * after the previous one. Methods that add a message return it.
 *
 * <pre>{@code
 * TraceBuilder trace = new TraceBuilder();
 * trace.state(1, 0, 1, 2, 3);                    // leader 1, epoch 0, ISR 1,2,3
 * TraceMessage send = trace.produce(1, -1, 5);   // five records with acks=all
 * trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, TraceBuilder.batch(0, 4, 0));
 * trace.produced(send, 0);
 * trace.write(directory.resolve(TraceFile.NAME));
 * }</pre>
 */
public final class TraceBuilder {
    public static final int CLIENT = -1;
    public static final int CONTROLLER = 101;

    private static final String NONE = MessageBody.NO_ERROR;
    private static final int MAX_BYTES = 1 << 20;

    private final List<TraceEntry> entries = new ArrayList<>();
    private String partition = "orders-0";
    private String ending = "";
    private long timeNanos;
    private long eventsBefore;
    private long metadataOffset;
    private int partitionEpoch = -1;
    private int version;
    private Handling handling = Handling.FORWARDED;

    /** Sets the partition of the following entries. */
    public TraceBuilder partition(String name) {
        partition = name;
        return this;
    }

    /** Returns the partition of the following entries. */
    public String partition() {
        return partition;
    }

    /** Sets the time of the next entry, and the number of history events before the following entries. */
    public TraceBuilder at(long millis, long events) {
        timeNanos = (millis - 1) * 1_000_000;
        eventsBefore = events;
        return this;
    }

    /** Sets the API version of the following messages. */
    public TraceBuilder version(int apiVersion) {
        version = apiVersion;
        return this;
    }

    /** Sets what the link does with the next message only. */
    public TraceBuilder next(Handling nextHandling) {
        handling = nextHandling;
        return this;
    }

    /** Adds a state of the partition with the next partition epoch. */
    public MetadataChange state(int leader, int leaderEpoch, Integer... isr) {
        return state(List.of(1, 2, 3), Optional.of(MetadataChange.Reassignment.NONE), leader, leaderEpoch, isr);
    }

    /** Adds a state with other replicas, or with a reassignment. */
    public MetadataChange state(
            List<Integer> replicas,
            Optional<MetadataChange.Reassignment> reassignment,
            int leader,
            int leaderEpoch,
            Integer... isr) {
        return metadata(new MetadataChange.Partition(
                partition,
                leader,
                leaderEpoch,
                ++partitionEpoch,
                replicas,
                List.of(isr),
                List.of(),
                List.of(),
                false,
                reassignment));
    }

    public MetadataChange metadata(MetadataChange.State state) {
        return add(new MetadataChange(entries.size(), tick(), eventsBefore, metadataOffset++, false, state));
    }

    public TraceMessage produce(int leader, int acks, int records) {
        List<TracedBatch> batches = List.of(batch(0, records - 1, -1));
        return request(
                CLIENT,
                leader,
                new ProduceApi.Request(acks, 30_000, "", List.of(new ProduceApi.Records(partition, batches))));
    }

    public TraceMessage produced(TraceMessage request, long baseOffset) {
        return respond(
                request, new ProduceApi.Response(0, List.of(new ProduceApi.Result(partition, NONE, baseOffset, 0))));
    }

    /** Adds a Fetch request of a follower or of {@link #CLIENT}. */
    public TraceMessage fetch(int replica, int leader, long offset, int leaderEpoch, int lastFetchedEpoch) {
        var position = new FetchApi.Position(partition, offset, leaderEpoch, lastFetchedEpoch, 0, MAX_BYTES);
        return request(replica, leader, new FetchApi.Request(replica, -1, false, 500, 1, MAX_BYTES, List.of(position)));
    }

    public TraceMessage fetched(TraceMessage request, long highWatermark, TracedBatch... batches) {
        return fetchResponse(request, NONE, highWatermark, -1, -1, List.of(batches));
    }

    /** Adds a Fetch response that instructs the follower to truncate. */
    public TraceMessage diverged(TraceMessage request, long highWatermark, int epoch, long endOffset) {
        return fetchResponse(request, NONE, highWatermark, epoch, endOffset, List.of());
    }

    public TraceMessage fetchFailed(TraceMessage request, String error) {
        return fetchResponse(request, error, -1, -1, -1, List.of());
    }

    private TraceMessage fetchResponse(
            TraceMessage request, String error, long high, int epoch, long endOffset, List<TracedBatch> batches) {
        int bytes = 100 * batches.size();
        var result = new FetchApi.Result(
                partition, error, high, high, 0, epoch, endOffset, -1, -1, -1, bytes, batches, List.of());
        return respond(request, new FetchApi.Response(NONE, 0, List.of(result)));
    }

    /** Adds an AlterPartition request that is based on the last {@link #state}. */
    public TraceMessage alter(int leader, int leaderEpoch, Integer... isr) {
        var proposal =
                new AlterPartitionApi.Proposal(partition, leaderEpoch, partitionEpoch, List.of(isr), List.of(), false);
        return request(leader, CONTROLLER, new AlterPartitionApi.Request(leader, -1, List.of(proposal)));
    }

    /** Adds the response to {@link #alter}. It does not add the new {@link #state}. */
    public TraceMessage altered(TraceMessage request, String error) {
        var proposal = ((AlterPartitionApi.Request) request.body()).partitions().get(0);
        var result = new AlterPartitionApi.Result(
                proposal.partition(),
                error,
                request.fromNode(),
                proposal.leaderEpoch(),
                proposal.partitionEpoch() + 1,
                proposal.isr(),
                false);
        return respond(request, new AlterPartitionApi.Response(NONE, List.of(result)));
    }

    /** Adds any request. Each pair of sender and receiver has one connection. */
    public TraceMessage request(int from, int to, MessageBody.RequestBody body) {
        return message(name(from), name(to), 1000L * (from + 1) + to, "client-" + (from + 1), -1, body);
    }

    public TraceMessage respond(TraceMessage request, MessageBody.ResponseBody body) {
        return message(
                request.to(), request.from(), request.connection(), request.clientId(), request.sequence(), body);
    }

    /** Marks the partition of the last message as one for which the link has answered. */
    public void injected() {
        TraceMessage last = (TraceMessage) entries.removeLast();
        entries.add(new TraceMessage(
                last.sequence(),
                last.timeNanos(),
                last.eventsBefore(),
                last.from(),
                last.to(),
                last.connection(),
                last.clientId(),
                last.version(),
                last.request(),
                last.bytes(),
                last.handling(),
                0,
                last.body(),
                List.of(partition)));
    }

    public MessageDelivery deliver(TraceMessage held, boolean delivered) {
        return add(new MessageDelivery(entries.size(), tick(), eventsBefore, held.sequence(), delivered));
    }

    public TraceGap gap(TraceGap.Kind kind, int from, int to) {
        return add(new TraceGap(entries.size(), tick(), eventsBefore, kind, name(from), name(to), "in a test"));
    }

    /** Returns a batch whose checksum depends on its offsets and its epoch. */
    public static TracedBatch batch(long baseOffset, long lastOffset, int leaderEpoch) {
        long checksum = 1_000_000L * (leaderEpoch + 1) + 1000 * baseOffset + lastOffset;
        int records = (int) (lastOffset - baseOffset + 1);
        return new TracedBatch(
                baseOffset, lastOffset, leaderEpoch, checksum, records, -1, -1, -1, TracedBatch.Kind.DATA);
    }

    public List<TraceEntry> entries() {
        return List.copyOf(entries);
    }

    /** Does what {@link TraceFile#read} does, without a file. */
    public TraceSummary read(Consumer<? super TraceEntry> consumer) {
        entries.forEach(consumer);
        long messages = entries.stream().filter(TraceMessage.class::isInstance).count();
        TraceSummary.Status status = ending.isEmpty() ? TraceSummary.Status.COMPLETE : TraceSummary.Status.TRUNCATED;
        return new TraceSummary(status, ending, messages, 0, 0, 0, 0, timeNanos);
    }

    /** Makes the trace end before its run. */
    public void truncate(String reason) {
        ending = reason;
    }

    /** Writes the trace, compressed as the name of the file says. */
    public TraceFile write(Path file) {
        try (TraceWriter writer =
                new TraceWriter(Compression.of(file).compress(Files.newOutputStream(file)), Optional.empty())) {
            for (TraceEntry entry : entries) {
                writer.write(entry);
            }
            writer.finish(read(entry -> {}));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return TraceFile.at(file);
    }

    private TraceMessage message(String from, String to, long connection, String id, long request, MessageBody body) {
        Handling handled = handling;
        handling = Handling.FORWARDED;
        return add(new TraceMessage(
                entries.size(),
                tick(),
                eventsBefore,
                from,
                to,
                connection,
                id,
                version,
                request,
                100,
                handled,
                0,
                body));
    }

    private static String name(int node) {
        return node < 0 ? TraceMessage.CLIENT : Integer.toString(node);
    }

    private long tick() {
        timeNanos += 1_000_000;
        return timeNanos;
    }

    private <T extends TraceEntry> T add(T entry) {
        entries.add(entry);
        return entry;
    }
}
