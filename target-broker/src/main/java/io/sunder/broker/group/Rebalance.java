package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.GroupClock;
import io.sunder.broker.group.Member.Responses;
import java.util.List;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.protocol.Errors;

/** Moves a classic group from one generation to the next, and expires its members. */
record Rebalance(GroupSettings settings, GroupClock clock, GroupLog log) {
    /** Starts a rebalance, or tries to complete the join phase if one is in progress. */
    void prepareIfNeeded(Group group) {
        if (group.is(ClassicGroupState.PREPARING_REBALANCE)) {
            maybeCompleteJoin(group);
        } else if (!group.is(ClassicGroupState.DEAD)) {
            prepare(group);
        }
    }

    private void prepare(Group group) {
        if (group.is(ClassicGroupState.COMPLETING_REBALANCE)) {
            dropAssignments(group, Errors.REBALANCE_IN_PROGRESS);
        }
        if (group.is(ClassicGroupState.EMPTY)) {
            group.timer.startInitial(clock.nowMs(), settings.initialRebalanceDelayMs(), group.rebalanceTimeoutMs());
        } else {
            group.timer.start(clock.nowMs(), group.rebalanceTimeoutMs());
        }
        group.unsynced.clear();
        group.transitionTo(ClassicGroupState.PREPARING_REBALANCE, clock.wallMs());
        maybeCompleteJoin(group);
    }

    /** Discards the generation's assignment and fails the pending SyncGroup requests. */
    void dropAssignments(Group group, Errors error) {
        for (Member member : List.copyOf(group.members())) {
            member.assign(Member.NO_ASSIGNMENT);
            member.completeSync(Responses.sync(error));
        }
    }

    /** Completes the join phase if all members have joined. */
    void maybeCompleteJoin(Group group) {
        if (group.is(ClassicGroupState.PREPARING_REBALANCE)
                && group.timer.mayEndEarly()
                && group.hasAllMembersJoined()) {
            completeJoin(group);
        }
    }

    private void completeJoin(Group group) {
        long now = clock.nowMs();
        List.copyOf(group.members()).stream()
                .filter(member -> !member.awaitsJoin() && member.instanceId.isEmpty())
                .forEach(group::remove);
        if (!group.members().isEmpty() && !group.electLeader()) {
            group.timer.start(now, group.rebalanceTimeoutMs());
            return;
        }
        group.nextGeneration();
        if (group.members().isEmpty()) {
            group.transitionTo(ClassicGroupState.EMPTY, clock.wallMs());
            log.save(group, member -> Member.NO_ASSIGNMENT);
            return;
        }
        group.transitionTo(ClassicGroupState.COMPLETING_REBALANCE, clock.wallMs());
        group.timer.syncUntil(now + group.rebalanceTimeoutMs());
        group.members().forEach(member -> group.unsynced.add(member.id()));
        for (Member member : List.copyOf(group.members())) {
            member.resetSession(now);
            member.completeJoin(Responses.joined(group, member));
        }
    }

    /** Removes a member and rebalances the others. */
    void removeMember(Group group, Member member) {
        group.remove(member);
        member.failPendingRequests(Errors.UNKNOWN_MEMBER_ID);
        prepareIfNeeded(group);
    }

    /** Expires the timeouts of one group. */
    void tick(Group group) {
        long now = clock.nowMs();
        if (group.pendingMembers.values().removeIf(until -> now >= until)) {
            maybeCompleteJoin(group);
        }
        for (Member member : List.copyOf(group.members())) {
            if (member.expired(now) && group.member(member.id()).isPresent()) {
                removeMember(group, member);
            }
        }
        if (group.is(ClassicGroupState.PREPARING_REBALANCE)
                && group.timer.joinExpired(now, settings.initialRebalanceDelayMs())) {
            completeJoin(group);
        }
        if (group.is(ClassicGroupState.COMPLETING_REBALANCE)
                && !group.unsynced.isEmpty()
                && group.timer.syncExpired(now)) {
            List.copyOf(group.unsynced).forEach(id -> group.member(id).ifPresent(group::remove));
            prepareIfNeeded(group);
        }
    }

    /** The deadlines of a rebalance's join and sync phases. */
    static final class RebalanceTimer {
        private boolean initial;
        private boolean newMemberAdded;
        private long deadlineMs;
        private long remainingMs;
        private long syncDeadlineMs = Long.MAX_VALUE;

        /** Starts the initial delay of a previously empty group. The delay is extended if more members join. */
        void startInitial(long nowMs, long delayMs, long rebalanceTimeoutMs) {
            initial = true;
            newMemberAdded = false;
            deadlineMs = nowMs + delayMs;
            remainingMs = Math.max(0, rebalanceTimeoutMs - delayMs);
        }

        /** Starts waiting for the existing members to rejoin. */
        void start(long nowMs, long timeoutMs) {
            initial = false;
            deadlineMs = nowMs + timeoutMs;
        }

        /** Returns whether the join phase can end before its deadline once all members have joined. */
        boolean mayEndEarly() {
            return !initial;
        }

        void onNewMember() {
            newMemberAdded = true;
        }

        /** Returns whether the join deadline has passed. Extends the initial delay if members joined during it. */
        boolean joinExpired(long nowMs, long delayMs) {
            if (nowMs < deadlineMs) {
                return false;
            }
            if (initial && newMemberAdded && delayMs > 0 && remainingMs > 0) {
                newMemberAdded = false;
                long next = Math.min(delayMs, remainingMs);
                remainingMs -= next;
                deadlineMs = nowMs + next;
                return false;
            }
            return true;
        }

        void syncUntil(long untilMs) {
            syncDeadlineMs = untilMs;
        }

        boolean syncExpired(long nowMs) {
            return nowMs >= syncDeadlineMs;
        }
    }
}
