package io.sunder.testkit.oracle;

import io.sunder.testkit.oracle.ControllerDecisions.IsrState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * How a follower really fared, from the files of the replicas and of the controller.
 *
 * @param lagNanos the highest age of the oldest entry that a running leader had in its log, beyond the follower's end
 * @param lagOfOffsetsNanos the same, if the entries count that compaction has removed, or that a request may have
 *     deleted. The files do not show which leaders have applied such a request
 * @param followed whether another broker ever led the partition
 */
public record FollowerTruth(
        String partition,
        int broker,
        long lagNanos,
        long lagOfOffsetsNanos,
        long outOfIsrNanos,
        int isrExits,
        boolean followed) {
    /** The evidence on one partition. */
    record Logs(String partition, LogTree tree, List<IsrState> states, ClientOperations clients, LogStarts starts) {
        IsrState stateAt(long nanos) {
            return states.reversed().stream()
                    .filter(state -> state.nanos() <= nanos)
                    .findFirst()
                    .orElse(states.getFirst());
        }

        /** Returns when a fault had last destroyed data of a node, as of a time. */
        long lastLoss(int node, long nanos) {
            return clients.faults().stream()
                    .filter(fault -> fault.beginNanos() <= nanos)
                    .filter(fault -> fault.effect("data-loss").valueStream().anyMatch(id -> id.asInt() == node))
                    .mapToLong(ClientOperations.InjectedFault::doneNanos)
                    .max()
                    .orElse(Long.MIN_VALUE);
        }

        /** Returns whether a replica has removed an entry in a cleanup, and no fault has destroyed its data since. */
        boolean hasCleaned(int node, LogEntry entry, long nanos) {
            long lastLoss = lastLoss(node, nanos);
            return tree.drops().stream()
                    .anyMatch(drop -> drop.entry().equals(entry)
                            && drop.node() == node
                            && !drop.fromTail()
                            && lastLoss < drop.nanos()
                            && drop.nanos() <= nanos);
        }

        long deletedBefore(long nanos) {
            return clients.faults().stream()
                    .filter(fault -> fault.beginNanos() <= nanos)
                    .flatMap(fault -> fault.effect("record-deletion").valueStream())
                    .filter(deletion -> deletion.get("partition").asString().equals(partition))
                    .mapToLong(deletion -> deletion.get("before").asLong())
                    .max()
                    .orElse(0);
        }
    }

    static FollowerTruth of(Logs logs, int broker) {
        long end = logs.clients.endNanos();
        List<LogEntry> entries = new ArrayList<>(logs.tree.entries());
        entries.sort(Comparator.comparingLong(LogEntry::offset));
        // Lag grows until one of these times.
        NavigableSet<Long> times = new TreeSet<>(logs.clients.changes());
        times.add(end);
        times.addAll(logs.starts.times());
        logs.states.forEach(state -> times.add(state.nanos()));
        logs.tree.drops().forEach(drop -> times.add(drop.nanos()));
        times.addAll(logs.tree.endOffsets(broker).tailMap(0L).keySet());
        long lag = 0;
        long lagOfOffsets = 0;
        for (long time : times.headSet(end, true)) {
            long nanos = time - 1;
            int leader = logs.stateAt(nanos).leader();
            if (leader >= 0 && leader != broker && logs.clients.runs(leader, nanos)) {
                long start = logs.starts.offsetAt(logs.partition, leader, logs.lastLoss(leader, nanos), nanos);
                List<LogEntry> kept = lacked(logs, entries, Math.max(start, logs.deletedBefore(nanos)), broker, nanos);
                List<LogEntry> all = lacked(logs, entries, start, broker, nanos);
                lag = Math.max(lag, kept.isEmpty() ? 0 : nanos - kept.getFirst().writtenNanos);
                lagOfOffsets = Math.max(lagOfOffsets, all.isEmpty() ? 0 : nanos - all.getLast().writtenNanos);
            }
        }
        long outside = 0;
        int exits = 0;
        for (int i = 1; i < logs.states.size() && logs.states.get(i).nanos() < end; i++) {
            IsrState state = logs.states.get(i);
            if (!state.isr().contains(broker)) {
                long until = i + 1 < logs.states.size() ? logs.states.get(i + 1).nanos() : end;
                outside += Math.min(end, until) - state.nanos();
                exits += logs.states.get(i - 1).isr().contains(broker) ? 1 : 0;
            }
        }
        return new FollowerTruth(
                logs.partition,
                broker,
                lag,
                lagOfOffsets,
                outside,
                exits,
                logs.states.stream().anyMatch(state -> state.leader() >= 0 && state.leader() != broker));
    }

    /** Returns the leader's first entry beyond the follower's end, and then its ancestors that are beyond it too. */
    private static List<LogEntry> lacked(Logs logs, List<LogEntry> entries, long start, int follower, long nanos) {
        List<LogEntry> lacked = new ArrayList<>();
        int leader = logs.stateAt(nanos).leader();
        // A follower that has diverged ends at the first offset where it has, or has cleaned, another entry.
        long end = entries.stream()
                .filter(entry ->
                        entry.offset() >= start && entry.isHeld(leader, nanos) && !entry.isHeld(follower, nanos))
                .filter(entry -> logs.tree.between(entry.offset() - 1, entry.offset() + 1).stream()
                        .anyMatch(other -> other.isHeld(follower, nanos)
                                || (entry.firstHeldNanos(follower) > nanos && logs.hasCleaned(follower, other, nanos))))
                .mapToLong(LogEntry::offset)
                .reduce(logs.tree.endOffsets(follower).floorEntry(nanos).getValue(), Math::min);
        LogEntry first = entries.stream()
                .filter(entry -> entry.offset() >= Math.max(start, end) && entry.isHeld(leader, nanos))
                // After a truncation into a compacted segment, the log ends beyond the last entry of its files.
                .filter(entry -> !logs.hasCleaned(follower, entry, nanos))
                .findFirst()
                .orElse(null);
        for (LogEntry entry = first;
                entry != null
                        && entry.offset() >= start
                        && (entry.offset() >= end || entry.firstHeldNanos(follower) > nanos);
                entry = entry.parent.orElse(null)) {
            lacked.add(entry);
        }
        return lacked;
    }
}
