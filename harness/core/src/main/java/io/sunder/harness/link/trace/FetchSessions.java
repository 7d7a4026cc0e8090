package io.sunder.harness.link.trace;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.trace.FetchApi.Position;
import io.sunder.histories.trace.FetchPositions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * The incremental fetch sessions of a cluster (KIP-227), as the fetchers see them. A fetcher that gets no response or a
 * session error starts again with a full request, so requests that are lost need no special treatment.
 */
final class FetchSessions {
    /** Fetchers that crash do not close their sessions. A broker keeps at most 1,000 by default. */
    private static final int MAX_SESSIONS = 10_000;

    private record SessionKey(String server, int sessionId) {}

    private final TopicNames names;
    private final Map<SessionKey, Session> sessions = new LinkedHashMap<>(16, 0.75f, true);

    /** The positions of a session, under the current names of their topics. */
    final class Session {
        /** The topics that requests have given by id, by the name that they have in the positions. */
        private final Map<String, Uuid> topicIds = new LinkedHashMap<>();

        private FetchPositions positions = FetchPositions.of(List.of());

        FetchPositions positions() {
            return positions;
        }

        private void apply(FetchRequestData request) {
            renameTopics();
            positions = positions.after(
                    MessageFields.flatten(
                            request.topics(),
                            topic -> topic.partitions(),
                            (topic, part) -> new Position(
                                    name(topic.topic(), topic.topicId(), part.partition()),
                                    part.fetchOffset(),
                                    part.currentLeaderEpoch(),
                                    part.lastFetchedEpoch(),
                                    part.logStartOffset(),
                                    part.partitionMaxBytes())),
                    MessageFields.flatten(
                            request.forgottenTopicsData(),
                            topic -> topic.partitions(),
                            (topic, index) -> name(topic.topic(), topic.topicId(), index)));
        }

        private String name(String topic, Uuid id, int partition) {
            if (topic.isEmpty()) {
                topicIds.put(names.of(id), id);
            }
            return names.of(topic, id, partition);
        }

        /** The name of a topic may become known, or be replaced by its id, after a request has added its partitions. */
        private void renameTopics() {
            if (topicIds.entrySet().stream().allMatch(topic -> topic.getKey().equals(names.of(topic.getValue())))) {
                return;
            }
            Map<String, Uuid> before = Map.copyOf(topicIds);
            topicIds.clear();
            positions = FetchPositions.of(positions.stream()
                    .map(position -> renamed(position, before))
                    .toList());
        }

        private Position renamed(Position position, Map<String, Uuid> before) {
            PartitionName old = new PartitionName(position.partition());
            Uuid id = before.get(old.topic());
            return id == null
                    ? position
                    : new Position(
                            name("", id, old.number().orElseThrow()),
                            position.fetchOffset(),
                            position.currentLeaderEpoch(),
                            position.lastFetchedEpoch(),
                            position.logStartOffset(),
                            position.maxBytes());
        }
    }

    FetchSessions(TopicNames names) {
        this.names = names;
    }

    /**
     * Applies a request to its session, which is a new one if the request is full.
     *
     * @throws IllegalStateException if the request continues a session whose start was not seen
     */
    Session resolve(String server, FetchRequestData request) {
        Session session = isFull(request) ? new Session() : sessions.get(new SessionKey(server, request.sessionId()));
        if (session == null) {
            throw new IllegalStateException("the start of the fetch session is unknown");
        }
        session.apply(request);
        return session;
    }

    /** Keeps the session of a full request, under the id that the server has given it. */
    void start(String server, int sessionId, Session session) {
        if (sessionId == FetchMetadata.INVALID_SESSION_ID) {
            return;
        }
        sessions.put(new SessionKey(server, sessionId), session);
        if (sessions.size() > MAX_SESSIONS) {
            sessions.remove(sessions.keySet().iterator().next());
        }
    }

    static boolean isFull(FetchRequestData request) {
        return new FetchMetadata(request.sessionId(), request.sessionEpoch()).isFull();
    }
}
