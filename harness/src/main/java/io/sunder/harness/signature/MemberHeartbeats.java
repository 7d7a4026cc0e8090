package io.sunder.harness.signature;

import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Collects the heartbeats of the consumer protocol (KIP-848), and the offsets that members sent in transactions. */
final class MemberHeartbeats {
    private final TracedIncarnations incarnations = new TracedIncarnations();
    private final Map<String, List<Heartbeat>> byMember = new HashMap<>();
    private final Set<Long> unanswered = new HashSet<>();
    private final Set<Long> failed = new HashSet<>();
    private final List<SentOffset> sentOffsets = new ArrayList<>();

    private record Heartbeat(long sequence, long connection, int epoch, long eventsBefore) {}

    /** An offset in a TxnOffsetCommit request. */
    record SentOffset(String member, int epoch, String partition, long offset, long sequence, long eventsBefore) {}

    private MemberHeartbeats() {}

    /** Reads a trace. */
    static MemberHeartbeats in(TraceFile trace) {
        return TraceSearch.run(trace, MemberHeartbeats::new, MemberHeartbeats::accept);
    }

    Stream<SentOffset> sentOffsets() {
        return sentOffsets.stream();
    }

    /**
     * Returns whether a member sent a full heartbeat between two events. The Java consumer repeats all fields, including
     * its partitions, after an error or the loss of its connection.
     */
    boolean sentFullHeartbeat(String member, long afterEvent, long beforeEvent) {
        List<Heartbeat> sent = byMember.getOrDefault(member, List.of());
        return IntStream.range(1, sent.size()).anyMatch(i -> {
            Heartbeat previous = sent.get(i - 1);
            Heartbeat heartbeat = sent.get(i);
            return afterEvent < heartbeat.eventsBefore
                    && heartbeat.eventsBefore <= beforeEvent
                    && heartbeat.epoch > 0
                    && (!succeeded(previous) || previous.connection != heartbeat.connection);
        });
    }

    /** Returns whether the next successful heartbeat shows that the sender of an offset had not been fenced. */
    boolean remainedMember(SentOffset offset) {
        return byMember.getOrDefault(offset.member, List.of()).stream()
                .filter(heartbeat -> heartbeat.sequence > offset.sequence && succeeded(heartbeat))
                .limit(1)
                .anyMatch(heartbeat -> heartbeat.epoch >= offset.epoch);
    }

    private boolean succeeded(Heartbeat heartbeat) {
        return !unanswered.contains(heartbeat.sequence) && !failed.contains(heartbeat.sequence);
    }

    private void accept(TraceEntry entry) {
        incarnations.accept(entry);
        if (entry instanceof TraceMessage message) {
            if (message.body() instanceof GroupApi.Request request) {
                onRequest(message, request);
            } else if (message.body() instanceof GroupApi.Response response
                    && unanswered.remove(message.request())
                    && !response.error().equals(MessageBody.NO_ERROR)) {
                failed.add(message.request());
            }
        }
    }

    private void onRequest(TraceMessage message, GroupApi.Request request) {
        if (request.api().equals(ApiKeys.CONSUMER_GROUP_HEARTBEAT.name)) {
            unanswered.add(message.sequence());
            byMember.computeIfAbsent(request.member(), unused -> new ArrayList<>())
                    .add(new Heartbeat(
                            message.sequence(), message.connection(), request.generation(), message.eventsBefore()));
        } else if (request.api().equals(ApiKeys.TXN_OFFSET_COMMIT.name)) {
            for (GroupApi.Offset sent : request.partitions()) {
                sentOffsets.add(new SentOffset(
                        request.member(),
                        request.generation(),
                        incarnations.historyName(sent.partition()),
                        sent.offset(),
                        message.sequence(),
                        message.eventsBefore()));
            }
        }
    }
}
