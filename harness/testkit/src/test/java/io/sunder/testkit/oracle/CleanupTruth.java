package io.sunder.testkit.oracle;

import io.sunder.simulator.kernel.Simulation;
import io.sunder.testkit.oracle.ClientOperations.InjectedFault;
import io.sunder.testkit.oracle.LogEntry.Kind;
import io.sunder.testkit.oracle.LogEntry.Removal;
import io.sunder.testkit.oracle.LogTree.Drop;
import io.sunder.testkit.oracle.Truth.Mechanism;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** Decides which entries retention, compaction and requested deletions removed, as far as they were entitled to. */
final class CleanupTruth {
    private static final String WEEK_MILLIS = "604800000";
    private static final String DAY_MILLIS = "86400000";

    private final String partition;
    private final LogTree tree;
    private final ControllerDecisions metadata;
    private final LogStarts starts;

    CleanupTruth(String partition, LogTree tree, ControllerDecisions metadata, LogStarts starts) {
        this.partition = partition;
        this.tree = tree;
        this.metadata = metadata;
        this.starts = starts;
    }

    /** A deletion raises the log start offset, which hides records that are still in a file. */
    void markDeleted(InjectedFault fault) {
        for (JsonNode request : fault.effect("record-deletion")) {
            if (request.get("partition").asString().equals(partition)) {
                long before = request.get("before").asLong();
                Truth truth = new Truth(Mechanism.DELETION, "the offsets below " + before + " were deleted on request");
                tree.between(-1, before).stream()
                        .filter(entry -> entry.writtenNanos < fault.doneNanos())
                        .forEach(entry -> mark(entry, new Removal(fault.beginNanos(), truth)));
            }
        }
    }

    /** Marks the entry of a drop, if the settings entitled the running replica to remove it. */
    void markCleaned(Drop drop) {
        if (!drop.fromTail() && drop.entry().cleanupBy(hiddenNanos(drop)).isEmpty()) {
            retention(drop)
                    .or(() -> compaction(drop))
                    .or(() -> belowLogStart(drop))
                    .ifPresent(truth -> mark(drop.entry(), new Removal(hiddenNanos(drop), truth)));
        }
    }

    /** Retention raises the log start offset before it removes the files. That counts if the entry was due by then. */
    private long hiddenNanos(Drop drop) {
        return starts.passedNanos(partition, drop).stream()
                .filter(nanos -> retention(new Drop(drop.entry(), drop.node(), nanos, false, drop.remainingBytes()))
                        .isPresent())
                .findFirst()
                .orElse(drop.nanos());
    }

    /**
     * Takes the first loss of an expired entry for its retention, if the log still continues beyond it. A follower
     * whose empty log lies beyond the leader's starts again at the leader's log end offset, and so never gets such
     * entries.
     */
    void markExpired(LogEntry entry) {
        boolean continues = tree.between(-1, entry.offset() + 1).stream()
                .noneMatch(other -> other.content.epoch() > entry.content.epoch());
        entry.losses.stream()
                .findFirst()
                .filter(loss -> continues && loss.truth().isForbidden())
                .flatMap(loss -> retention(new Drop(entry, entry.author, loss.nanos(), false, 0))
                        .map(truth -> new Removal(loss.nanos(), truth)))
                .ifPresent(removal -> {
                    entry.losses.clear();
                    mark(entry, removal);
                });
    }

    private static void mark(LogEntry entry, Removal removal) {
        if (entry.cleanupBy(removal.nanos()).isEmpty()) {
            entry.cleanup = Optional.of(removal);
        }
    }

    /**
     * A follower cannot detect that it diverges below the leader's log start offset. It keeps such entries, which no
     * client can read, until it deletes their segment.
     */
    private Optional<Truth> belowLogStart(Drop drop) {
        long offset = drop.entry().offset();
        return tree.between(offset - 1, offset + 1).stream()
                .filter(other -> other.content.epoch() > drop.entry().content.epoch())
                .flatMap(other -> other.cleanupBy(drop.nanos()).stream())
                .filter(truth -> truth.mechanism() != Mechanism.COMPACTION)
                .findFirst();
    }

    private Optional<Truth> retention(Drop drop) {
        boolean due = hasPolicy(drop, "delete")
                && (ageMillis(drop) > limit(drop, "retention.ms", WEEK_MILLIS)
                        || drop.remainingBytes() >= limit(drop, "retention.bytes", "-1"));
        return due
                ? Optional.of(new Truth(
                        Mechanism.RETENTION,
                        "broker " + drop.node() + " removed it at the age of " + ageMillis(drop) + " ms, and kept "
                                + drop.remainingBytes() + " bytes"))
                : Optional.empty();
    }

    private Optional<Truth> compaction(Drop drop) {
        LogEntry entry = drop.entry();
        if (!hasPolicy(drop, "compact") || ageMillis(drop) < limit(drop, "min.compaction.lag.ms", "0")) {
            return Optional.empty();
        }
        boolean obsolete = entry.isMarker()
                || !entry.markers(Kind.ABORT).isEmpty()
                || (entry.content.tombstone() && ageMillis(drop) >= limit(drop, "delete.retention.ms", DAY_MILLIS));
        long replacedNanos = obsolete ? 0 : replacedNanos(drop);
        if (replacedNanos == LogEntry.NEVER) {
            return Optional.empty();
        }
        entry.replacedNanos = replacedNanos;
        return Optional.of(new Truth(Mechanism.COMPACTION, "broker " + drop.node() + " compacted it"));
    }

    /**
     * Returns when a committed record of the same key first replaced the entry in the replica's log. If that followed
     * the drop, the log then equals a correctly compacted one, so only a consumer that passes the entry before is
     * wronged.
     */
    private long replacedNanos(Drop drop) {
        return tree.between(drop.entry().offset(), Long.MAX_VALUE).stream()
                .filter(later -> later.content.key().equals(drop.entry().content.key()))
                .filter(later ->
                        later.isHeld(drop.node(), Math.max(drop.nanos() - 1, later.firstHeldNanos(drop.node()))))
                .mapToLong(later -> Math.max(later.visibleNanos(), later.committedNanos))
                .min()
                .orElse(LogEntry.NEVER);
    }

    private static long ageMillis(Drop drop) {
        return Simulation.START.toEpochMilli()
                + TimeUnit.NANOSECONDS.toMillis(drop.nanos())
                - drop.entry().content.timestampMillis();
    }

    private boolean hasPolicy(Drop drop, String policy) {
        return values(drop, "cleanup.policy", "delete").stream().anyMatch(value -> value.contains(policy));
    }

    /** Returns the lowest value of a limit during the life of the entry. A negative value is no limit. */
    private long limit(Drop drop, String name, String byDefault) {
        return values(drop, name, byDefault).stream()
                .mapToLong(Long::parseLong)
                .filter(value -> value >= 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private List<String> values(Drop drop, String name, String byDefault) {
        return metadata.setting(partition, name, byDefault, drop.entry().writtenNanos, drop.nanos());
    }
}
