package io.sunder.histories.check.invariant;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.FetchApi.Position;
import io.sunder.histories.trace.FetchPositions;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Passes on the positions in the Fetch requests of followers, at a cost that follows the changes and not the
 * partitions.
 *
 * <p>Each request repeats the position of every partition in its session. While nothing else happens to a partition,
 * these repetitions all say the same. So only two of them are passed on: the first after anything has happened to the
 * partition, and the last before the next thing happens.
 */
final class FollowerSessions {
    /** The thread of a follower that fetches from one leader. It has one connection at a time. */
    private record Fetcher(String from, String to, String clientId) {}

    private static final class Session {
        private TraceMessage request;
        private final Map<String, Member> members = new LinkedHashMap<>();

        /** The members to which something has happened since the last request. */
        private final Set<Member> touched = new LinkedHashSet<>();

        Session(TraceMessage request) {
            this.request = request;
        }

        FetchApi.Request fetch() {
            return (FetchApi.Request) request.body();
        }
    }

    private static final class Member {
        private final Session session;
        private Position position;
        private long passedSequence = -1;

        Member(Session session, Position position) {
            this.session = session;
            this.position = position;
        }
    }

    private final BiConsumer<TraceMessage, Position> monitor;
    private final Map<Fetcher, Session> sessions = new LinkedHashMap<>();
    private final Map<String, List<Member>> byPartition = new HashMap<>();

    FollowerSessions(BiConsumer<TraceMessage, Position> monitor) {
        this.monitor = monitor;
    }

    /** Handles a follower's Fetch request. */
    void onRequest(TraceMessage request, FetchApi.Request fetch) {
        Fetcher fetcher = new Fetcher(request.from(), request.to(), request.clientId());
        Session session = sessions.get(fetcher);
        List<Position> changed = fetch.partitions();
        if (session != null && continues(session, request, fetch)) {
            FetchPositions.Increment increment =
                    fetch.positions().since(session.fetch().positions());
            changed = increment.changed();
            for (String partition : increment.forgotten()) {
                leave(session, partition);
            }
        } else {
            if (session != null) {
                for (String partition : List.copyOf(session.members.keySet())) {
                    leave(session, partition);
                }
            }
            session = new Session(request);
            sessions.put(fetcher, session);
        }
        advance(session, request, changed);
    }

    private static boolean continues(Session session, TraceMessage request, FetchApi.Request fetch) {
        return session.request.connection() == request.connection()
                && session.request.handling() == request.handling()
                && session.fetch().brokerEpoch() == fetch.brokerEpoch();
    }

    private void advance(Session session, TraceMessage request, List<Position> changed) {
        for (Position position : changed) {
            touch(position.partition());
            Member member = session.members.computeIfAbsent(position.partition(), name -> join(session, position));
            member.position = position;
            session.touched.add(member);
        }

        session.request = request;
        session.touched.forEach(this::pass);
        session.touched.clear();
    }

    private Member join(Session session, Position position) {
        Member member = new Member(session, position);
        byPartition
                .computeIfAbsent(position.partition(), name -> new ArrayList<>(2))
                .add(member);
        return member;
    }

    private void leave(Session session, String partition) {
        touch(partition);
        Member member = session.members.remove(partition);
        session.touched.remove(member);
        byPartition.computeIfPresent(
                partition, (name, members) -> members.remove(member) && members.isEmpty() ? null : members);
    }

    /** Must precede everything else that happens to a partition. */
    void touch(String partition) {
        List<Member> members = byPartition.get(partition);
        if (members != null) {
            catchUp(members);
            members.forEach(member -> member.session.touched.add(member));
        }
    }

    /** Must precede whatever concerns all partitions, including the end of the trace. */
    void touchAll() {
        List.copyOf(byPartition.keySet()).forEach(this::touch);
    }

    /** Passes on the last repetitions, in their order. */
    private void catchUp(List<Member> members) {
        members.sort(Comparator.comparingLong(member -> member.session.request.sequence()));
        members.forEach(this::pass);
    }

    private void pass(Member member) {
        TraceMessage request = member.session.request;
        if (member.passedSequence < request.sequence()) {
            member.passedSequence = request.sequence();
            monitor.accept(request, member.position);
        }
    }
}
