package io.sunder.histories.check.outage;

import static io.sunder.histories.check.outage.LeaderViews.UNKNOWN;

import io.sunder.histories.check.outage.LeaderViews.View;
import io.sunder.histories.check.outage.OpenExchanges.Exchange;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.verdict.OutageCause;
import io.sunder.histories.verdict.OutageCause.Standing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Finds what keeps the leader of a partition from raising its high watermark at one moment. The rules are those of
 * Kafka's {@code Partition.maybeIncrementLeaderHW}.
 */
final class ReplicationObstacles {

    private static final long NANOS_PER_TENTH = 100_000_000;

    private final Moment moment;
    private final String partition;
    private final ObservedState state;
    private final Optional<View> view;

    private ReplicationObstacles(Moment moment, String partition, ObservedState state, Optional<View> view) {
        this.moment = moment;
        this.partition = partition;
        this.state = state;
        this.view = view;
    }

    /** Prepares the search, unless neither the trace nor the observer has shown the partition. */
    static Optional<ReplicationObstacles> of(Moment moment, String partition) {
        Optional<View> view = moment.leaders().of(TopicIncarnations.kafkaName(partition));
        return view.map(traced -> traced.state)
                .map(state -> new ObservedState(state.leader(), state.leaderEpoch(), state.isr(), state.elr()))
                .or(() -> moment.cluster().state(partition, moment.nanos()))
                .map(state -> new ReplicationObstacles(moment, partition, state, view));
    }

    int leader() {
        return state.leader();
    }

    /** Returns an obstacle with which the leader can commit no new record, whatever the offsets of its replicas. */
    Optional<OutageCause> ofMembership() {
        int minimum = moment.cluster().minIsr(partition, moment.nanos());
        if (!state.isr().isEmpty() && state.isr().size() < minimum) {
            return Optional.of(new OutageCause.BelowMinIsr(minimum));
        }
        return waitsFor(Standing.STOPPED, follower -> moment.cluster().isStopped(follower, moment.nanos()))
                .or(() -> waitsFor(
                        Standing.CUT_OFF,
                        follower -> moment.cluster().isBlocked(follower.toString(), leader(), moment.nanos())));
    }

    /** Returns the followers that lack a record which the leader has, and has not committed. */
    Optional<OutageCause> ofOffsets() {
        long highWatermark = highWatermark();
        long logEnd = Math.max(
                view.map(traced -> traced.logEnd).orElse(UNKNOWN),
                leaderPoll().map(ReplicaReport::logEnd).orElse(UNKNOWN));
        if (logEnd <= highWatermark) {
            return Optional.empty();
        }
        // The high watermark may have risen since the leader last reported it, which only the last rule allows for.
        return waitsFor(Standing.BEHIND, follower -> isBehind(follower, highWatermark + 1))
                .or(() -> view.flatMap(traced -> outsider(traced, highWatermark)))
                .or(() -> view.flatMap(_ -> waitsFor(Standing.BEHIND, follower -> isBehind(follower, logEnd))));
    }

    /** Returns the highest high watermark that the leader has reported, or {@link LeaderViews#UNKNOWN}. */
    long highWatermark() {
        return Math.max(
                view.map(traced -> traced.highWatermark).orElse(UNKNOWN),
                leaderPoll().map(ReplicaReport::highWatermark).orElse(UNKNOWN));
    }

    /** Returns whether the leader has committed an offset, and reported a last stable offset that does not pass it. */
    boolean isUnstable(long offset) {
        return view.flatMap(traced -> traced.fetched)
                .filter(last -> last.lastStableOffset() != UNKNOWN
                        && last.lastStableOffset() <= offset
                        && offset < last.highWatermark())
                .isPresent();
    }

    /** An earlier poll may be from before the leader's election. */
    private Optional<ReplicaReport> leaderPoll() {
        return Optional.ofNullable(moment.cluster().polls(partition, leader()).floorEntry(moment.nanos()))
                .map(Map.Entry::getValue)
                .filter(poll -> poll.time() >= moment.sinceNanos() && poll.highWatermark() != UNKNOWN);
    }

    /** Returns the followers that match a condition, among those that the leader treats as members of the ISR. */
    private Optional<OutageCause> waitsFor(Standing ofMembers, Predicate<Integer> condition) {
        List<Integer> followers = view.map(traced -> traced.state.replicas()).orElse(state.isr()).stream()
                .filter(replica ->
                        replica != leader() && standing(replica, ofMembers).isPresent())
                .filter(condition)
                .sorted()
                .toList();
        if (followers.isEmpty()) {
            return Optional.empty();
        }
        Optional<Standing> first = standing(followers.getFirst(), ofMembers);
        return Optional.of(new OutageCause.FollowerWait(
                followers.stream()
                        .filter(follower -> standing(follower, ofMembers).equals(first))
                        .toList(),
                first.orElseThrow()));
    }

    private Optional<Standing> standing(int follower, Standing ofMembers) {
        boolean proposed = view.map(View::proposedIsr).orElse(state.isr()).contains(follower);
        if (state.isr().contains(follower)) {
            return Optional.of(proposed ? ofMembers : Standing.LEAVING);
        } else if (proposed) {
            return Optional.of(Standing.JOINING);
        }
        return view.filter(traced -> moment.leaders().missesRemoval(traced, follower))
                .map(_ -> Standing.LEAVING);
    }

    /** A follower whose fetch the leader does not answer is not to blame. Without a trace, its next poll decides. */
    private boolean isBehind(int follower, long offset) {
        if (view.isEmpty()) {
            Map.Entry<Long, ReplicaReport> poll =
                    moment.cluster().polls(partition, follower).ceilingEntry(moment.nanos());
            return poll != null && poll.getValue().logEnd() < offset;
        }
        return fetchOffset(follower, view.get()) < offset
                && lastFetch(follower).filter(moment::isAtBroker).isEmpty();
    }

    private Optional<Exchange> lastFetch(int follower) {
        return moment.exchanges().lastReplication(TopicIncarnations.kafkaName(partition), follower, leader());
    }

    /** A leader knows nothing of a follower that has not fetched since its election. */
    private long fetchOffset(int follower, View traced) {
        return lastFetch(follower)
                .flatMap(fetch -> fetch.position(traced.state.partition()))
                .filter(position -> position.currentLeaderEpoch() >= traced.electedEpoch)
                .map(FetchApi.Position::fetchOffset)
                .orElse(UNKNOWN);
    }

    /** The leader notices that the lag time has passed only when it next updates the high watermark. */
    private Optional<OutageCause> outsider(View traced, long highWatermark) {
        for (int replica : traced.state.replicas()) {
            Long caughtUp = traced.caughtUpNanos.get(replica);
            if (caughtUp != null
                    && standing(replica, Standing.BEHIND).isEmpty()
                    && moment.leaders().isActive(replica)
                    && Math.max(traced.replicatedNanos, moment.sinceNanos()) - caughtUp <= moment.lagTimeNanos()
                    && fetchOffset(replica, traced) <= highWatermark) {
                long roundedNanos = Math.round((double) caughtUp / NANOS_PER_TENTH) * NANOS_PER_TENTH;
                return Optional.of(new OutageCause.OutsiderWait(
                        replica,
                        TimeUnit.NANOSECONDS.toMillis(roundedNanos),
                        TimeUnit.NANOSECONDS.toMillis(moment.lagTimeNanos())));
            }
        }
        return Optional.empty();
    }
}
