package io.sunder.histories.check.index;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** The end offset responses of one partition, in event order. */
public final class EndOffsets {
    /** The epoch of a response that does not record one. */
    public static final int UNKNOWN_EPOCH = -1;

    /**
     * One response.
     *
     * @param endOffset the exclusive end of the log: the high watermark, or the last stable offset under read_committed
     * @param leaderEpoch the epoch of the leader that responded, or {@link #UNKNOWN_EPOCH}
     */
    public record Response(long process, long requestEvent, long event, long endOffset, int leaderEpoch) {}

    /** A process received a smaller end offset than before. */
    public record Regression(Response previous, Response response) {}

    private final LongColumn requestEvents = new LongColumn();
    private final LongColumn events = new LongColumn();
    private final LongColumn endOffsets = new LongColumn();
    private final Long2ObjectOpenHashMap<Response> lastByProcess = new Long2ObjectOpenHashMap<>(0);
    private final List<Regression> regressions = new ArrayList<>();
    private final List<Response> belowKnownOffsets = new ArrayList<>();
    private final LongColumn precedingEvents = new LongColumn();
    private int size;
    private boolean offsetsUnknown;

    /**
     * Adds a response; {@code knownEndOffset} is the end of all offsets that any event had shown before the request.
     */
    void add(Response response, long knownEndOffset) {
        requestEvents.add(response.requestEvent);
        events.add(response.event);
        endOffsets.add(response.endOffset);
        size++;
        Response previous = lastByProcess.put(response.process, response);
        precedingEvents.add(previous != null && previous.endOffset > 0 ? previous.event : Records.NONE);
        if (previous != null && response.endOffset < previous.endOffset) {
            regressions.add(new Regression(previous, response));
        }
        if (offsetsUnknown || response.endOffset < knownEndOffset) {
            belowKnownOffsets.add(response);
        }
    }

    /** Records an acknowledgement without an offset. A later read may place its record beyond any end offset. */
    void acknowledgedWithoutOffset() {
        offsetsUnknown = true;
    }

    /** Returns the rising end offsets among the responses to requests from an event on. */
    public RisingOffsets requestedSince(long event) {
        RisingOffsets rising = new RisingOffsets();
        for (int i = 0; i < size; i++) {
            if (requestEvents.get(i) >= event) {
                rising.addLater(endOffsets.get(i), events.get(i));
            }
        }
        return rising;
    }

    /** Counts the responses that could have been below the previous one to their process, if both events match. */
    public long countRepeated(BiPredicate<Long, Long> filter) {
        return IntStream.range(0, size)
                .filter(i ->
                        precedingEvents.get(i) != Records.NONE && filter.test(precedingEvents.get(i), events.get(i)))
                .count();
    }

    public List<Regression> regressions() {
        return regressions;
    }

    /**
     * Returns the responses that exclude an offset that some event may have shown before the request. Only these can be
     * stale.
     */
    public List<Response> belowKnownOffsets() {
        return belowKnownOffsets;
    }
}
