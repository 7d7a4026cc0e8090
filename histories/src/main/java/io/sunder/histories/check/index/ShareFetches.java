package io.sunder.histories.check.index;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.ShareFetchApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TraceSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The delivery attempts of a share group, from the ShareFetch messages of a protocol trace. The history lacks the
 * attempts whose records no poll returned. The trace is read on first use, which few checks need. Thread-safe.
 */
public final class ShareFetches {
    /** A response that acquired offsets up to {@code lastOffset}, whether or not it reached the member. */
    public record Acquisition(long lastOffset, int deliveryCount, long eventsBefore) {}

    /** A request that may have reached its broker and has no response, so it may have acquired any available record. */
    public record Unanswered(int broker, long eventsBefore, Set<String> partitions) {}

    private record Session(String member, int broker) {}

    private final TraceFile trace;
    /** By partition and first offset. */
    private final Map<String, NavigableMap<Long, List<Acquisition>>> acquisitions = new HashMap<>();
    /** By the sequence number of the request. */
    private final Map<Long, Unanswered> unanswered = new HashMap<>();
    /** Every partition that a session has had. */
    private final Map<Session, Set<String>> sessions = new HashMap<>();

    private boolean read;
    private long longestRange;
    private long eventsBeforeLastEntry;
    private long completeUntilEvent = Long.MAX_VALUE;

    public ShareFetches(TraceFile trace) {
        this.trace = trace;
    }

    /** Returns whether the trace has every ShareFetch message up to an event. A trace without any proves nothing. */
    public boolean isCompleteUntil(long event) {
        read();
        return !sessions.isEmpty() && event < completeUntilEvent;
    }

    /** Returns the acquisitions of an offset that may precede an event, in any incarnation of the partition. */
    public Stream<Acquisition> acquisitions(String partition, long offset, long untilEvent) {
        read();
        return acquisitions
                .getOrDefault(TopicIncarnations.kafkaName(partition), new TreeMap<>())
                .subMap(offset - longestRange, true, offset, true)
                .values()
                .stream()
                .flatMap(List::stream)
                .filter(range -> offset <= range.lastOffset && range.eventsBefore <= untilEvent);
    }

    /** Returns the unanswered requests that may have fetched a partition before an event. */
    public Stream<Unanswered> unanswered(String partition, long untilEvent) {
        read();
        String name = TopicIncarnations.kafkaName(partition);
        return unanswered.values().stream()
                .filter(request -> request.eventsBefore <= untilEvent && request.partitions.contains(name));
    }

    private synchronized void read() {
        if (!read) {
            read = true;
            if (!readToEnd()) {
                completeUntilEvent = Math.min(completeUntilEvent, eventsBeforeLastEntry);
            }
        }
    }

    private boolean readToEnd() {
        try {
            return trace.read(this::add).status() == TraceSummary.Status.COMPLETE;
        } catch (HistoryException damaged) {
            return false; // the check of the replication invariants reports it
        }
    }

    private void add(TraceEntry entry) {
        eventsBeforeLastEntry = entry.eventsBefore();
        if (entry instanceof TraceMessage message && message.body() instanceof ShareFetchApi.Request request) {
            onRequest(message, request);
        } else if (entry instanceof TraceMessage message && message.body() instanceof ShareFetchApi.Response response) {
            unanswered.remove(message.request());
            response.partitions().forEach(result -> onResult(result, message.eventsBefore()));
        } else if (entry instanceof MessageDelivery delivery && !delivery.delivered()) {
            unanswered.remove(delivery.message());
        } else if (entry instanceof TraceGap gap && gap.involvesClient()) {
            completeUntilEvent = Math.min(completeUntilEvent, gap.eventsBefore());
        }
    }

    private void onRequest(TraceMessage message, ShareFetchApi.Request request) {
        Set<String> session =
                sessions.computeIfAbsent(new Session(request.member(), message.toNode()), key -> new HashSet<>());
        request.partitions().forEach(part -> session.add(part.partition()));
        if (message.handling() == Handling.FORWARDED || message.handling() == Handling.HELD) {
            unanswered.put(
                    message.sequence(), new Unanswered(message.toNode(), message.eventsBefore(), Set.copyOf(session)));
        }
    }

    private void onResult(ShareFetchApi.Result result, long eventsBefore) {
        for (ShareFetchApi.Acquired range : result.acquired()) {
            longestRange = Math.max(longestRange, range.lastOffset() - range.firstOffset());
            acquisitions
                    .computeIfAbsent(result.partition(), name -> new TreeMap<>())
                    .computeIfAbsent(range.firstOffset(), offset -> new ArrayList<>(1))
                    .add(new Acquisition(range.lastOffset(), range.deliveryCount(), eventsBefore));
        }
    }
}
