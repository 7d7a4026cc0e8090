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
 * The ISR as its leader must see it, and how it has the controller change it. A change that is on its way may or may not be
 * in force: as long as that is not known, the high watermark waits for the members of both.
 */
final class Isr {
    private final BrokerContext context;
    private final Partition partition;
    private final LeaderState leader;
    private List<Integer> committed;
    private Optional<AlterIsr> proposed = Optional.empty();
    private boolean onTheWay;

    Isr(BrokerContext context, Partition partition, LeaderState leader, List<Integer> committed) {
        this.context = context;
        this.partition = partition;
        this.leader = leader;
        this.committed = committed;
    }

    /** Who is in it for certain. */
    List<Integer> committed() {
        return committed;
    }

    /** Everybody who may be in the ISR. */
    List<Integer> maximal() {
        if (proposed.isEmpty()) {
            return committed;
        }
        TreeSet<Integer> all = new TreeSet<>(committed);
        proposed.get().isr().forEach(member -> all.add(member.brokerId()));
        return new ArrayList<>(all);
    }

    /** The controller told what is in force: the change is in it, or will be refused for its old partition epoch. */
    void commit(List<Integer> isr) {
        if (!isr.equals(committed)) {
            context.logger()
                    .info(
                            "{} ISR updated to {} and version updated to {}",
                            partition,
                            commas(isr),
                            partition.state().partitionEpoch());
        }
        committed = isr;
        settled();
    }

    private static String commas(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private void settled() {
        proposed = Optional.empty();
        onTheWay = false;
    }

    /**
     * A follower fetched. It may enter the ISR once it has all that may have been committed: up to the high watermark, which
     * lags on a new leader, and up to the start of the leader's epoch, before which everything may be committed (KAFKA-7128).
     */
    void followerFetched(int follower, FollowerProgress progress) {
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
                .filter(broker -> broker.usable()
                        && (progress.brokerEpoch() < 0
                                || context.has(Defect.KIP_903)
                                || broker.epoch() == progress.brokerEpoch()))
                .isPresent();
    }

    /** Repeats a change whose outcome is unknown; else takes out followers that lag for too long. */
    void tick() {
        if (proposed.isPresent() && !onTheWay) {
            send(proposed.get());
        }
        if (proposed.isEmpty()) {
            List<Integer> inSync = committed.stream().filter(this::keepsPace).toList();
            if (inSync.size() < committed.size()) {
                propose(inSync);
            }
        }
    }

    private boolean keepsPace(int member) {
        FollowerProgress progress = leader.followers().get(member);
        return progress == null
                || !progress.behind(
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
                        commas(committed),
                        commas(next),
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
        onTheWay = true;
        context.peers().alterIsr(change, new Peers.Outcome<>() {
            @Override
            public void reply(AlterIsrReply reply) {
                answered(change, reply);
            }

            @Override
            public void lost() {
                if (partition.leads(leader) && concerns(change)) {
                    onTheWay = false;
                }
            }
        });
    }

    private boolean concerns(AlterIsr change) {
        return proposed.isPresent() && partition.state().partitionEpoch() == change.partitionEpoch();
    }

    private void answered(AlterIsr change, AlterIsrReply reply) {
        if (!partition.leads(leader)) {
            return;
        }
        if (reply.state().isPresent()) {
            partition.apply(reply.state().get());
        } else if (concerns(change)) {
            refused(reply.error());
        }
    }

    private void refused(Errors error) {
        context.logger().info("{} Failed to alter partition: {}", partition, error);
        switch (error) {
            case INELIGIBLE_REPLICA, OPERATION_NOT_ATTEMPTED -> {
                settled();
                leader.advanceHighWatermark(); // nobody waits for the one who may not enter any more (KAFKA-15021)
            }
            // The outcome is not known: the same change must be asked for again.
            case NOT_CONTROLLER, REQUEST_TIMED_OUT, STALE_BROKER_EPOCH, UNKNOWN_SERVER_ERROR -> onTheWay = false;
            default -> {
                // INVALID_UPDATE_VERSION, FENCED_LEADER_EPOCH and so on: the controller knows a newer state, which will
                // come with the metadata. Until then the high watermark keeps waiting for the members of both.
            }
        }
    }
}
