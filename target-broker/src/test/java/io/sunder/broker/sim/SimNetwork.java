package io.sunder.broker.sim;

import io.sunder.broker.replica.Peers.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;

/**
 * A network with virtual time and link delays. A call is a request and a response on one connection. Each direction of
 * a link preserves order, and links are independent. A call fails if its response does not arrive in time.
 */
final class SimNetwork {
    /** The message type. */
    enum Kind {
        FETCH,
        EPOCHS,
        ALTER_ISR,
        REGISTER,
        HEARTBEAT,
        METADATA,
        PRODUCE,
        LIST_OFFSETS
    }

    /**
     * A message, as seen by the rules.
     *
     * @param body the request or the response
     */
    record Message(int from, int to, Kind kind, boolean answer, Object body) {}

    /** The effect of a rule on a message: pass, drop, or delay by some milliseconds. */
    record Fate(boolean lost, long extraMs) {
        static final Fate PASS = new Fate(false, 0);
        static final Fate LOSE = new Fate(true, 0);

        static Fate hold(long ms) {
            return new Fate(false, ms);
        }
    }

    /** Decides the fate of messages. The first rule that does not pass a message applies. */
    interface Rule {
        Fate judge(Message message);
    }

    private record Event(long atMs, long order, Runnable action) {}

    /** One direction of a connection, which preserves order. */
    private record Lane(int from, int to, Kind kind, boolean answer) {}

    private static final long CALL_TIMEOUT_MS = 400;

    private final PriorityQueue<Event> events = new PriorityQueue<>(
            (a, b) -> a.atMs != b.atMs ? Long.compare(a.atMs, b.atMs) : Long.compare(a.order, b.order));
    private final List<Rule> rules = new ArrayList<>();
    private final Map<Lane, Long> lastArrival = new HashMap<>();
    private final Map<Integer, List<Runnable>> deferredByPausedNode = new HashMap<>();
    private final Map<Integer, Integer> incarnations = new HashMap<>();
    private final Random random;
    private final int maxDelayMs;
    private long nowMs;
    private long order;

    SimNetwork(Random random, int maxDelayMs) {
        this.random = random;
        this.maxDelayMs = maxDelayMs;
    }

    long nowMs() {
        return nowMs;
    }

    void rule(Rule rule) {
        rules.add(rule);
    }

    void remove(Rule rule) {
        rules.remove(rule);
    }

    void clearRules() {
        rules.clear();
    }

    void after(long ms, Runnable action) {
        events.add(new Event(nowMs + ms, order++, action));
    }

    /** Schedules an action of a node. If the node is paused then, the action runs when it resumes. */
    void afterOn(int node, long ms, Runnable action) {
        after(ms, () -> {
            List<Runnable> deferred = deferredByPausedNode.get(node);
            if (deferred == null) {
                action.run();
            } else {
                deferred.add(action);
            }
        });
    }

    /** Defers a node's timers and incoming messages. */
    void pause(int node) {
        deferredByPausedNode.put(node, new ArrayList<>());
    }

    void resume(int node) {
        deferredByPausedNode.remove(node).forEach(Runnable::run);
    }

    /** Runs the next event, unless it is scheduled after the given time. */
    boolean step(long untilMs) {
        if (events.isEmpty() || events.peek().atMs > untilMs) {
            nowMs = Math.max(nowMs, untilMs);
            return false;
        }
        Event next = events.poll();
        nowMs = next.atMs;
        next.action().run();
        return true;
    }

    /** Starts a new incarnation of a node. Messages in flight to or from the previous one are lost. */
    void newIncarnation(int node) {
        incarnations.merge(node, 1, Integer::sum);
    }

    int incarnation(int node) {
        return incarnations.getOrDefault(node, 0);
    }

    /**
     * Calls another node.
     *
     * @param serve runs at the other node and supplies the response, immediately or later
     */
    <T> void call(int from, int to, Kind kind, Object request, Consumer<Consumer<T>> serve, Outcome<T> outcome) {
        int callerIncarnation = incarnation(from);
        boolean[] over = {false};
        afterOn(from, CALL_TIMEOUT_MS, () -> {
            if (!over[0] && incarnation(from) == callerIncarnation) {
                over[0] = true;
                outcome.onFailure();
            }
        });
        travel(new Message(from, to, kind, false, request), () -> {
            int serverIncarnation = incarnation(to);
            serve.accept(answer -> {
                if (incarnation(to) != serverIncarnation) {
                    return;
                }
                travel(new Message(from, to, kind, true, answer == null ? "" : answer), () -> {
                    if (!over[0] && incarnation(from) == callerIncarnation) {
                        over[0] = true;
                        outcome.reply(answer);
                    }
                });
            });
        });
    }

    private void travel(Message message, Runnable arrival) {
        Fate fate = Fate.PASS;
        for (Rule rule : rules) {
            if (!fate.lost() && fate.extraMs() == 0) {
                fate = rule.judge(message);
            }
        }
        if (fate.lost()) {
            return;
        }
        Lane lane = new Lane(message.from(), message.to(), message.kind(), message.answer());
        long earliest = nowMs + 1 + random.nextInt(maxDelayMs) + fate.extraMs();
        long at = Math.max(earliest, lastArrival.getOrDefault(lane, 0L));
        lastArrival.put(lane, at);
        afterOn(message.answer() ? message.from() : message.to(), at - nowMs, arrival);
    }
}
