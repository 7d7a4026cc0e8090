package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.invariant.CommitInvariants.Claim;
import io.sunder.histories.check.invariant.CommitInvariants.Kind;
import io.sunder.histories.check.invariant.TracedReplica.Divergence;
import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.EpochEndApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TracedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Applies the entries of one partition to its model, and checks the invariants. After a violation that damages
 * the state, it follows the partition until that has recovered. A new monitor then takes over.
 */
final class PartitionMonitor {
    private final TracedPartition partition;
    private final CommitInvariants commits;
    private final CoordinatorWrites writes;
    private final IsrInvariants isr;
    private final LogInvariants logs;
    private final EpochInvariants epochs;
    private final LogStartInvariant logStarts;
    private final StalledHighWatermark progress;
    private final LoneLeader loneLeader;
    private final PartitionViolations violations;
    private final PartitionRecovery recovery;
    /** The monitors of this partition before each of its recoveries. */
    private final List<PartitionMonitor> earlier = new ArrayList<>();

    private Optional<TraceMessage> unexplainedFetch = Optional.empty();
    private boolean deleted;
    private boolean hasTransactions;
    /** The trace has shown batches for all offsets below this one. */
    private long tracedEndOffset;

    PartitionMonitor(TracedPartition partition) {
        this.partition = partition;
        this.commits = new CommitInvariants(partition);
        this.writes = new CoordinatorWrites(partition, commits);
        this.isr = new IsrInvariants(partition);
        this.logs = new LogInvariants(partition);
        this.epochs = new EpochInvariants(partition);
        this.logStarts = new LogStartInvariant(partition);
        this.progress = new StalledHighWatermark(partition);
        this.loneLeader = new LoneLeader(partition);
        this.violations = new PartitionViolations(partition);
        this.recovery = new PartitionRecovery(partition);
    }

    boolean isActive() {
        return unexplainedFetch.isEmpty() && !deleted;
    }

    /** Ends the check, because the topic was deleted. */
    void onDeleted() {
        deleted = true;
    }

    /** Returns the fetch that ended the check, because the model does not have its leader epoch. */
    Optional<TraceMessage> unexplainedFetch() {
        return unexplainedFetch;
    }

    /** Returns the violations, given the partitions that have exceeded the scenario's limit on unavailability. */
    Stream<Anomaly> violations(Set<String> unavailable) {
        return Stream.concat(earlier.stream(), Stream.of(this)).flatMap(each -> each.violations.all(unavailable));
    }

    /** Returns the violation after which the check has not resumed. */
    Optional<Anomaly> damage() {
        return violations.damage();
    }

    /** Returns the monitor that resumes the check at an entry, if the partition has recovered from a violation. */
    Optional<PartitionMonitor> resumedAt(TraceEntry entry) {
        if (damage().isEmpty() || earlier.size() + 1 == PartitionViolations.MAX_REPETITIONS || !recovery.isComplete()) {
            return Optional.empty();
        }
        PartitionMonitor next = new PartitionMonitor(partition.restartedAt(entry));
        next.earlier.addAll(earlier);
        next.earlier.add(this);
        next.hasTransactions = hasTransactions;
        next.tracedEndOffset = tracedEndOffset;
        return Optional.of(next);
    }

    /** Records a log start offset, also after the check has ended. */
    void onLogStart(int broker, long offset) {
        partition.onLogStart(broker, offset);
        earlier.forEach(monitor -> monitor.partition.onLogStart(broker, offset));
    }

    /**
     * Reports a violation unless the deletion of an offset explains it. The trace may end before it shows the log start
     * offset that a DeleteRecords request has set.
     */
    private void reportUnlessDeleted(TraceMessage response, long offset, Optional<Anomaly> found) {
        if (found.isPresent() && offset >= partition.run().deletedBefore(partition.name(), response.eventsBefore())) {
            report(found, violations::addUnlessDeleted);
        }
    }

    private void report(Optional<Anomaly> found) {
        report(found, violations::add);
    }

    private void report(Optional<Anomaly> found, Consumer<Anomaly> add) {
        if (found.isPresent()) {
            if (damage().isEmpty()) {
                recovery.onViolation();
            }
            add.accept(found.get());
        }
    }

    void onLoggedState(MetadataChange change, MetadataChange.Partition state) {
        report(epochs.ofLoggedState(change, state));
        report(isr.ofLoggedState(change, state));
        onState(change, state.leader(), state.leaderEpoch(), state.partitionEpoch(), state.isr());
        report(isr.ofStaleRequest(change, state));
        partition.onLogged(state);
    }

    /** Applies a successful AlterPartition response. */
    void onAltered(TraceMessage response, AlterPartitionApi.Result state) {
        onState(response, state.leader(), state.leaderEpoch(), state.partitionEpoch(), state.isr());
        loneLeader.onAltered(response);
        if (response.handling() == Handling.FORWARDED && state.partitionEpoch() == partition.partitionEpoch()) {
            partition.latest().ifPresent(leadership -> progress.onIsrChanged(leadership, response));
        }
    }

    StalledHighWatermark progress() {
        return progress;
    }

    /** Applies a committed state, which the metadata log and an AlterPartition response can both show. */
    private void onState(TraceEntry entry, int leader, int leaderEpoch, int partitionEpoch, List<Integer> members) {
        if (partitionEpoch > partition.partitionEpoch()) {
            report(isr.ofState(entry, members));
            report(isr.ofLeader(leader));
            partition.onState(entry, leader, leaderEpoch, partitionEpoch, members);
        }
    }

    void onProposal(TraceMessage request, AlterPartitionApi.Proposal proposal) {
        report(epochs.ofLeader(request, request.fromNode(), proposal.leaderEpoch(), "proposed an ISR for"));
        partition.replica(request.fromNode()).onEpochShown(proposal.leaderEpoch(), request.sequence());
        isr.onProposal(request, proposal);
        loneLeader.onProposal(request, proposal);
    }

    /** Applies a follower's Fetch request. It describes the follower's log even if the leader never receives it. */
    void onFollowerFetch(TraceMessage request, FetchApi.Request fetch, FetchApi.Position position) {
        int epoch = position.currentLeaderEpoch();
        if (epoch < 0 || epoch > partition.leaderEpoch()) {
            // The follower predates KIP-320, or has metadata that the trace lacks.
            unexplainedFetch = Optional.of(request);
            return;
        }
        TracedReplica follower = partition.replica(fetch.replicaId());
        Optional<LeaderTenure> leadership = partition.leadership(epoch, request.toNode());
        follower.onEpochShown(epoch, request.sequence());
        if (follower.isLatest(request, epoch)) {
            report(leadership.flatMap(current -> commits.ofReplicaReads(follower, current, request)));
            Optional<Anomaly> truncated =
                    leadership.flatMap(current -> logs.ofLatestFetch(current, follower, request, position));
            partition.onLatestFetch(follower, request, position);
            isr.onLatestFetch(request, fetch);
            if (partition.run().isRegistered(request, fetch)) {
                follower.onRegisteredFetch(request);
            }
            report(leadership.flatMap(current -> commits.ofUnconfirmed(follower, current, request)));
            report(truncated);
            report(epochs.ofFetch(follower.id(), request, position));
            logStarts.ofLatestFetch(follower, request, position).ifPresent(violations::addLowLogStart);
        }
        if (request.handling() == Handling.FORWARDED) {
            loneLeader.onFetch(follower.id(), position.fetchOffset(), request);
        }
        isr.watchProposal();
        leadership.ifPresent(current -> current.onFetch(follower, fetch.brokerEpoch(), position.fetchOffset()));
    }

    /** Applies a successful Fetch response to a node, whether or not the trace has its request. */
    void onReplicated(TraceMessage response, FetchApi.Result result) {
        for (TracedBatch batch : result.batches()) {
            hasTransactions |= batch.kind() != TracedBatch.Kind.DATA;
            if (batch.baseOffset() <= tracedEndOffset) {
                tracedEndOffset = Math.max(tracedEndOffset, batch.lastOffset() + 1);
            }
        }
        if (result.divergingEndOffset() < 0 && response.handling() != Handling.DROPPED) {
            partition.replica(response.toNode()).onFetched(result);
        }
    }

    /** Checks a successful Fetch response to a follower, before {@link #onReplicated}. */
    void onFollowerFetched(
            TraceMessage request, TraceMessage response, FetchApi.Position position, FetchApi.Result result) {
        TracedReplica follower = partition.replica(request.fromNode());
        int epoch = position.currentLeaderEpoch();
        report(epochs.ofServedFetch(request, response, follower.id(), epoch));
        if (request.handling() == Handling.HELD) {
            loneLeader.onFetch(follower.id(), position.fetchOffset(), response);
        }
        partition.leadership(epoch, response.fromNode()).ifPresent(leadership -> {
            boolean latest = follower.lastFetch().sequence() == request.sequence();
            if (result.divergingEndOffset() >= 0) {
                var query = new EpochEndApi.Query(position.partition(), position.lastFetchedEpoch(), epoch);
                onEpochEnd(leadership, response, query, result.divergingEpoch(), result.divergingEndOffset());
                if (latest) {
                    report(logs.ofDivergence(leadership, follower, response, epoch, result.divergingEndOffset()));
                    epochs.onDivergence(follower.id(), response, position);
                }
            } else {
                onServed(leadership, response, epoch);
                if (latest) {
                    report(logs.ofAcceptedFetch(leadership, follower, request, response, position, result));
                }
                leadership.onAccepted(follower.id(), new Sighting(position.fetchOffset(), request.sequence()));
                if (response.handling() != Handling.DROPPED) {
                    follower.onServed(response.fromNode(), epoch, result.batches());
                }
                leadership.leader().rewritten().add(epoch, result.batches());
                leadership.onServed(position.fetchOffset());
                result.batches().forEach(batch -> leadership.onServed(batch.lastOffset() + 1));
            }
            onHighWatermark(leadership, request, response, result.highWatermark());
            if (result.divergingEndOffset() >= 0) {
                recovery.onMismatch(follower.id());
            } else if (latest) {
                recovery.onAccepted(follower.id(), leadership, position);
            }
        });
    }

    /** Checks a successful OffsetForLeaderEpoch response to a follower. */
    void onEpochEnd(TraceMessage response, EpochEndApi.Query query, EpochEndApi.Result result) {
        partition
                .leadership(query.currentLeaderEpoch(), response.fromNode())
                .ifPresent(leadership ->
                        onEpochEnd(leadership, response, query, result.leaderEpoch(), result.endOffset()));
    }

    private void onEpochEnd(
            LeaderTenure leadership, TraceMessage response, EpochEndApi.Query query, int epoch, long endOffset) {
        if (endOffset < 0) {
            report(ofUndefinedEnd(leadership, response, query));
        } else {
            reportUnlessDeleted(response, 0, epochs.ofEpochEnd(leadership, response, epoch, endOffset));
            // The current epoch still grows.
            leadership.log().limit(Math.min(query.leaderEpoch(), query.currentLeaderEpoch() - 1), endOffset);
            partition
                    .replica(response.toNode())
                    .onDivergence(new Divergence(query.currentLeaderEpoch(), endOffset, response));
            report(commits.ofUnconfirmed(leadership.leader(), leadership, response));
        }
        onServed(leadership, response, query.currentLeaderEpoch());
    }

    /**
     * Checks the error OFFSET_OUT_OF_RANGE in a response to a follower. For a fetch with a last fetched epoch, an
     * offset beyond the log gives a diverging epoch instead. So the offset was deleted, or the end of that epoch is
     * undefined ({@code Partition.readRecords}).
     */
    void onFollowerOutOfRange(TraceMessage response, FetchApi.Position position) {
        onOffsetUnavailable(response.toNode());
        int epoch = position.currentLeaderEpoch();
        var query = new EpochEndApi.Query(position.partition(), position.lastFetchedEpoch(), epoch);
        reportUnlessDeleted(
                response,
                position.fetchOffset(),
                partition
                        .leadership(epoch, response.fromNode())
                        .flatMap(leadership -> ofUndefinedEnd(leadership, response, query)));
    }

    /** Records an error after which a follower may start a new log. */
    void onOffsetUnavailable(int follower) {
        logStarts.onOffsetUnavailable(follower);
        recovery.onMismatch(follower);
    }

    /**
     * Applies the error OFFSET_MOVED_TO_TIERED_STORAGE. Before its next fetch, the follower may replace its log with
     * the state at the end of a remote segment, which also becomes its high watermark ({@code TierStateMachine}).
     */
    void onMovedToRemoteStore(TraceMessage response, FetchApi.Position position) {
        if (response.handling() != Handling.DROPPED) {
            onOffsetUnavailable(response.toNode());
            partition.replica(response.toNode()).admitUnknownLog(position.currentLeaderEpoch());
        }
    }

    private Optional<Anomaly> ofUndefinedEnd(LeaderTenure leadership, TraceMessage response, EpochEndApi.Query query) {
        return epochs.ofUndefinedEnd(leadership, response, query)
                .map(wrong -> logs.ofLostEpoch(leadership, response, query.currentLeaderEpoch())
                        .orElse(wrong));
    }

    /**
     * Checks a successful Fetch response to a client. Only a consumer is limited to committed records. A remote segment
     * that starts below the broker's high watermark can end beyond it, because another leader may have uploaded it.
     */
    void onClientFetched(
            TraceMessage request, TraceMessage response, int epoch, FetchApi.Result result, boolean consumer) {
        long readOffset = !consumer || result.batches().isEmpty()
                ? -1
                : result.batches().get(result.batches().size() - 1).lastOffset() + 1;
        boolean beyond = readOffset > Math.max(0, result.highWatermark())
                && !(result.batches().get(0).baseOffset() < result.highWatermark()
                        && partition.mayBeRemote(readOffset));
        Claim claim = beyond
                ? new Claim(Kind.READ, response, readOffset)
                : new Claim(Kind.HIGH_WATERMARK, response, result.highWatermark());
        Optional<LeaderTenure> leadership = partition.leadership(epoch, response.fromNode());
        if (leadership.isPresent()) {
            onServed(leadership.get(), response, epoch);
            onHighWatermark(leadership.get(), request, response, result.highWatermark());
            report(commits.ofLeader(leadership.get(), claim));
        } else if (claim.offset() > result.logStartOffset()) {
            report(commits.ofReplica(partition.replica(response.fromNode()), request, claim));
        }
    }

    /** Checks the acknowledgement, with acks=all, of batches from an offset on. */
    void onAcknowledged(TraceMessage request, TraceMessage response, List<TracedBatch> batches, long baseOffset) {
        report(commits.ofAcknowledgement(request, response, batches, baseOffset));
    }

    /** Records a request that makes its receiver, as a coordinator, write to this partition. */
    void onCoordinatorWrite(TraceMessage request) {
        writes.onRequest(request);
    }

    /** Checks the successful response to such a request. */
    void onCoordinatorWriteAcknowledged(TraceMessage request, TraceMessage response) {
        report(writes.ofAcknowledgement(request, response));
    }

    /** Checks the end offset that a leader returned to a consumer: its high watermark, or its last stable offset. */
    void onEndOffset(TraceMessage request, TraceMessage response, int epoch, long endOffset, boolean stable) {
        partition.leadership(epoch, response.fromNode()).ifPresent(leadership -> {
            onServed(leadership, response, epoch);
            // A last stable offset is the high watermark, unless a transaction can have started there.
            if (!stable || (!hasTransactions && endOffset < tracedEndOffset)) {
                violations.onPossiblyLow(leadership, request.sequence(), endOffset);
                commits.ofEndOffset(leadership, response, endOffset)
                        .ifPresent(low -> violations.addLowEndOffset(leadership, low));
            }
            if (stable) {
                // The high watermark is at least the last stable offset.
                report(commits.ofLeader(leadership, new Claim(Kind.HIGH_WATERMARK, response, endOffset)));
            } else {
                onHighWatermark(leadership, request, response, endOffset);
            }
        });
    }

    /** Checks the error OFFSET_OUT_OF_RANGE in a response to a consumer. */
    void onOutOfRange(TraceMessage response, FetchApi.Position position) {
        partition
                .leadership(position.currentLeaderEpoch(), response.fromNode())
                .ifPresent(leadership -> reportUnlessDeleted(
                        response,
                        position.fetchOffset(),
                        commits.ofOutOfRange(leadership, response, position.fetchOffset())));
    }

    private void onServed(LeaderTenure leadership, TraceMessage response, int epoch) {
        leadership.leader().onEpochShown(epoch, response.sequence());
        report(logs.ofLeader(leadership, response));
    }

    private void onHighWatermark(LeaderTenure leadership, TraceMessage request, TraceMessage response, long offset) {
        if (offset < 0) {
            return;
        }
        report(commits.ofLeader(leadership, new Claim(Kind.HIGH_WATERMARK, response, offset)));
        if (loneLeader.mustExceed(request, response, offset)) {
            progress.ofHighWatermark(leadership, request, response, offset).ifPresent(violations::addStall);
        }
        if (progress.exceedsMaxUnavailable(request)) {
            progress.ofHighWatermark(leadership, request, response, offset)
                    .ifPresent(violations::addStallIfUnavailable);
        }
        leadership.boundInherited(offset);
        leadership.leader().boundUnknownHighWatermark(offset);
        violations.onPossiblyLow(leadership, request.sequence(), offset);
    }
}
