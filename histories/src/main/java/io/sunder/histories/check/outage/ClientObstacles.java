package io.sunder.histories.check.outage;

import io.sunder.histories.check.outage.OpenExchanges.Exchange;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.OutageCause;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds what keeps a client from writing or reading at one moment. Of several obstacles, it returns the one that a
 * request could not avoid by a retry: first those of the leader and its ISR, then those of the client's own requests.
 */
final class ClientObstacles {

    /** A request that has waited for less than this, beyond the wait that it asks for, is not overdue. */
    private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The obstacles of the Produce requests, for {@link #OVERDUE_NANOS}. A request can have a thousand partitions. */
    private final Map<Long, Optional<OutageCause.OtherPartition>> ofRequests = new HashMap<>();

    private long searchedNanos;

    OutageCause find(Outage outage, Moment moment) {
        return ReplicationObstacles.of(moment, outage.partition())
                .flatMap(replication -> find(outage, moment, replication))
                .orElseGet(OutageCause.NotKnown::new);
    }

    private Optional<OutageCause> find(Outage outage, Moment moment, ReplicationObstacles replication) {
        int leader = replication.leader();
        if (leader < 0) {
            return Optional.of(new OutageCause.NoLeader());
        }
        Contract contract = moment.cluster().contract(outage.partition());
        return moment.cluster()
                .stop(leader, moment.nanos(), moment.nanos())
                .<OutageCause>map(stop -> new OutageCause.LeaderStopped(leader, stop.paused()))
                .or(() -> outage.kind() == Outage.Kind.WRITES
                        ? ofWrites(outage.partition(), contract, moment, replication)
                        : ofReads(outage, contract, moment, replication));
    }

    private Optional<OutageCause> ofWrites(
            String name, Contract contract, Moment moment, ReplicationObstacles replication) {
        int leader = replication.leader();
        String partition = TopicIncarnations.kafkaName(name);
        boolean needsFollowers = contract.acks() == Contract.Acks.ALL;
        Optional<Exchange> last = moment.exchanges().lastWrite(partition);
        boolean mayBeAtLeader = last.map(
                        write -> write.isAtServer() && write.request().toNode() == leader)
                .orElse(true);
        Optional<OutageCause> cause = needsFollowers ? replication.ofMembership() : Optional.empty();
        return cause.or(() -> blocked(last, leader, moment))
                .or(() -> (needsFollowers && mayBeAtLeader) ? replication.ofOffsets() : Optional.empty())
                .or(() -> last.flatMap(write -> error(write, partition, leader, moment)
                        .or(() -> moment.exchanges()
                                .firstUnansweredWrite(write.request(), leader)
                                .flatMap(first -> ofQueue(first, partition, moment)))
                        .or(() -> coordinator(write, moment))
                        .or(() -> wrongLeader(write, leader))));
    }

    /** Returns why the first request on a producer's connection has no response. */
    private Optional<OutageCause> ofQueue(Exchange first, String partition, Moment moment) {
        if (!first.isAtServer() || !isOverdue(first, moment)) {
            return unanswered(first, moment);
        }
        if (moment.nanos() - searchedNanos > OVERDUE_NANOS) {
            ofRequests.clear();
            searchedNanos = moment.nanos();
        }
        return ofRequests
                .computeIfAbsent(first.request().sequence(), _ -> waitingPartition(first.request(), moment))
                .map(other -> other.partition().equals(partition) ? other.cause() : other)
                .or(() -> unanswered(first, moment));
    }

    private static Optional<OutageCause.OtherPartition> waitingPartition(TraceMessage write, Moment moment) {
        return write.body().partitions().stream()
                .flatMap(part -> ReplicationObstacles.of(moment, part.partition())
                        .filter(other -> other.leader() == write.toNode()
                                && moment.cluster().contract(part.partition()).acks() == Contract.Acks.ALL)
                        .flatMap(other -> other.ofMembership().or(other::ofOffsets))
                        .map(cause -> new OutageCause.OtherPartition(part.partition(), cause))
                        .stream())
                .findFirst();
    }

    private static Optional<OutageCause> ofReads(
            Outage outage, Contract contract, Moment moment, ReplicationObstacles replication) {
        int leader = replication.leader();
        String partition = TopicIncarnations.kafkaName(outage.partition());
        long offset = outage.offset().orElse(Long.MAX_VALUE);
        long highWatermark = replication.highWatermark();
        boolean uncommitted =
                outage.offset().isPresent() && highWatermark != LeaderViews.UNKNOWN && highWatermark <= offset;
        Optional<Exchange> last = moment.exchanges().lastRead(partition, offset);
        // A consumer that may read from a follower need not reach the leader.
        int source = contract.followerReads()
                ? last.map(read -> read.request().toNode()).orElse(leader)
                : leader;
        Optional<OutageCause> cause =
                uncommitted ? replication.ofMembership().or(replication::ofOffsets) : Optional.empty();
        return cause.or(() -> source == leader ? blocked(last, leader, moment) : Optional.empty())
                .or(() -> (contract.isolation() == Contract.Isolation.READ_COMMITTED && replication.isUnstable(offset))
                        ? Optional.of(new OutageCause.OpenTransaction())
                        : Optional.empty())
                .or(() -> last.flatMap(read -> error(read, partition, source, moment)))
                .or(() -> last.filter(_ -> source == leader)
                        .flatMap(read -> Optional.of(read)
                                .filter(_ -> read.request().toNode() == leader)
                                .flatMap(_ -> unanswered(read, moment))
                                .or(() -> coordinator(read, moment))
                                .or(() -> wrongLeader(read, leader))))
                // After a follower's error, a consumer asks the leader, which may send it to a follower again.
                .or(() -> moment.exchanges()
                        .failedRead(partition)
                        .filter(_ -> contract.followerReads())
                        .flatMap(read -> error(read, partition, read.request().toNode(), moment)));
    }

    /** Applies to the link of the last request. Without one, the client may be in any group. */
    private static Optional<OutageCause> blocked(Optional<Exchange> last, int leader, Moment moment) {
        Set<String> ends = last.map(one -> Set.of(one.request().from())).orElseGet(moment.cluster()::clientEnds);
        return ends.stream().allMatch(end -> moment.cluster().isBlocked(end, leader, moment.nanos()))
                ? Optional.of(new OutageCause.Unreachable(leader))
                : Optional.empty();
    }

    private static Optional<OutageCause> error(Exchange last, String partition, int broker, Moment moment) {
        return last.error(partition, moment.sinceNanos())
                .filter(_ -> last.request().toNode() == broker)
                .map(error -> new OutageCause.ErrorResponse(broker, error, last.isInjected(partition)));
    }

    private static Optional<OutageCause> unanswered(Exchange exchange, Moment moment) {
        int leader = exchange.request().toNode();
        if (!exchange.isAtServer() && !exchange.isDelivered()) {
            return Optional.of(new OutageCause.Unreachable(leader));
        }
        return (moment.isAtBroker(exchange) && isOverdue(exchange, moment))
                ? Optional.of(new OutageCause.NoAnswer(leader))
                : Optional.empty();
    }

    private static boolean isOverdue(Exchange exchange, Moment moment) {
        long allowedMs = exchange.request().body() instanceof FetchApi.Request fetch ? fetch.maxWaitMs() : 0;
        return moment.nanos() - exchange.request().timeNanos()
                > TimeUnit.MILLISECONDS.toNanos(allowedMs) + OVERDUE_NANOS;
    }

    /** Applies if the last request for the partition has succeeded, so that it is the client's turn. */
    private static Optional<OutageCause> coordinator(Exchange last, Moment moment) {
        boolean withoutTransaction = last.request().body() instanceof ProduceApi.Request produce
                && produce.transactionalId().isEmpty();
        return moment.exchanges()
                .lastCoordination(last.request())
                .filter(_ -> last.isSuccessful() && !last.mayBeRepeated() && !withoutTransaction)
                .filter(asked -> (asked.isDelivered() ? !asked.isSuccessful() : isOverdue(asked, moment))
                        || moment.cluster().isStopped(asked.request().toNode(), moment.nanos()))
                .map(asked -> new OutageCause.CoordinatorWait(asked.request().toNode()));
    }

    private static Optional<OutageCause> wrongLeader(Exchange last, int leader) {
        return last.request().toNode() == leader
                ? Optional.empty()
                : Optional.of(new OutageCause.WrongLeader(last.request().toNode(), leader));
    }
}
