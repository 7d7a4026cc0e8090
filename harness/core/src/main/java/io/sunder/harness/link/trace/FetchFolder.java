package io.sunder.harness.link.trace;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Omits a Fetch exchange if it returns no records and no other replica, is not affected by a fault, and equals the
 * previous exchange on its connection. Whether a request is omitted depends on its response, so later entries wait
 * until that is known.
 */
final class FetchFolder {
    /** An idle connection still shows an exchange this often. */
    private static final long MAX_FOLD_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A request that waits longer for its response is kept. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_WAITING_ENTRIES = 20_000;

    private final Consumer<TraceEntry> out;
    private final ArrayDeque<Slot> waiting = new ArrayDeque<>();
    private final Map<Long, Fetcher> fetchers = new HashMap<>();
    private long foldedMessages;

    /** An entry on its way out. It is undecided while it has a fetcher. */
    private static final class Slot {
        private TraceEntry entry;
        private @Nullable Fetcher fetcher;
        private boolean omitted;

        Slot(TraceEntry entry) {
            this.entry = entry;
        }
    }

    /** The Fetch exchanges of one connection. */
    private static final class Fetcher {
        /** The last request that was kept. */
        private @Nullable TraceMessage request;
        /** The response to that request, if further exchanges may be folded into it. */
        private @Nullable MessageBody emptyResponse;

        private @Nullable Slot candidate;
        private int folded;
    }

    FetchFolder(Consumer<TraceEntry> out) {
        this.out = out;
    }

    long foldedMessages() {
        return foldedMessages;
    }

    void add(TraceEntry entry) {
        Slot slot = new Slot(entry);
        if (entry instanceof TraceMessage message && message.body() instanceof FetchApi.Request) {
            request(slot, message, fetchers.computeIfAbsent(message.connection(), _ -> new Fetcher()));
        } else if (entry instanceof TraceMessage message
                && message.body() instanceof FetchApi.Response
                && fetchers.containsKey(message.connection())) {
            response(slot, message, fetchers.get(message.connection()));
        }
        waiting.add(slot);
        release(entry.timeNanos() - MAX_WAIT_NANOS);
    }

    void connectionClosed(long connection) {
        Fetcher fetcher = fetchers.remove(connection);
        if (fetcher != null) {
            keepCandidate(fetcher);
        }
    }

    /** Passes on all waiting entries. */
    void finish() {
        release(Long.MAX_VALUE);
    }

    private static void request(Slot slot, TraceMessage request, Fetcher fetcher) {
        keepCandidate(fetcher);
        TraceMessage last = fetcher.request;
        slot.fetcher = fetcher;
        fetcher.candidate = slot;
        if (last == null
                || fetcher.emptyResponse == null
                || request.handling() != Handling.FORWARDED
                || request.timeNanos() - last.timeNanos() >= MAX_FOLD_NANOS
                || !request.body().equals(last.body())) {
            keepCandidate(fetcher);
        }
    }

    private void response(Slot slot, TraceMessage response, Fetcher fetcher) {
        Slot candidate = fetcher.candidate;
        boolean forwarded =
                response.handling() == Handling.FORWARDED && response.injected().isEmpty();
        if (candidate != null
                && forwarded
                && candidate.entry.sequence() == response.request()
                && response.body().equals(fetcher.emptyResponse)) {
            candidate.fetcher = null;
            candidate.omitted = true;
            slot.omitted = true;
            fetcher.candidate = null;
            fetcher.folded++;
            foldedMessages += 2;
            return;
        }
        keepCandidate(fetcher);
        TraceMessage request = fetcher.request;
        boolean repeatable = forwarded
                && request != null
                && request.sequence() == response.request()
                && request.handling() == Handling.FORWARDED
                && ((FetchApi.Response) response.body())
                        .partitions().stream().allMatch(part -> part.bytes() == 0 && part.preferredReplica() < 0);
        fetcher.emptyResponse = repeatable ? response.body() : null;
    }

    private static void keepCandidate(Fetcher fetcher) {
        Slot slot = fetcher.candidate;
        if (slot != null) {
            TraceMessage request = (TraceMessage) slot.entry;
            slot.entry = fetcher.folded == 0 ? request : request.with(request.body(), fetcher.folded);
            slot.fetcher = null;
            fetcher.candidate = null;
            fetcher.request = request;
            fetcher.emptyResponse = null;
            fetcher.folded = 0;
        }
    }

    /** Passes on the entries up to the first undecided request that is not older than the given time. */
    private void release(long expiredNanos) {
        for (Slot slot = waiting.peek(); slot != null; slot = waiting.peek()) {
            Fetcher undecided = slot.fetcher;
            if (undecided != null) {
                if (slot.entry.timeNanos() >= expiredNanos && waiting.size() <= MAX_WAITING_ENTRIES) {
                    return;
                }
                keepCandidate(undecided);
            }
            waiting.remove();
            if (!slot.omitted) {
                out.accept(slot.entry);
            }
        }
    }
}
