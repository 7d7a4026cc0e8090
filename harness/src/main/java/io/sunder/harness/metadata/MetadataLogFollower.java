package io.sunder.harness.metadata;

import io.sunder.harness.metadata.ControllerConnection.Position;
import io.sunder.harness.metadata.ControllerConnection.Reply;
import io.sunder.harness.metadata.PartitionImage.Change;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the committed records of the metadata log across elections and restarts of the controllers. One thread polls;
 * any thread may close it.
 *
 * <p>A deposed controller may still respond as the leader. The records below its high watermark are committed, but a
 * newer leader may have committed more. A poll therefore proves that it is up to date only if a majority of the
 * controllers report that they have not entered a later epoch, as in the read index protocol of Raft.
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

    /** A controller that responded as the leader, and whether a majority confirmed that there is no later one. */
    private record Leader(ControllerConnection connection, Reply reply, boolean confirmed) {}

    private final List<ControllerConnection> controllers;
    private final MetadataDecoder decoder;
    /** The order in which to query the controllers: the last leader first, and unresponsive ones last. */
    private final List<ControllerConnection> order;

    private PartitionImage image = new PartitionImage();
    private Position position = Position.START;
    private boolean loading = true;
    private boolean failed;

    MetadataLogFollower(List<? extends ControllerConnection> controllers, MetadataDecoder decoder) {
        this.controllers = List.copyOf(controllers);
        this.order = new ArrayList<>(controllers);
        this.decoder = decoder;
    }

    /** Creates a follower that connects lazily. {@code voters} has the address of every controller, by node id. */
    public static MetadataLogFollower of(Map<Integer, InetSocketAddress> voters, MetadataDecoder decoder) {
        return new MetadataLogFollower(
                voters.entrySet().stream()
                        .map(voter -> new ControllerConnection(voter.getKey(), voter.getValue()))
                        .toList(),
                decoder);
    }

    /**
     * Reads the newly committed records. Returns empty if no leader responds or the log is still being loaded, and
     * always after a record that could not be interpreted.
     */
    public Optional<Update> poll() {
        try {
            return failed ? Optional.empty() : findLeader().flatMap(this::follow);
        } catch (RuntimeException e) {
            LOG.warn("stopped following the metadata log at offset {}", position.offset(), e);
            failed = true;
            return Optional.empty();
        }
    }

    /** Queries controllers until a majority confirms a leader. Otherwise, returns the leader of the latest epoch. */
    private Optional<Leader> findLeader() {
        List<Integer> epochs = new ArrayList<>();
        Optional<Leader> latest = Optional.empty();
        for (ControllerConnection controller : List.copyOf(order)) {
            try {
                Reply reply = controller.fetch(position);
                epochs.add(reply.epoch());
                if (!(reply instanceof Reply.NotLeader)
                        && latest.stream().allMatch(other -> other.reply.epoch() < reply.epoch())) {
                    latest = Optional.of(new Leader(controller, reply, false));
                    order.remove(controller);
                    order.add(0, controller);
                }
            } catch (IOException e) {
                order.remove(controller);
                order.add(controller);
            }
            if (latest.filter(leader -> isConfirmed(leader, epochs)).isPresent()) {
                return latest.map(leader -> new Leader(leader.connection, leader.reply, true));
            }
        }
        return latest;
    }

    private boolean isConfirmed(Leader leader, List<Integer> epochs) {
        long notLater =
                epochs.stream().filter(epoch -> epoch <= leader.reply.epoch()).count();
        return 2 * notLater > controllers.size();
    }

    private Optional<Update> follow(Leader leader) {
        boolean caughtUp;
        try {
            caughtUp = catchUp(leader);
        } catch (IOException e) {
            caughtUp = false; // the records that were already applied are committed, and are reported
        }
        List<Change> changes = image.drainChanges();
        if (loading && !caughtUp) {
            return Optional.empty();
        }
        Update update =
                new Update(loading ? List.of() : changes, image.states(), loading, caughtUp && leader.confirmed);
        loading = false;
        return Optional.of(update);
    }

    /** Reads up to the leader's high watermark, and returns whether it was reached. */
    private boolean catchUp(Leader leader) throws IOException {
        Reply reply = leader.reply;
        for (int fetches = 0; fetches < MAX_FETCHES && reply.epoch() == leader.reply.epoch(); fetches++) {
            if (reply instanceof Reply.Batches batches) {
                applyCommitted(batches);
                if (position.offset() >= batches.highWatermark()) {
                    return batches.highWatermark() >= 0;
                }
            } else if (reply instanceof Reply.Snapshot snapshot) {
                reload(leader.connection.fetchSnapshot(snapshot.end()).batches(), snapshot.end());
            } else if (reply instanceof Reply.Diverged && leader.confirmed) {
                LOG.warn("the quorum has lost committed metadata records below offset {}", position.offset());
                reload(List.of(), Position.START);
            } else {
                return false;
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
            apply(batch);
            position = new Position(batch.nextOffset(), batch.partitionLeaderEpoch());
        }
    }

    /** Replaces the image with that of a snapshot. */
    private void reload(Iterable<? extends RecordBatch> snapshot, Position end) {
        image = new PartitionImage();
        snapshot.forEach(this::apply);
        position = end;
        loading = true;
    }

    private void apply(RecordBatch batch) {
        batch.ensureValid();
        if (!batch.isControlBatch()) {
            batch.forEach(entry -> decoder.apply(entry.value(), image));
        }
    }

    @Override
    public void close() {
        controllers.forEach(ControllerConnection::close);
    }
}
