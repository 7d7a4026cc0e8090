package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.CommitCall;
import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import io.sunder.broker.group.GroupCoordinator.GroupClock;
import io.sunder.broker.group.GroupCoordinator.JoinCall;
import io.sunder.broker.replica.MemoryCoordinatorLog;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** A test fixture: a coordinator with a manual clock, and shortcuts for member requests. */
final class Bench implements GroupClock {
    static final String GROUP = "readers";
    static final int SESSION_MS = 10_000;
    static final int REBALANCE_MS = 30_000;
    static final GroupSettings SETTINGS = new GroupSettings(6000, 60_000, 3000, 3, 10, 100_000, 5000, 45_000, 5000);

    final MemoryCoordinatorLog log;
    final GroupCoordinator coordinator;
    private long now = 1000;
    private int drawn;

    Bench() {
        this(new MemoryCoordinatorLog(), SETTINGS);
    }

    Bench(MemoryCoordinatorLog log, GroupSettings settings) {
        this.log = log;
        this.coordinator = new GroupCoordinator(settings, this, () -> "id" + ++drawn, () -> 1);
        coordinator.onElection(0, 1, log);
        for (int i = 0; i <= log.all().size(); i++) {
            coordinator.tick();
        }
    }

    @Override
    public long nowMs() {
        return now;
    }

    @Override
    public long wallMs() {
        return 1_700_000_000_000L + now;
    }

    void pass(long ms) {
        for (long end = now + ms; now < end; ) {
            now = Math.min(end, now + 500);
            coordinator.tick();
        }
    }

    static JoinCall call(String memberId, Optional<String> instance, String... protocols) {
        JoinCall call = call(memberId, "consumer");
        call.data().setGroupInstanceId(instance.orElse(null));
        for (String name : protocols) {
            offer(call, name, bytes("topics of " + name));
        }
        return call;
    }

    /** Returns a request of the latest version that offers no protocols yet. */
    static JoinCall call(String memberId, String protocolType) {
        JoinGroupRequestData data = new JoinGroupRequestData()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setRebalanceTimeoutMs(REBALANCE_MS)
                .setSessionTimeoutMs(SESSION_MS)
                .setProtocolType(protocolType);
        return new JoinCall(data, ApiKeys.JOIN_GROUP.latestVersion(), "app", "/10.0.0.1", topic -> 2);
    }

    static void offer(JoinCall call, String protocol, byte[] metadata) {
        call.data()
                .protocols()
                .add(new JoinGroupRequestProtocol().setName(protocol).setMetadata(metadata));
    }

    CompletableFuture<JoinGroupResponseData> join(JoinCall call) {
        return coordinator.join(call);
    }

    /** Obtains a member id and joins with it. */
    CompletableFuture<JoinGroupResponseData> newcomer() {
        String id = now(join(call("", Optional.empty(), "range"))).memberId();
        return join(call(id, Optional.empty(), "range"));
    }

    CompletableFuture<JoinGroupResponseData> rejoin(String id) {
        return join(call(id, Optional.empty(), "range"));
    }

    /** Creates a stable group with one member in generation 1. */
    JoinGroupResponseData loner() {
        CompletableFuture<JoinGroupResponseData> joining = newcomer();
        pass(7000);
        JoinGroupResponseData joined = now(joining);
        now(sync(joined, Map.of(joined.memberId(), "all")));
        return joined;
    }

    CompletableFuture<SyncGroupResponseData> sync(JoinGroupResponseData joined, Map<String, String> parts) {
        return coordinator.sync(new SyncGroupRequestData()
                .setGroupId(GROUP)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId())
                .setAssignments(parts.entrySet().stream()
                        .map(e -> new SyncGroupRequestAssignment()
                                .setMemberId(e.getKey())
                                .setAssignment(bytes(e.getValue())))
                        .toList()));
    }

    Errors heartbeat(JoinGroupResponseData joined) {
        return coordinator.heartbeat(new HeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId()));
    }

    Errors leave(String memberId) {
        return coordinator.leave(GROUP, new MemberIdentity().setMemberId(memberId));
    }

    CompletableFuture<Map<TopicPartition, Errors>> commit(String memberId, int generation, long offset) {
        CommittedOffset committed = new CommittedOffset(offset, 4, "note", wallMs());
        return coordinator.commit(
                new CommitCall(GROUP, memberId, Optional.empty(), generation, Map.of(partition(), committed)));
    }

    Optional<Long> committed() {
        return Optional.ofNullable(coordinator.offsets(GROUP).get(partition())).map(CommittedOffset::offset);
    }

    String state() {
        return coordinator.describe(GROUP).map(g -> g.groupState()).orElse("none");
    }

    static TopicPartition partition() {
        return new TopicPartition("orders", 0);
    }

    /** Returns the response, which must be complete. */
    static <T> T now(CompletableFuture<T> answer) {
        if (!answer.isDone()) {
            throw new AssertionError("no response yet");
        }
        return answer.join();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
