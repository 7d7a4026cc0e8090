package io.sunder.histories.check.index;

import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Finds the final read in a history. After the last heal, it consists of an assignment that seeks to the beginning, an
 * end offsets request before or after it, and the polls of that process up to those offsets. Each further such
 * assignment is another attempt, and a later injection or heal discards all attempts. For each partition, attempts
 * whose reader requested the end offsets itself take precedence, then complete attempts, then the latest.
 *
 * <p>A {@code read-complete} operation is such an attempt too; see {@link DeclaredReads}.
 */
public final class FinalReads {
    /** Maximum number of unread trailing offsets that can be assumed to be transaction markers. */
    private static final long MAX_TRAILING_MARKERS = 1_000;

    /** Maximum number of attempts to keep. The oldest is dropped first. */
    private static final int MAX_ATTEMPTS = 1_000;

    private record EndOffsetResponse(long endOffset, long requestEvent, long responseEvent) {}

    /** One attempt at a final read; {@code highestOffset} gives the highest offset read, by partition. */
    private record Attempt(
            long process,
            long seekEvent,
            Int2ObjectOpenHashMap<EndOffsetResponse> endOffsets,
            IntToLongFunction highestOffset) {
        Optional<PartitionFinalRead> of(int partition, PartitionIndex index, boolean transactions, IntSupplier leader) {
            EndOffsetResponse response = endOffsets.get(partition);
            if (response == null) {
                return Optional.empty();
            }
            long reached = highestOffset.applyAsLong(partition) + 1;
            Optional<ObservedLog> emptyTail = reached < response.endOffset
                    ? emptyTail(index, reached, response, leader.getAsInt())
                    : Optional.empty();
            boolean complete = reached >= response.endOffset
                    || (transactions && hasNoKnownRecords(index, reached, response.endOffset))
                    || emptyTail.isPresent();
            return Optional.of(new PartitionFinalRead(
                    process,
                    seekEvent,
                    response.endOffset,
                    response.requestEvent,
                    response.responseEvent,
                    reached,
                    complete,
                    emptyTail));
        }
    }

    private final Int2ObjectOpenHashMap<EndOffsetResponse> latest = new Int2ObjectOpenHashMap<>();

    /** The last response to each process, by partition. */
    private final Long2ObjectOpenHashMap<Int2ObjectOpenHashMap<EndOffsetResponse>> requesters =
            new Long2ObjectOpenHashMap<>();

    private long healedAt = -1;
    private boolean readerRequestedEndOffsets;
    private final ArrayDeque<Attempt> attempts = new ArrayDeque<>();

    private final DeclaredReads declared;

    FinalReads(IntFunction<PartitionIndex> partitions) {
        this.declared = new DeclaredReads(partitions);
    }

    public DeclaredReads declared() {
        return declared;
    }

    void faultChanged(long event) {
        healedAt = event;
        latest.clear();
        requesters.clear();
        attempts.clear();
        readerRequestedEndOffsets = false;
    }

    void onEndOffset(long requester, int partition, long endOffset, long requestEvent, long responseEvent) {
        if (requestEvent < healedAt) {
            return;
        }
        EndOffsetResponse response = new EndOffsetResponse(endOffset, requestEvent, responseEvent);
        latest.put(partition, response);
        requesters
                .computeIfAbsent(requester, any -> new Int2ObjectOpenHashMap<>())
                .put(partition, response);
        Attempt last = attempts.peekLast();
        if (last != null && last.process == requester) {
            if (!readerRequestedEndOffsets) {
                discardOtherAttempts();
                attempts.add(last);
            }
            last.endOffsets.put(partition, response);
        } else if (!readerRequestedEndOffsets) {
            attempts.forEach(other -> other.endOffsets.putIfAbsent(partition, response));
        }
    }

    /** Ends all attempts with what they have read so far, because some of their later polls may be missing. */
    void endAttempts(int partitions) {
        declared.distrust();
        for (int i = attempts.size(); i > 0; i--) {
            Attempt open = attempts.removeFirst();
            long[] highest =
                    IntStream.range(0, partitions).mapToLong(open.highestOffset).toArray();
            attempts.addLast(new Attempt(
                    open.process,
                    open.seekEvent,
                    open.endOffsets,
                    partition -> partition < partitions ? highest[partition] : -1));
        }
    }

    /** Discards all attempts so far: a reader that requests its own end offsets takes precedence. */
    private void discardOtherAttempts() {
        attempts.clear();
        readerRequestedEndOffsets = true;
    }

    void onSeekToBeginning(long byProcess, long event, IntToLongFunction highestOffset) {
        boolean requested = requesters.containsKey(byProcess);
        if (!requested && readerRequestedEndOffsets) {
            return;
        }
        if (requested && !readerRequestedEndOffsets) {
            discardOtherAttempts();
        }
        if (attempts.size() == MAX_ATTEMPTS) {
            attempts.removeFirst();
        }
        attempts.addLast(new Attempt(
                byProcess, event, requesters.getOrDefault(byProcess, latest).clone(), highestOffset));
    }

    /** Returns whether a process has itself obtained the end offset of a partition after the last heal. */
    public boolean knowsEndOffset(long process, int partition) {
        return requesters.containsKey(process) && requesters.get(process).containsKey(partition);
    }

    /** Returns whether a final read was attempted. */
    public boolean attempted() {
        return attempts.stream().anyMatch(one -> !one.endOffsets.isEmpty()) || declared.anyAfter(healedAt);
    }

    /**
     * Returns the final read of a partition, if there was one.
     *
     * @param transactions whether the history has transactions, whose markers occupy offsets that consumers do not see
     * @param leader supplies the partition's last leader, or a negative number if it is unknown
     */
    public Optional<PartitionFinalRead> of(
            int partition, PartitionIndex index, boolean transactions, IntSupplier leader) {
        Optional<PartitionFinalRead> attempt = bestAttempt(partition, index, transactions, leader);
        long afterEvent = attempt.filter(PartitionFinalRead::complete)
                .map(PartitionFinalRead::seekEvent)
                .orElse(healedAt);
        return declared.of(partition).stream()
                .filter(read -> read.seekEvent() > afterEvent)
                .max(Comparator.comparingLong(PartitionFinalRead::seekEvent))
                .or(() -> attempt);
    }

    private Optional<PartitionFinalRead> bestAttempt(
            int partition, PartitionIndex index, boolean transactions, IntSupplier leader) {
        Optional<PartitionFinalRead> incomplete = Optional.empty();
        for (Iterator<Attempt> newestFirst = attempts.descendingIterator(); newestFirst.hasNext(); ) {
            Optional<PartitionFinalRead> read = newestFirst.next().of(partition, index, transactions, leader);
            if (read.filter(PartitionFinalRead::complete).isPresent()) {
                return read;
            }
            incomplete = incomplete.or(() -> read);
        }
        return incomplete;
    }

    /**
     * Returns a later read of a replica that shows why a reader received nothing from an offset to the end offset: no
     * record is left there. The leader's log decides or, if it was not read, all those that were. Whether the removal
     * was legal is for the rules to say.
     */
    private static Optional<ObservedLog> emptyTail(PartitionIndex index, long from, EndOffsetResponse end, int leader) {
        List<ObservedLog> later = index.replicas().logs().stream()
                .filter(log -> log.invoked() > end.responseEvent && log.highWatermark() >= end.endOffset)
                // A read of only the newest records says nothing about the older ones.
                .filter(log -> log.start() <= end.endOffset || log.size() == 0)
                .toList();
        List<ObservedLog> ofLeader =
                later.stream().filter(log -> log.replica() == leader).toList();
        List<ObservedLog> deciding = ofLeader.isEmpty() ? later : ofLeader;
        return deciding.stream().allMatch(log -> log.atOrBeyond(from) == log.atOrBeyond(end.endOffset))
                ? deciding.stream().max(Comparator.comparingLong(ObservedLog::start))
                : Optional.empty();
    }

    private static boolean hasNoKnownRecords(PartitionIndex index, long from, long to) {
        if (to - from > MAX_TRAILING_MARKERS) {
            return false;
        }
        for (long offset = from; offset < to; offset++) {
            if (index.records().at(offset) != Records.NONE) {
                return false;
            }
        }
        return true;
    }
}
