package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.JoinCall;
import io.sunder.broker.group.GroupCoordinator.JoinCall.Protocol;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue.MemberMetadata;

/** A member of a classic group: its join metadata, its assignment and its pending responses. */
final class Member {
    static final byte[] NO_ASSIGNMENT = {};

    final Optional<String> instanceId;
    final String clientId;
    final String clientHost;
    private String id;
    private int rebalanceTimeoutMs;
    private int sessionTimeoutMs;
    private List<Protocol> protocols;
    private byte[] assignment = NO_ASSIGNMENT;
    private long deadlineMs;
    private Optional<CompletableFuture<JoinGroupResponseData>> join = Optional.empty();
    private Optional<CompletableFuture<SyncGroupResponseData>> sync = Optional.empty();

    Member(String id, JoinCall call) {
        this.id = id;
        instanceId = call.instanceId();
        clientId = call.clientId();
        clientHost = call.clientHost();
        update(call);
    }

    /** Restores a member from a group metadata record, which holds only the group's selected protocol. */
    Member(MemberMetadata stored, String protocol) {
        id = stored.memberId();
        instanceId = Optional.ofNullable(stored.groupInstanceId());
        clientId = stored.clientId();
        clientHost = stored.clientHost();
        protocols = List.of(new Protocol(protocol, ByteBuffer.wrap(stored.subscription())));
        rebalanceTimeoutMs = stored.rebalanceTimeout() < 0 ? stored.sessionTimeout() : stored.rebalanceTimeout();
        sessionTimeoutMs = stored.sessionTimeout();
        assignment = stored.assignment();
    }

    /** Returns the member's entry in a group metadata record, without an assignment. */
    MemberMetadata toStored(String protocol) {
        return new MemberMetadata()
                .setMemberId(id)
                .setGroupInstanceId(instanceId.orElse(null))
                .setClientId(clientId)
                .setClientHost(clientHost)
                .setRebalanceTimeout(rebalanceTimeoutMs)
                .setSessionTimeout(sessionTimeoutMs)
                .setSubscription(metadata(protocol));
    }

    String id() {
        return id;
    }

    void rename(String newId) {
        id = newId;
    }

    int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    byte[] assignment() {
        return assignment;
    }

    void assign(byte[] bytes) {
        assignment = bytes;
    }

    List<String> protocolNames() {
        return protocols.stream().map(Protocol::name).toList();
    }

    /** Applies the protocols and timeouts of a rejoin. */
    void update(JoinCall call) {
        protocols = call.protocols();
        rebalanceTimeoutMs = call.data().rebalanceTimeoutMs();
        sessionTimeoutMs = call.data().sessionTimeoutMs();
    }

    /** Returns the member's metadata for a protocol; empty if it does not support the protocol. */
    byte[] metadata(String protocol) {
        return protocols.stream()
                .filter(p -> p.name().equals(protocol))
                .map(p -> Utils.toArray(p.metadata()))
                .findFirst()
                .orElse(NO_ASSIGNMENT);
    }

    /** Returns whether the member has the same protocols in the same order. */
    boolean hasProtocols(List<Protocol> others) {
        return protocols.equals(others);
    }

    /** Restarts the session timeout. */
    void resetSession(long nowMs) {
        setDeadline(nowMs + sessionTimeoutMs);
    }

    void setDeadline(long untilMs) {
        deadlineMs = untilMs;
    }

    /** Returns whether the session has expired. A member that awaits a response cannot heartbeat, and never expires. */
    boolean expired(long nowMs) {
        return nowMs >= deadlineMs && join.isEmpty() && sync.isEmpty();
    }

    boolean awaitsJoin() {
        return join.isPresent();
    }

    void awaitJoin(CompletableFuture<JoinGroupResponseData> response) {
        completeJoin(Responses.join(id, Errors.UNKNOWN_MEMBER_ID));
        join = Optional.of(response);
    }

    void awaitSync(CompletableFuture<SyncGroupResponseData> response) {
        completeSync(Responses.sync(Errors.UNKNOWN_MEMBER_ID));
        sync = Optional.of(response);
    }

    void completeJoin(JoinGroupResponseData response) {
        Optional<CompletableFuture<JoinGroupResponseData>> waiting = join;
        join = Optional.empty();
        waiting.ifPresent(future -> future.complete(response));
    }

    void completeSync(SyncGroupResponseData response) {
        Optional<CompletableFuture<SyncGroupResponseData>> waiting = sync;
        sync = Optional.empty();
        waiting.ifPresent(future -> future.complete(response));
    }

    /** Fails the pending JoinGroup and SyncGroup requests. */
    void failPendingRequests(Errors error) {
        completeJoin(Responses.join(id, error));
        completeSync(Responses.sync(error));
    }

    /** Builds JoinGroup and SyncGroup responses. */
    static final class Responses {
        private Responses() {}

        static JoinGroupResponseData join(String memberId, Errors error) {
            return new JoinGroupResponseData()
                    .setErrorCode(error.code())
                    .setMemberId(memberId)
                    .setGenerationId(-1)
                    .setProtocolName("")
                    .setLeader("");
        }

        /** Builds a successful JoinGroup response. Only the leader receives the member list. */
        static JoinGroupResponseData joined(Group group, Member member) {
            JoinGroupResponseData response = joinedWithoutMembers(group, member, group.leaderId());
            if (group.isLeader(member.id())) {
                response.setMembers(group.members().stream()
                        .map(m -> new JoinGroupResponseMember()
                                .setMemberId(m.id())
                                .setGroupInstanceId(m.instanceId.orElse(null))
                                .setMetadata(m.metadata(group.protocolName().orElse(""))))
                        .toList());
            }
            return response;
        }

        /** Builds a successful JoinGroup response with the given leader and no member list. */
        static JoinGroupResponseData joinedWithoutMembers(Group group, Member member, Optional<String> leader) {
            return new JoinGroupResponseData()
                    .setMemberId(member.id())
                    .setGenerationId(group.generation())
                    .setProtocolType(group.protocolType().orElse(null))
                    .setProtocolName(group.protocolName().orElse(""))
                    .setLeader(leader.orElse(""));
        }

        static SyncGroupResponseData sync(Errors error) {
            return new SyncGroupResponseData().setErrorCode(error.code()).setAssignment(Member.NO_ASSIGNMENT);
        }

        static SyncGroupResponseData synced(Group group, Member member) {
            return new SyncGroupResponseData()
                    .setProtocolType(group.protocolType().orElse(null))
                    .setProtocolName(group.protocolName().orElse(null))
                    .setAssignment(member.assignment());
        }
    }
}
