package io.sunder.harness.broker.metadata;

import io.sunder.harness.broker.metadata.ControllerConnection.Position;
import io.sunder.harness.broker.metadata.ControllerConnection.Reply;
import io.sunder.harness.broker.metadata.PartitionImage.Change;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the committed records of the metadata log across elections and restarts of the controllers. One thread polls;
 * any thread may close it.
 *
 * <p>A deposed controller may still respond as the leader. The records below its high watermark are committed, but a
 * newer leader may have committed more. A poll therefore proves that it is up to date only if a majority of the
 * voters report that they have not entered a later epoch, as in the read index protocol of Raft.
 */
public final class MetadataLogFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataLogFollower.class);

    /** Maximum number of fetches from the leader in one poll. The next poll continues. */
    private static final int MAX_FETCHES = 100;

    /**
     * The result of a poll.
     *
     * @param changes every change since the previous result, in log order; empty if {@code afterGap}
     * @param states the states after these changes
     * @param afterGap whether the changes that led to {@code states} are unknown: this is the first result, the log was
     *     deleted before it was read, or the quorum lost committed records
     * @param upToDate whether the result includes every change that was committed when the poll started
     */
    public record Update(
            List<Change> changes, Map<TopicPartition, PartitionState> states, boolean afterGap, boolean upToDate) {}

    /** A committed voter set. If it comes from a snapshot, the offset is the last one in that snapshot. */
    public record VoterChange(long offset, List<Integer> voters) {}

    /** A controller that responded as the leader, and the controllers that were then not in a later epoch. */
    private record Leader(ControllerConnection connection, Reply reply, List<Integer> notLater) {}

    private record EpochVoters(int epoch, List<Integer> voters) {}

    private final List<ControllerConnection> controllers;
    private final MetadataDecoder decoder;
    /** The order in which to query the controllers: the last leader first, and unresponsive ones last. */
    private final List<ControllerConnection> order;

    private final CommittedVoters voters;
    private final List<DynamicSettings> settings = new ArrayList<>();
    private volatile QuorumView quorum;
    private PartitionImage image = new PartitionImage();
    private Position position = Position.START;
    private boolean loading = true;
    private Optional<String> failure = Optional.empty();

    /** The leader whose committed records the last poll has read completely. */
    private Optional<Leader> caughtUpWith = Optional.empty();

    /** The epoch and the voter set for which a leader was last described. */
    private Optional<EpochVoters> described = Optional.empty();

    MetadataLogFollower(List<? extends ControllerConnection> controllers, MetadataDecoder decoder) {
        this.controllers = List.copyOf(controllers);
        this.order = new ArrayList<>(controllers);
        this.decoder = decoder;
        this.voters = new CommittedVoters(
                controllers.stream().map(ControllerConnection::nodeId).toList());
        this.quorum = new QuorumView(OptionalInt.empty(), voters.ids(), false);
    }

    /** Creates a follower that connects lazily. {@code addresses} has the address of every controller, by node id. */
    public static MetadataLogFollower of(Map<Integer, InetSocketAddress> addresses, MetadataDecoder decoder) {
        return new MetadataLogFollower(
                addresses.entrySet().stream()
                        .map(node -> new ControllerConnection(node.getKey(), node.getValue()))
                        .toList(),
                decoder);
    }

    /**
     * Reads the newly committed records. Returns empty if no leader responds or the log is still being loaded, and
     * always after a record that could not be interpreted.
     */
    public Optional<Update> poll() {
        try {
            caughtUpWith = Optional.empty();
            Optional<Leader> leader = failure.isPresent() ? Optional.empty() : findLeader();
            Optional<Update> update = leader.flatMap(this::follow);
            quorum = new QuorumView(
                    leader.stream().mapToInt(found -> found.connection.nodeId()).findFirst(),
                    voters.ids(),
                    update.filter(Update::upToDate).isPresent());
            return update;
        } catch (RuntimeException e) {
            LOG.warn("stopped following the metadata log at offset {}", position.offset(), e);
            failure = Optional.of("the metadata log cannot be read from offset " + position.offset() + " on: " + e);
            return Optional.empty();
        }
    }

    /** Returns why the polls have stopped for good, if they have. */
    public Optional<String> failure() {
        return failure;
    }

    /** Returns the partitions that the polls have read, by name. */
    public Map<String, CommittedPartition> partitions() {
        return image.committed();
    }

    /** Returns the quorum as of the last poll. Any thread may call it. */
    public QuorumView quorum() {
        return quorum;
    }

    /** Returns the directory id and the endpoints of a current or former voter. Any thread may call it. */
    public Optional<VotersRecord.Voter> voter(int id) {
        return voters.describe(id);
    }

    /** Returns each state of the settings since the previous call, in log order. A gap has only its last state. */
    public List<DynamicSettings> drainSettings() {
        List<DynamicSettings> drained = List.copyOf(settings);
        settings.clear();
        return drained;
    }

    /** Returns the voter sets that the polls have read since the previous call, in log order. */
    public List<VoterChange> drainVoterChanges() {
        return voters.drainChanges();
    }

    /**
     * Describes the leader if its log is exactly what the polls have read, so that it must use the last voter set in
     * it. Returns one description for each epoch and voter set.
     */
    public Optional<QuorumDescription> describeLeader() {
        if (caughtUpWith.isEmpty()) {
            return Optional.empty();
        }
        Leader leader = caughtUpWith.get();
        Optional<EpochVoters> state = Optional.of(new EpochVoters(leader.reply.epoch(), voters.ids()));
        try {
            Optional<QuorumDescription> description = state.equals(described)
                    ? Optional.empty()
                    : leader.connection
                            .describe()
                            .filter(found ->
                                    found.epoch() == leader.reply.epoch() && found.isCommittedUpTo(position.offset()));
            described = description.isPresent() ? state : described;
            return description;
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Queries controllers until a majority confirms a leader. Otherwise, returns the leader of the latest epoch. */
    private Optional<Leader> findLeader() {
        Map<Integer, Integer> epochs = new HashMap<>();
        Optional<Leader> latest = Optional.empty();
        for (ControllerConnection controller : List.copyOf(order)) {
            try {
                Reply reply = controller.fetch(position);
                epochs.put(controller.nodeId(), reply.epoch());
                if (!(reply instanceof Reply.NotLeader)
                        && latest.stream().allMatch(other -> other.reply.epoch() < reply.epoch())) {
                    latest = Optional.of(new Leader(controller, reply, List.of()));
                    order.remove(controller);
                    order.add(0, controller);
                }
            } catch (IOException e) {
                order.remove(controller);
                order.add(controller);
            }
            latest = latest.map(
                    leader -> new Leader(leader.connection, leader.reply, notLater(epochs, leader.reply.epoch())));
            if (latest.filter(this::isConfirmed).isPresent()) {
                return latest;
            }
        }
        return latest;
    }

    private static List<Integer> notLater(Map<Integer, Integer> epochs, int epoch) {
        return epochs.entrySet().stream()
                .filter(entry -> entry.getValue() <= epoch)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The result can change while the log is read, because the voter set is part of it. */
    private boolean isConfirmed(Leader leader) {
        return voters.isMajority(leader.notLater);
    }

    private Optional<Update> follow(Leader leader) {
        boolean caughtUp;
        try {
            caughtUp = catchUp(leader);
        } catch (IOException e) {
            caughtUp = false; // the records that were already applied are committed, and are reported
        }
        caughtUpWith = caughtUp ? Optional.of(leader) : Optional.empty();
        List<Change> changes = image.drainChanges();
        if (loading && !caughtUp) {
            return Optional.empty();
        }
        Update update =
                new Update(loading ? List.of() : changes, image.states(), loading, caughtUp && isConfirmed(leader));
        image.changedSettings().ifPresent(settings::add);
        loading = false;
        return Optional.of(update);
    }

    /** Reads up to the leader's high watermark, and returns whether it was reached. */
    private boolean catchUp(Leader leader) throws IOException {
        Reply reply = leader.reply;
        for (int fetches = 0; fetches < MAX_FETCHES && reply.epoch() == leader.reply.epoch(); fetches++) {
            switch (reply) {
                case Reply.Batches batches -> {
                    applyCommitted(batches);
                    if (position.offset() >= batches.highWatermark()) {
                        return batches.highWatermark() >= 0;
                    }
                }
                case Reply.Snapshot snapshot ->
                    reload(leader.connection.fetchSnapshot(snapshot.end()).batches(), snapshot.end());
                case Reply.Diverged _
                when isConfirmed(leader) -> {
                    LOG.warn("the quorum has lost committed metadata records below offset {}", position.offset());
                    reload(List.of(), Position.START);
                }
                default -> {
                    return false;
                }
            }
            reply = leader.connection.fetch(position);
        }
        return false;
    }

    private void applyCommitted(Reply.Batches batches) {
        for (RecordBatch batch : batches.records().batches()) {
            if (batch.nextOffset() > batches.highWatermark()) {
                return; // an election may still replace this batch; it is fetched again
            }
            if (batch.baseOffset() != position.offset()) {
                throw new IllegalStateException("the next batch starts at offset " + batch.baseOffset());
            }
            apply(batch, batch.baseOffset());
            if (!loading) {
                image.changedSettings().ifPresent(settings::add);
            }
            position = new Position(batch.nextOffset(), batch.partitionLeaderEpoch());
        }
    }

    /** Replaces the image with that of a snapshot. */
    private void reload(Iterable<? extends RecordBatch> snapshot, Position end) {
        image = new PartitionImage();
        snapshot.forEach(batch -> apply(batch, end.offset() - 1));
        position = end;
        loading = true;
    }

    private void apply(RecordBatch batch, long offset) {
        batch.ensureValid();
        if (batch.isControlBatch()) {
            voters.apply(batch, offset);
        } else {
            batch.forEach(entry -> decoder.apply(entry.value(), image));
        }
    }

    @Override
    public void close() {
        controllers.forEach(ControllerConnection::close);
    }
}
