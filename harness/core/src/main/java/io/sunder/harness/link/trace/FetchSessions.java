package io.sunder.harness.link.trace;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * The incremental fetch sessions of a cluster (KIP-227), as the fetchers see them. A fetcher that gets no response or a
 * session error starts again with a full request, so requests that are lost need no special treatment.
 */
final class FetchSessions {
    /** Fetchers that crash do not close their sessions. A broker keeps at most 1,000 by default. */
    private static final int MAX_SESSIONS = 10_000;

    /** A partition of a session, and the last position that was sent for it. */
    record Member(String topic, Uuid topicId, FetchPartition position) {}

    private record MemberKey(String topic, Uuid topicId, int partition) {}

    private record SessionKey(String server, int sessionId) {}

    private final Map<SessionKey, Map<MemberKey, Member>> sessions = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Applies a request to its session, and returns all partitions of the session.
     *
     * @throws IllegalStateException if the request continues a session whose start was not seen
     */
    List<Member> resolve(String server, FetchRequestData request) {
        SessionKey key = new SessionKey(server, request.sessionId());
        Map<MemberKey, Member> members;
        if (isFull(request)) {
            members = new LinkedHashMap<>();
        } else {
            members = sessions.get(key);
            if (members == null) {
                throw new IllegalStateException("the start of the fetch session is unknown");
            }
        }
        for (var topic : request.forgottenTopicsData()) {
            topic.partitions().forEach(index -> members.remove(new MemberKey(topic.topic(), topic.topicId(), index)));
        }
        for (var topic : request.topics()) {
            topic.partitions().forEach(part -> put(members, new Member(topic.topic(), topic.topicId(), part)));
        }
        return List.copyOf(members.values());
    }

    /** Starts the session that a server has created in response to a full request. */
    void start(String server, int sessionId, List<Member> initial) {
        if (sessionId == FetchMetadata.INVALID_SESSION_ID) {
            return;
        }
        Map<MemberKey, Member> members = new LinkedHashMap<>();
        initial.forEach(member -> put(members, member));
        sessions.put(new SessionKey(server, sessionId), members);
        if (sessions.size() > MAX_SESSIONS) {
            sessions.remove(sessions.keySet().iterator().next());
        }
    }

    static boolean isFull(FetchRequestData request) {
        return new FetchMetadata(request.sessionId(), request.sessionEpoch()).isFull();
    }

    private static void put(Map<MemberKey, Member> members, Member member) {
        members.put(
                new MemberKey(
                        member.topic(), member.topicId(), member.position().partition()),
                member);
    }
}
