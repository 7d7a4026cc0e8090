package io.sunder.histories.trace;

import io.sunder.histories.history.MalformedEventException;
import java.util.HashMap;
import java.util.Map;

/**
 * Stores a Fetch request as its difference from the previous one on its connection, if that is shorter. An instance
 * serves either the writer or the reader of one file, so that nothing else sees an increment.
 */
final class FetchIncrements {
    /** Shorter lists are always written in full, because they are easier to read. */
    private static final int MIN_POSITIONS = 4;

    private final Map<Long, FetchPositions> previous = new HashMap<>();

    /** Returns the entry to write. */
    TraceEntry encode(TraceEntry entry) {
        if (!(entry instanceof TraceMessage message && message.body() instanceof FetchApi.Request fetch)) {
            return entry;
        }
        FetchPositions now = fetch.positions();
        FetchPositions before = previous.put(message.connection(), now);
        if (before == null || now.size() < MIN_POSITIONS) {
            return entry;
        }
        FetchPositions.Increment increment = now.since(before);
        if (increment.changed().size() == now.size()) {
            return entry;
        }
        return message.with(
                new FetchApi.IncrementalRequest(
                        fetch.replicaId(),
                        fetch.brokerEpoch(),
                        fetch.readCommitted(),
                        fetch.maxWaitMs(),
                        fetch.minBytes(),
                        fetch.maxBytes(),
                        increment.changed(),
                        increment.forgotten()),
                message.folded());
    }

    /** Returns the entry that was given to {@link #encode}. Throws {@link MalformedEventException} if there is none. */
    TraceEntry decode(TraceEntry entry) {
        if (entry instanceof TraceMessage message && message.body() instanceof FetchApi.Request fetch) {
            previous.put(message.connection(), fetch.positions());
        } else if (entry instanceof TraceMessage message
                && message.body() instanceof FetchApi.IncrementalRequest increment) {
            FetchPositions before = previous.get(message.connection());
            if (before == null) {
                throw new MalformedEventException("an increment must follow a Fetch request on its connection");
            }
            FetchPositions now = before.after(increment.changed(), increment.forgotten());
            previous.put(message.connection(), now);
            return message.with(
                    new FetchApi.Request(
                            increment.replicaId(),
                            increment.brokerEpoch(),
                            increment.readCommitted(),
                            increment.maxWaitMs(),
                            increment.minBytes(),
                            increment.maxBytes(),
                            now),
                    message.folded());
        }
        return entry;
    }
}
