package io.sunder.broker.replica;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/**
 * The leader's view of the ISR, and the AlterPartition requests that change it. A pending change may or may not have
 * been committed by the controller. Until that is known, the high watermark waits for the members of both the committed
 * and the proposed ISR.
 */
final class Isr {
    private final BrokerContext context;
    private final LocalPartition partition;
    private final LeaderState leader;
    private List<Integer> committed;
    private Optional<AlterIsr> proposed = Optional.empty();
    private boolean inFlight;

    Isr(BrokerContext context, LocalPartition partition, LeaderState leader, List<Integer> committed) {
        this.context = context;
        this.partition = partition;
        this.leader = leader;
        this.committed = committed;
    }

    /** Returns the ISR that the controller has committed. */
    List<Integer> committed() {
        return committed;
    }

    /** Returns the union of the committed and the proposed ISR. */
    List<Integer> maximal() {
        if (proposed.isEmpty()) {
            return committed;
        }
        TreeSet<Integer> all = new TreeSet<>(committed);
        proposed.get().isr().forEach(member -> all.add(member.brokerId()));
        return new ArrayList<>(all);
    }

    /** Applies the committed ISR. A pending change is either included or will be rejected for its partition epoch. */
    void commit(List<Integer> isr) {
        if (!isr.equals(committed)) {
            context.logger()
                    .info(
                            "{} ISR updated to {} and version updated to {}",
                            partition,
                            commaSeparated(isr),
                            partition.state().partitionEpoch());
        }
        committed = isr;
        clearPending();
    }

    private static String commaSeparated(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private void clearPending() {
        proposed = Optional.empty();
        inFlight = false;
    }

    /**
     * Proposes to add a follower that has every record that may be committed. The follower must have reached both the
     * high watermark, which lags on a new leader, and the start offset of the leader epoch, below which any record may
     * be committed (KAFKA-7128).
     */
    void maybeExpandIsr(int follower, FollowerProgress progress) {
        if (proposed.isPresent() || committed.contains(follower) || !eligible(follower, progress)) {
            return;
        }
        long required = context.has(Defect.KAFKA_7128)
                ? partition.highWatermark()
                : Math.max(partition.highWatermark(), leader.startOffset());
        if (progress.endOffset() >= required) {
            List<Integer> next = new ArrayList<>(committed);
            next.add(follower);
            propose(next);
        }
    }

    private boolean eligible(int follower, FollowerProgress progress) {
        if (context.has(Defect.KIP_841)) {
            return true;
        }
        return context.image()
                .broker(follower)
                .filter(broker -> broker.isActive()
                        && (progress.brokerEpoch() < 0
                                || context.has(Defect.KIP_903)
                                || broker.epoch() == progress.brokerEpoch()))
                .isPresent();
    }

    /** Retries a change whose outcome is unknown, or else proposes to remove followers that are out of sync. */
    void tick() {
        if (proposed.isPresent() && !inFlight) {
            send(proposed.get());
        }
        if (proposed.isEmpty()) {
            List<Integer> inSync = committed.stream().filter(this::isInSync).toList();
            if (inSync.size() < committed.size()) {
                propose(inSync);
            }
        }
    }

    private boolean isInSync(int member) {
        FollowerProgress progress = leader.followers().get(member);
        return progress == null
                || !progress.isOutOfSync(
                        partition.log().endOffset(),
                        context.nowMs(),
                        context.settings().lagTimeMaxMs());
    }

    private void propose(List<Integer> next) {
        context.logger()
                .info(
                        "{} {} ISR from {} to {}. Leader: (highWatermark: {}, endOffset: {})",
                        partition,
                        next.size() < committed.size() ? "Shrinking" : "Expanding",
                        commaSeparated(committed),
                        commaSeparated(next),
                        partition.highWatermark(),
                        partition.log().endOffset());
        List<AlterIsr.Member> members = new ArrayList<>();
        for (int id : next) {
            FollowerProgress progress = leader.followers().get(id);
            long brokerEpoch = progress == null ? context.brokerEpoch().getAsLong() : progress.brokerEpoch();
            members.add(new AlterIsr.Member(id, context.has(Defect.KIP_903) ? AlterIsr.ANY_EPOCH : brokerEpoch));
        }
        send(new AlterIsr(
                context.brokerId(),
                context.brokerEpoch().getAsLong(),
                partition.id(),
                leader.epoch(),
                partition.state().partitionEpoch(),
                members));
    }

    private void send(AlterIsr change) {
        proposed = Optional.of(change);
        inFlight = true;
        Runnable onFailure = () -> {
            if (partition.isLeader(leader) && isPending(change)) {
                inFlight = false;
            }
        };
        context.peers().alterIsr(change, new Peers.Outcome<>(reply -> handleResponse(change, reply), onFailure));
    }

    private boolean isPending(AlterIsr change) {
        return proposed.isPresent() && partition.state().partitionEpoch() == change.partitionEpoch();
    }

    private void handleResponse(AlterIsr change, AlterIsrReply reply) {
        if (!partition.isLeader(leader)) {
            return;
        }
        if (reply.state().isPresent()) {
            partition.apply(reply.state().get());
        } else if (isPending(change)) {
            handleError(reply.error());
        }
    }

    private void handleError(Errors error) {
        context.logger().info("{} Failed to alter partition: {}", partition, error);
        switch (error) {
            case INELIGIBLE_REPLICA, OPERATION_NOT_ATTEMPTED -> {
                clearPending();
                leader.maybeIncrementLeaderHW(); // stop waiting for the rejected replica (KAFKA-15021)
            }
            // The outcome is unknown, so the same change must be retried.
            case NOT_CONTROLLER, REQUEST_TIMED_OUT, STALE_BROKER_EPOCH, UNKNOWN_SERVER_ERROR -> inFlight = false;
            default -> {
                // INVALID_UPDATE_VERSION, FENCED_LEADER_EPOCH and similar: the controller has a newer state, which will
                // arrive with the metadata. Until then the high watermark waits for the maximal ISR.
            }
        }
    }
}
