package io.sunder.testkit.oracle;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** A record or a marker that a leader wrote, and what happened to it. The entries of a partition form a tree. */
final class LogEntry {
    static final long NEVER = Long.MAX_VALUE;

    enum Kind {
        PLAIN,
        TRANSACTIONAL,
        COMMIT,
        ABORT
    }

    /** What is equal in all replicas of an entry. A marker has the value -1. */
    record Content(
            long offset,
            int epoch,
            Kind kind,
            long producer,
            long value,
            Optional<ByteBuffer> key,
            boolean tombstone,
            long timestampMillis) {
        static Content of(RecordBatch batch, Record record) {
            Kind kind = batch.isTransactional() ? Kind.TRANSACTIONAL : Kind.PLAIN;
            long value = -1;
            if (batch.isControlBatch()) {
                kind = ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT ? Kind.COMMIT : Kind.ABORT;
            } else {
                // A tombstone of the workload has its value in a header.
                value = (record.hasValue() ? record.value() : ByteBuffer.wrap(record.headers()[0].value())).getLong();
            }
            return new Content(
                    record.offset(),
                    batch.partitionLeaderEpoch(),
                    kind,
                    batch.producerId(),
                    value,
                    Optional.ofNullable(record.key()),
                    !record.hasValue(),
                    record.timestamp());
        }
    }

    /** A period in which a replica had the entry in its files. */
    record Holding(int node, long fromNanos, long untilNanos) {}

    /** A moment from which the partition's leader, or for a cleanup some replica, no longer had the entry. */
    record Removal(long nanos, Truth truth) {}

    final Content content;
    final int author;
    final long writtenNanos;

    /** The previous entry in the author's log. */
    final Optional<LogEntry> parent;

    final List<Holding> holdings = new ArrayList<>();

    /** The markers that ended its transaction. There are several if the log has branched. */
    final Set<LogEntry> markers = new LinkedHashSet<>();

    /** The losses, by time. A later leader may have restored the entry. */
    final List<Removal> losses = new ArrayList<>();

    /** The elections that caused its losses, or its {@link #branch}. */
    final List<Culprit> elections = new ArrayList<>();

    /** The first time that retention, compaction or a deletion removed it from a replica, and was entitled to. */
    Optional<Removal> cleanup = Optional.empty();

    /** The election that would have removed it, had a cleanup not done so before. */
    Optional<Removal> branch = Optional.empty();

    /** After a compaction: when a later record of its key was committed, which may be too late. */
    long replacedNanos;

    /** When the ISR had it, or an entry that follows it. */
    long committedNanos = NEVER;

    /** When a client read it or got an acknowledgement with acks=all, or did so for an entry that follows it. */
    long promisedNanos = NEVER;

    boolean acknowledged;
    boolean read;

    private final Map<Integer, Long> firstHeld = new HashMap<>();

    LogEntry(Content content, int author, long writtenNanos, Optional<LogEntry> parent) {
        this.content = content;
        this.author = author;
        this.writtenNanos = writtenNanos;
        this.parent = parent;
    }

    long offset() {
        return content.offset;
    }

    boolean isMarker() {
        return content.kind == Kind.COMMIT || content.kind == Kind.ABORT;
    }

    /** Returns from when a read_committed consumer may receive it, in some branch of the log. */
    long visibleNanos() {
        return content.kind == Kind.PLAIN
                ? writtenNanos
                : markers(Kind.COMMIT).stream()
                        .mapToLong(commit -> commit.writtenNanos)
                        .min()
                        .orElse(NEVER);
    }

    List<LogEntry> markers(Kind kind) {
        return markers.stream().filter(marker -> marker.content.kind == kind).toList();
    }

    void added(int node, long nanos) {
        firstHeld.putIfAbsent(node, nanos);
        holdings.add(new Holding(node, nanos, NEVER));
    }

    void dropped(int node, long nanos) {
        holdings.replaceAll(held ->
                held.node == node && held.untilNanos == NEVER ? new Holding(node, held.fromNanos, nanos) : held);
    }

    long firstHeldNanos(int node) {
        return firstHeld.getOrDefault(node, NEVER);
    }

    boolean isHeld(int node, long nanos) {
        return holdings.stream()
                .anyMatch(held -> held.node == node && held.fromNanos <= nanos && nanos < held.untilNanos);
    }

    /** Returns the ruling on its cleanup, if that happened by a time. */
    Optional<Truth> cleanupBy(long nanos) {
        return cleanup.filter(removal -> removal.nanos <= nanos).map(Removal::truth);
    }

    /** Returns the elections that removed it, and its removals from the replicas. */
    Stream<Culprit> culprits() {
        return Stream.concat(
                elections.stream(),
                holdings.stream()
                        .filter(held -> held.untilNanos != NEVER)
                        .map(held -> new Culprit.Dropped(held.node, held.untilNanos)));
    }

    /** Returns the strictest ruling on its losses up to a time. */
    Optional<Truth> lossBy(long nanos) {
        return Truth.strictest(
                losses.stream().filter(loss -> loss.nanos <= nanos).map(Removal::truth));
    }

    /** Like {@link #lossBy}, but also if the entry had been cleaned: its offset then left the log. */
    Optional<Truth> truncationBy(long nanos) {
        return lossBy(nanos)
                .or(() -> branch.filter(removal -> removal.nanos <= nanos).map(Removal::truth));
    }

    @Override
    public String toString() {
        return (isMarker() ? content.kind + " marker" : "value " + content.value) + " at offset " + offset()
                + " of epoch " + content.epoch;
    }
}
