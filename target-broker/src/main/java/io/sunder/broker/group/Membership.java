package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.GroupClock;
import io.sunder.broker.group.GroupCoordinator.JoinCall;
import io.sunder.broker.group.Member.Responses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.jspecify.annotations.Nullable;

/** Handles JoinGroup, SyncGroup, Heartbeat and LeaveGroup. Members receive an assignment only after it is committed. */
record Membership(GroupSettings settings, GroupClock clock, Supplier<String> ids, Rebalance rebalance, GroupLog log) {
    /** Timeout for a new member, which cannot send heartbeats while it waits for its first generation. */
    private static final long NEW_MEMBER_JOIN_TIMEOUT_MS = 300_000;

    CompletableFuture<JoinGroupResponseData> join(Group group, JoinCall call) {
        if (group.is(ClassicGroupState.DEAD)) {
            return joinError(call, Errors.COORDINATOR_NOT_AVAILABLE);
        }
        if (group.consumers().isPresent()) {
            if (!group.isEmpty()) {
                return joinError(call, Errors.INCONSISTENT_GROUP_PROTOCOL);
            }
            group.clearMembers();
        }
        if (full(group, call)) {
            group.pendingMembers.remove(call.memberId());
            group.member(call.memberId()).ifPresent(member -> rebalance.removeMember(group, member));
            return CompletableFuture.completedFuture(Responses.join("", Errors.GROUP_MAX_SIZE_REACHED));
        }
        if (!group.accepts(call.data().protocolType(), call.protocols())) {
            return joinError(call, Errors.INCONSISTENT_GROUP_PROTOCOL);
        }
        return call.memberId().isEmpty() ? joinNewMember(group, call) : joinExistingMember(group, call);
    }

    private boolean full(Group group, JoinCall call) {
        boolean known = group.member(call.memberId()).isPresent()
                || call.instanceId().flatMap(group::memberOf).isPresent();
        long others = known ? group.members().size() - 1L : group.members().size();
        return others >= settings.maxSize();
    }

    private CompletableFuture<JoinGroupResponseData> joinNewMember(Group group, JoinCall call) {
        String id = call.instanceId().orElse(call.clientId()) + "-" + ids.get();
        if (call.instanceId().flatMap(group::memberOf).isPresent()) {
            return replace(group, call.instanceId().get(), id, call);
        }
        if (call.instanceId().isEmpty() && JoinGroupRequest.requiresKnownMemberId(call.version())) {
            // A new dynamic member must first obtain an id and rejoin with it (KIP-394).
            group.pendingMembers.put(id, clock.nowMs() + call.data().sessionTimeoutMs());
            return CompletableFuture.completedFuture(Responses.join(id, Errors.MEMBER_ID_REQUIRED));
        }
        return add(group, id, call);
    }

    private CompletableFuture<JoinGroupResponseData> joinExistingMember(Group group, JoinCall call) {
        if (group.pendingMembers.containsKey(call.memberId())) {
            return add(group, call.memberId(), call);
        }
        Errors memberError = group.check(call.memberId(), call.instanceId());
        if (memberError != Errors.NONE) {
            return joinError(call, memberError);
        }
        Member member = group.member(call.memberId()).orElseThrow();
        boolean same = member.hasProtocols(call.protocols());
        boolean keepsGeneration = switch (group.state()) {
            case PREPARING_REBALANCE, EMPTY, DEAD, UNKNOWN -> false;
            // The previous response was lost.
            case COMPLETING_REBALANCE -> same;
            // A leader rejoins to trigger a rebalance, for example after it has seen new partitions.
            case STABLE -> same && !group.isLeader(member.id());
        };
        if (keepsGeneration) {
            member.resetSession(clock.nowMs());
            return CompletableFuture.completedFuture(Responses.joined(group, member));
        }
        member.update(call);
        return waitForGeneration(group, member);
    }

    private CompletableFuture<JoinGroupResponseData> add(Group group, String id, JoinCall call) {
        Member member = new Member(id, call);
        if (group.is(ClassicGroupState.PREPARING_REBALANCE) && group.generation() == 0) {
            group.timer.onNewMember();
        }
        member.setDeadline(clock.nowMs() + NEW_MEMBER_JOIN_TIMEOUT_MS);
        group.add(member, Optional.of(call.data().protocolType()));
        return waitForGeneration(group, member);
    }

    private CompletableFuture<JoinGroupResponseData> waitForGeneration(Group group, Member member) {
        CompletableFuture<JoinGroupResponseData> future = new CompletableFuture<>();
        member.awaitJoin(future);
        rebalance.prepareIfNeeded(group);
        return future;
    }

    /**
     * Handles a static member that rejoins with a new id (KIP-345). A stable group continues without a rebalance, unless
     * a partition has no owner: the member's predecessor may have been the only one that would have requested it.
     */
    private CompletableFuture<JoinGroupResponseData> replace(
            Group group, String instance, String newId, JoinCall call) {
        Optional<String> leaderBefore = group.leaderId();
        Member member = group.replace(instance, newId);
        member.update(call);
        member.resetSession(clock.nowMs());
        if (!group.is(ClassicGroupState.STABLE)
                || !group.selectProtocol().equals(group.protocolName())
                || Subscriptions.hasUnassignedPartition(group, call.partitionCounts())) {
            return waitForGeneration(group, member);
        }
        int generation = group.generation();
        return log.save(group, Member::assignment).toCompletableFuture().thenApply(error -> {
            if (error != Errors.NONE) {
                return Responses.join(newId, error);
            }
            boolean stillStable = group.is(ClassicGroupState.STABLE)
                    && group.generation() == generation
                    && group.member(newId).isPresent();
            return stillStable
                    ? unchanged(group, member, call, leaderBefore)
                    : Responses.join(newId, Errors.REBALANCE_IN_PROGRESS);
        });
    }

    private static JoinGroupResponseData unchanged(
            Group group, Member member, JoinCall call, Optional<String> leaderBefore) {
        if (JoinGroupRequest.supportsSkippingAssignment(call.version())) { // KIP-814
            return Responses.joined(group, member).setSkipAssignment(group.isLeader(member.id()));
        }
        // An old client would compute an assignment if it saw its own id as the leader.
        return Responses.joinedWithoutMembers(group, member, leaderBefore).setMembers(List.of());
    }

    private static CompletableFuture<JoinGroupResponseData> joinError(JoinCall call, Errors error) {
        return CompletableFuture.completedFuture(Responses.join(call.memberId(), error));
    }

    CompletableFuture<SyncGroupResponseData> sync(Group group, SyncGroupRequestData call) {
        Errors syncError = validateSync(group, call);
        if (syncError != Errors.NONE) {
            return CompletableFuture.completedFuture(Responses.sync(syncError));
        }
        Member member = group.member(call.memberId()).orElseThrow();
        group.unsynced.remove(member.id());
        member.resetSession(clock.nowMs());
        if (group.is(ClassicGroupState.STABLE)) {
            return CompletableFuture.completedFuture(Responses.synced(group, member));
        }
        CompletableFuture<SyncGroupResponseData> future = new CompletableFuture<>();
        member.awaitSync(future);
        if (group.isLeader(member.id())) {
            storeAssignment(group, call);
        }
        return future;
    }

    private static Errors validateSync(Group group, SyncGroupRequestData call) {
        if (group.is(ClassicGroupState.DEAD)) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        Errors memberError =
                group.check(call.memberId(), Optional.ofNullable(call.groupInstanceId()), call.generationId());
        if (memberError != Errors.NONE) {
            return memberError;
        }
        if (differs(call.protocolType(), group.protocolType()) || differs(call.protocolName(), group.protocolName())) {
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        }
        return switch (group.state()) {
            case EMPTY, DEAD, UNKNOWN -> Errors.UNKNOWN_MEMBER_ID;
            case PREPARING_REBALANCE -> Errors.REBALANCE_IN_PROGRESS;
            case COMPLETING_REBALANCE, STABLE -> Errors.NONE;
        };
    }

    private static boolean differs(@Nullable String requested, Optional<String> actual) {
        return requested != null && !actual.equals(Optional.of(requested));
    }

    private void storeAssignment(Group group, SyncGroupRequestData call) {
        Map<String, byte[]> parts = new HashMap<>();
        call.assignments().forEach(part -> parts.put(part.memberId(), part.assignment()));
        int generation = group.generation();
        log.save(group, member -> parts.getOrDefault(member.id(), Member.NO_ASSIGNMENT))
                .thenAccept(error -> {
                    if (!group.is(ClassicGroupState.COMPLETING_REBALANCE) || group.generation() != generation) {
                        return;
                    }
                    if (error == Errors.NONE) {
                        propagateAssignment(group, parts);
                    } else {
                        rebalance.dropAssignments(group, error);
                        rebalance.prepareIfNeeded(group);
                    }
                });
    }

    private void propagateAssignment(Group group, Map<String, byte[]> parts) {
        group.transitionTo(ClassicGroupState.STABLE, clock.wallMs());
        for (Member member : List.copyOf(group.members())) {
            member.assign(parts.getOrDefault(member.id(), Member.NO_ASSIGNMENT));
            member.resetSession(clock.nowMs());
            member.completeSync(Responses.synced(group, member));
        }
    }

    Errors heartbeat(Group group, HeartbeatRequestData call) {
        if (group.is(ClassicGroupState.DEAD)) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        Errors memberError =
                group.check(call.memberId(), Optional.ofNullable(call.groupInstanceId()), call.generationId());
        if (memberError != Errors.NONE) {
            return memberError;
        }
        group.member(call.memberId()).orElseThrow().resetSession(clock.nowMs());
        return group.is(ClassicGroupState.PREPARING_REBALANCE) ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
    }

    Errors leave(Group group, MemberIdentity identity) {
        if (group.is(ClassicGroupState.DEAD)) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        Optional<String> instance = Optional.ofNullable(identity.groupInstanceId());
        // An admin client removes a static member by its instance id alone.
        String id = identity.memberId().isEmpty()
                ? instance.flatMap(group::memberOf).orElse("")
                : identity.memberId();
        if (group.pendingMembers.remove(id) != null) {
            rebalance.maybeCompleteJoin(group);
            return Errors.NONE;
        }
        Errors memberError = group.check(id, instance);
        if (memberError == Errors.NONE) {
            rebalance.removeMember(group, group.member(id).orElseThrow());
        }
        return memberError;
    }
}
