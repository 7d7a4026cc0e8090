package io.sunder.histories.check.invariant;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the trace proves about one partition: its replicas, its latest leaderships and the committed offsets. */
final class TracedPartition {
    private static final int MAX_LEADERSHIPS = 32;

    /** An offset below which a leader has treated all records of its log as committed. */
    record Commit(LeaderTenure leadership, long offset, long sequence) {}

    private final RunFacts run;
    private final boolean existedBefore;
    private final int firstEpoch;
    private final Map<Integer, TracedReplica> replicas = new TreeMap<>();
    private final List<LeaderTenure> leaderships = new ArrayList<>();
    private MetadataChange.Partition logged;
    private int leaderEpoch;
    private int partitionEpoch = -1;
    private int minReplicas;
    private long highestLogStart;
    /** The highest log start offset of the leaders since the last election that was not clean. */
    private long lineageLogStart;

    private boolean uncleanElection;

    /** Creates a partition from its first state, which {@link #onState} must then receive. */
    TracedPartition(RunFacts run, MetadataChange.Partition first, boolean existedBefore) {
        this.run = run;
        this.existedBefore = existedBefore;
        this.firstEpoch = first.leaderEpoch();
        this.logged = first;
        this.minReplicas = first.replicas().size();
    }

    /** Returns the partition as if the trace began at an entry, with what may excuse a later loss of records. */
    TracedPartition restartedAt(TraceEntry entry) {
        TracedPartition next = new TracedPartition(run, logged, true);
        replicas.forEach((id, replica) -> next.replicas.put(id, replica.withUnknownLog(logged.leaderEpoch())));
        next.minReplicas = minReplicas;
        next.highestLogStart = highestLogStart;
        next.lineageLogStart = lineageLogStart;
        next.uncleanElection = uncleanElection;
        next.onState(entry, logged.leader(), logged.leaderEpoch(), logged.partitionEpoch(), logged.isr());
        return next;
    }

    String name() {
        return logged.partition();
    }

    RunFacts run() {
        return run;
    }

    /** Returns the last state in the metadata log. An AlterPartition response may have shown a later one. */
    MetadataChange.Partition logged() {
        return logged;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    int partitionEpoch() {
        return partitionEpoch;
    }

    /** Returns the smallest size that the assignment has had. */
    int minReplicas() {
        return minReplicas;
    }

    /** Records the log start offset of any replica. */
    void onLogStart(int broker, long offset) {
        highestLogStart = Math.max(highestLogStart, offset);
        if (broker == logged.leader()) {
            lineageLogStart = Math.max(lineageLogStart, offset);
        }
    }

    /**
     * Returns the offset below which the leader's log has deleted the records so far, so that no replica has to keep
     * them.
     */
    long lineageLogStart() {
        return lineageLogStart;
    }

    /**
     * Returns whether the log start offset has remained 0. A user can delete records whatever the contract says, and
     * the trace shows that only afterwards, so the answer is final only at its end.
     */
    boolean keepsAllOffsets() {
        return highestLogStart == 0 && run.hasUnlimitedRetention(name());
    }

    /** Returns whether any leader so far may have lacked committed records. */
    boolean hadUncleanElection() {
        return uncleanElection;
    }

    TracedReplica replica(int id) {
        return replicas.computeIfAbsent(
                id, _ -> existedBefore ? TracedReplica.unknown(id, firstEpoch) : new TracedReplica(id));
    }

    /** Returns the current replicas, and the former ones that the trace has shown. */
    List<TracedReplica> replicas() {
        logged.replicas().forEach(this::replica);
        return List.copyOf(replicas.values());
    }

    /** Returns the latest leaderships, the oldest first. */
    List<LeaderTenure> leaderships() {
        return leaderships;
    }

    /** Returns the leadership that includes a leader epoch. */
    Optional<LeaderTenure> leadership(int epoch) {
        for (int i = leaderships.size() - 1; i >= 0; i--) {
            LeaderTenure leadership = leaderships.get(i);
            if (leadership.firstEpoch() <= epoch) {
                return epoch <= leadership.lastEpoch() ? Optional.of(leadership) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Returns the leadership of a broker that includes a leader epoch. */
    Optional<LeaderTenure> leadership(int epoch, int broker) {
        return leadership(epoch).filter(found -> found.leader().id() == broker);
    }

    Optional<LeaderTenure> latest() {
        return leaderships.isEmpty() ? Optional.empty() : Optional.of(leaderships.get(leaderships.size() - 1));
    }

    /** Records a state in the metadata log, after {@link #onState} has received it. */
    void onLogged(MetadataChange.Partition state) {
        logged.replicas().stream()
                .filter(id -> !state.replicas().contains(id))
                .forEach(id -> replica(id).onRemoved());
        minReplicas = Math.min(minReplicas, state.replicas().size());
        logged = state;
    }

    /** Applies a committed state with a higher partition epoch. */
    void onState(TraceEntry entry, int leader, int newLeaderEpoch, int newPartitionEpoch, List<Integer> isr) {
        boolean elected = newLeaderEpoch != leaderEpoch || leaderships.isEmpty();
        leaderEpoch = newLeaderEpoch;
        partitionEpoch = newPartitionEpoch;
        if (leader < 0) {
            return;
        }
        latest().ifPresent(last ->
                joiners(last.isr(), isr).forEach(member -> replica(member).onJoined()));
        TracedReplica replica = replica(leader);
        // Any other election starts with an ISR that has only the leader.
        boolean candidate =
                isr.size() > 1 || logged.isr().contains(leader) || logged.elr().contains(leader);
        boolean clean = !elected || (candidate && !mayHaveLostData(replica, entry));
        if (!clean) {
            uncleanElection |= !leaderships.isEmpty();
            lineageLogStart = 0;
            leaderships.stream().filter(own -> own.leader() == replica).forEach(LeaderTenure::detachLog);
        }
        replica.log().add(newLeaderEpoch, LogBound.UNBOUNDED);
        Optional<LeaderTenure> continued =
                latest().filter(last -> last.leader() == replica && clean && !last.hasEnded());
        if (continued.isPresent()) {
            continued.get().onState(newLeaderEpoch, isr);
            return;
        }
        admitLateResponses(replica);
        leaderships.add(new LeaderTenure(replica, entry, newLeaderEpoch, isr, clean));
        if (leaderships.size() > MAX_LEADERSHIPS) {
            LeaderTenure oldest = leaderships.remove(0);
            if (!oldest.hasEnded()) {
                oldest.leader().admitHighWatermark(oldest.permittedOffset());
            }
        }
    }

    /**
     * Returns the members that a leader has added to the ISR. The record that completes a reassignment can also change
     * the leader. The only member of an ISR may have been elected from outside it, so it does not count.
     */
    static Stream<Integer> joiners(List<Integer> before, List<Integer> after) {
        return after.stream().filter(member -> after.size() > 1 && !before.contains(member));
    }

    /** Returns whether a fault or a reassignment may have removed records that the replica has not fetched again. */
    boolean mayHaveLostData(TracedReplica replica, TraceEntry entry) {
        return replica.wasRemoved()
                || run.mayHaveLostData(name(), replica.id(), replica.joinedEvent(), entry.eventsBefore());
    }

    /** Applies the latest fetch of a follower, which also ends its earlier leaderships. */
    void onLatestFetch(TracedReplica follower, TraceMessage request, FetchApi.Position position) {
        for (LeaderTenure own : leaderships) {
            if (own.leader() == follower && !own.hasEnded() && own.lastEpoch() < position.currentLeaderEpoch()) {
                own.boundInherited(inheritedOffset(own));
                own.end(request.sequence());
                follower.admitHighWatermark(Math.min(own.permittedOffset(), position.fetchOffset()));
            }
        }
        admitLateResponses(follower);
        follower.onFetch(request, position, lineageLogStart);
    }

    private void admitLateResponses(TracedReplica replica) {
        leaderships.forEach(each -> replica.admitLateResponse(each.leader().id(), each.firstEpoch()));
    }

    /** Returns the highest high watermark that a leader can have had when it was elected. */
    long inheritedOffset(LeaderTenure leadership) {
        return Math.min(leadership.inheritedBound(), highWatermarkBound(leadership.leader(), leadership.firstEpoch()));
    }

    /** Returns the highest high watermark that a correct replica can have, without leading in this or a later epoch. */
    long highWatermarkBound(TracedReplica replica, int beforeEpoch) {
        long bound = replica.highWatermarkBound();
        for (LeaderTenure own : leaderships) {
            if (own.leader() == replica && !own.hasEnded() && own.firstEpoch() < beforeEpoch) {
                bound = Math.max(bound, own.permittedOffset());
            }
        }
        return bound;
    }

    /** Returns whether a leader can have uploaded all records below an offset. It uploads only committed ones. */
    boolean mayBeRemote(long endOffset) {
        return run.isTiered(name())
                && replicas().stream().anyMatch(replica -> endOffset <= highWatermarkBound(replica, Integer.MAX_VALUE));
    }

    /**
     * Returns a leadership and the earlier ones whose committed records it must have, the oldest first. They reach back
     * to the last election that was not {@linkplain LeaderTenure#isClean clean}.
     */
    List<LeaderTenure> lineage(LeaderTenure leadership) {
        int last = leaderships.indexOf(leadership);
        int first = last;
        while (first > 0 && leaderships.get(first).isClean()) {
            first--;
        }
        return leaderships.subList(first, last + 1);
    }

    /** Returns whether a leadership comes after another one, and need not have the records that it committed. */
    boolean startsAfresh(LeaderTenure leadership, LeaderTenure other) {
        return lineage(leadership).get(0).firstEpoch() > other.firstEpoch();
    }

    /** Returns the leadership before the given one. */
    Optional<LeaderTenure> predecessor(LeaderTenure leadership) {
        int position = leaderships.indexOf(leadership);
        return position > 0 ? Optional.of(leaderships.get(position - 1)) : Optional.empty();
    }

    /** Returns the first sighting of the highest committed offset in the {@link #lineage} of a leadership. */
    Commit committed(LeaderTenure leadership) {
        Commit highest = new Commit(leadership, -1, -1);
        for (LeaderTenure earlier : lineage(leadership)) {
            if (earlier.committed().offset() > highest.offset) {
                highest = new Commit(
                        earlier,
                        earlier.committed().offset(),
                        earlier.committed().sequence());
            }
        }
        return highest;
    }

    /** Returns the end of the committed records that a replica certainly had, in the lineage of a leadership. */
    Commit held(TracedReplica replica, LeaderTenure leadership) {
        Commit highest = new Commit(leadership, -1, -1);
        Sighting committed = Sighting.NONE;
        for (LeaderTenure earlier : lineage(leadership)) {
            committed = committed.max(earlier.committed());
            long had = earlier.leader() == replica
                    ? earlier.committed().offset()
                    : Math.min(earlier.accepted(replica.id()).offset(), committed.offset());
            if (had > highest.offset) {
                highest = new Commit(earlier, had, committed.sequence());
            }
        }
        return highest;
    }
}
