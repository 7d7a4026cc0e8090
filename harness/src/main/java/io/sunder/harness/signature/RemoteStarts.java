package io.sunder.harness.signature;

import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.LoggedChange.BegunMove;
import io.sunder.histories.history.LoggedChange.CompletedMove;
import io.sunder.histories.history.LoggedChange.FutureStart;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Finds the leaders that had started their log at the end of a remote segment. Such a replica does not know the
 * transactions that were open at that offset; see {@code docs/findings/kafka-tiered-producer-state.md}.
 */
final class RemoteStarts {
    /** With {@code follower.fetch.last.tiered.offset.enable}, either error can send a follower to the remote tier. */
    private static final Set<String> UNAVAILABLE = Set.of("OFFSET_MOVED_TO_TIERED_STORAGE", "OFFSET_OUT_OF_RANGE");

    private record Replica(String partition, int broker) {}

    private record Start(String partition, long offset) {}

    private final TracedIncarnations incarnations = new TracedIncarnations();
    private final Map<Replica, Long> fetchOffsets = new HashMap<>();
    private final Set<Replica> refused = new HashSet<>();
    private final Map<Replica, Long> starts = new HashMap<>();
    private final List<Start> startsOfLeaders = new ArrayList<>();

    private RemoteStarts() {}

    /** Reads a trace. */
    static RemoteStarts in(TraceFile trace) {
        return TraceSearch.run(trace, RemoteStarts::new, RemoteStarts::accept);
    }

    /** Returns whether a replica was elected whose log had started after a batch, and not after its marker. */
    boolean separate(String partition, long batchOffset, long markerOffset) {
        return startsOfLeaders.stream()
                .anyMatch(start -> start.partition().equals(partition)
                        && batchOffset < start.offset()
                        && start.offset() <= markerOffset);
    }

    /** Like {@link #separate}, for a log from a move between log directories. The trace lacks its fetches. */
    static boolean separateAfterMove(ReplicaTimeline replicas, String partition, long batchOffset, long markerOffset) {
        return replicas.changes(partition, FutureStart.class).stream()
                .filter(start -> batchOffset < start.offset() && start.offset() <= markerOffset)
                .anyMatch(start -> promotion(replicas, partition, start).stream()
                        .anyMatch(time -> leadsAtOrAfter(replicas.of(partition), start.broker(), time)));
    }

    /** Returns when a future log became the current log, unless another future log had replaced it. */
    private static OptionalLong promotion(ReplicaTimeline replicas, String partition, FutureStart start) {
        return replicas.changes(partition, CompletedMove.class).stream()
                .filter(move -> move.broker() == start.broker() && move.time() >= start.time())
                .filter(move -> replicas.changes(partition, BegunMove.class).stream()
                        .noneMatch(next -> next.broker() == start.broker()
                                && start.time() < next.time()
                                && next.time() < move.time()))
                .mapToLong(CompletedMove::time)
                .min();
    }

    private static boolean leadsAtOrAfter(List<ReplicaReport> reports, int broker, long time) {
        boolean leads = false;
        for (ReplicaReport report : reports) {
            if (report.broker() == broker && !report.role().isEmpty()) {
                leads = report.leads() || (leads && report.time() > time);
            }
        }
        return leads;
    }

    private void accept(TraceEntry entry) {
        incarnations.accept(entry);
        if (entry instanceof MetadataChange change && change.state() instanceof MetadataChange.Partition state) {
            Replica leader = replica(state.partition(), state.leader());
            Long offset = starts.remove(leader);
            if (offset != null) {
                startsOfLeaders.add(new Start(leader.partition(), offset));
            }
        } else if (entry instanceof TraceMessage message) {
            if (message.body() instanceof FetchApi.Request fetch && fetch.replicaId() >= 0) {
                fetch.partitions()
                        .forEach(position ->
                                onFetch(replica(position.partition(), fetch.replicaId()), position.fetchOffset()));
            } else if (message.body() instanceof FetchApi.Response fetched) {
                fetched.partitions().stream()
                        .filter(result -> UNAVAILABLE.contains(result.error()))
                        .forEach(result -> refused.add(replica(result.partition(), message.toNode())));
            }
        }
    }

    /** A follower that skips ahead after a refused fetch has replaced its log. */
    private void onFetch(Replica follower, long offset) {
        Long previous = fetchOffsets.put(follower, offset);
        if (refused.remove(follower) && previous != null && previous < offset) {
            starts.put(follower, offset);
        } else if (offset < starts.getOrDefault(follower, 0L)) {
            starts.remove(follower);
        }
    }

    private Replica replica(String partition, int broker) {
        return new Replica(incarnations.historyName(partition), broker);
    }
}
