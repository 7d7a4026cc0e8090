package io.sunder.harness.signature;

import io.sunder.harness.signature.CompactedEpochStarts.KeptOffsets;
import io.sunder.harness.signature.ObsoleteOffsets.ObsoleteOffset;
import io.sunder.harness.signature.OvertakenCommits.OvertakenCommit;
import io.sunder.harness.signature.ReadsAfterMoves.UncommittedRead;
import io.sunder.harness.signature.ReversedOutcomes.DoubtfulOutcome;
import io.sunder.harness.signature.SkippedFirstBatches.BatchSequence;
import io.sunder.harness.signature.TruncatedCommits.TruncatedCommit;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.LoggedChange.CompletedMove;
import io.sunder.histories.history.LoggedChange.ReappliedState;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Derives facts from the protocol trace of a run, and from the replication invariants that it breaks. */
final class TraceFacts {
    /** The mechanisms by which a replica comes to lack committed records. */
    private static final Set<Mechanism> LOSING = Set.of(Mechanism.MISSED_EPOCH, Mechanism.STALE_DIVERGENCE);

    /** Each violation has an example with its faulty step, and an extent at the same position with its offsets. */
    private final List<Findings> invariants;

    private final TraceFile trace;
    private @Nullable Function<String, SplitBatches> splitBatches;
    private @Nullable Function<String, TracedLog> logs;
    private @Nullable Function<String, ServedOffsets> servedOffsets;
    private @Nullable List<TruncatedCommit> truncatedCommits;
    private @Nullable SharedEpochs sharedEpochs;
    private @Nullable SkippedOffsetMarkers skippedOffsetMarkers;
    private @Nullable MemberHeartbeats memberHeartbeats;
    private @Nullable GroupUpgrades groupUpgrades;
    private @Nullable List<DoubtfulOutcome> doubtfulOutcomes;
    private @Nullable UnlistedAborts unlistedAborts;
    private @Nullable RemoteStarts remoteStarts;
    private @Nullable Set<BatchSequence> skippedFirstBatches;
    private @Nullable List<OvertakenCommit> overtakenCommits;
    private @Nullable List<ObsoleteOffset> obsoleteOffsets;
    private @Nullable List<UncommittedRead> readsAfterMoves;
    private @Nullable ForgottenExpansions forgottenExpansions;
    private @Nullable RemovedElrMembers removedElrMembers;
    private @Nullable Function<String, List<KeptOffsets>> keptOffsets;

    TraceFacts(List<Findings> invariants, TraceFile trace) {
        this.invariants = invariants;
        this.trace = trace;
    }

    /** Returns whether a broker rejected the first batch of a sequence after it had received only later ones. */
    boolean skippedFirstBatch(BatchSequence sequence) {
        if (skippedFirstBatches == null) {
            skippedFirstBatches = SkippedFirstBatches.in(trace);
        }
        return skippedFirstBatches.contains(sequence);
    }

    /** Returns whether a delayed request committed the offset of a violation again, before that was detected. */
    boolean hasOvertakenCommit(String partition, Violation violation) {
        if (overtakenCommits == null) {
            overtakenCommits = OvertakenCommits.in(trace);
        }
        return overtakenCommits.stream()
                .anyMatch(commit -> commit.partition().equals(TopicIncarnations.kafkaName(partition))
                        && commit.offset() == violation.offset()
                        && commit.eventsBefore() <= violation.lastEvent());
    }

    /** Returns whether a deposed coordinator acknowledged the commit that a violation shows to be lost. */
    boolean hasTruncatedCommit(String partition, Violation violation) {
        if (truncatedCommits == null) {
            truncatedCommits = TruncatedCommits.in(
                    trace,
                    invariants.stream()
                            .flatMap(found -> found.examples().stream())
                            .filter(example ->
                                    mechanism(example).equals(Optional.of(Mechanism.ACKNOWLEDGED_AS_FOLLOWER)))
                            .flatMap(example -> example.step().stream())
                            .map(FaultyStep::sequence)
                            .collect(Collectors.toSet()));
        }
        return truncatedCommits.stream()
                .anyMatch(commit -> commit.partition().equals(TopicIncarnations.kafkaName(partition))
                        && commit.offset() > violation.offset()
                        && commit.eventsBefore() <= violation.lastEvent());
    }

    MemberHeartbeats memberHeartbeats() {
        if (memberHeartbeats == null) {
            memberHeartbeats = MemberHeartbeats.in(trace);
        }
        return memberHeartbeats;
    }

    GroupUpgrades groupUpgrades() {
        if (groupUpgrades == null) {
            groupUpgrades = GroupUpgrades.in(trace);
        }
        return groupUpgrades;
    }

    /** Returns whether a member of a group used the classic protocol. */
    boolean hasClassicMember() {
        return TraceSearch.run(trace, AtomicBoolean::new, (found, entry) -> {
                    if (entry instanceof TraceMessage message
                            && message.body() instanceof GroupApi.Request request
                            && request.api().equals("Heartbeat")) {
                        found.set(true);
                    }
                })
                .get();
    }

    /** Returns the nodes that truncated a range of their metadata log in which a voter set was then committed. */
    TruncatedVoters truncatedVoters(HistoryIndex history) {
        return TruncatedVoters.in(trace, history);
    }

    /** Returns whether a node ends the run without following the controllers' redirects to their leader. */
    boolean ignoredRedirects() {
        return TraceSearch.run(trace, IgnoredRedirects::new, IgnoredRedirects::accept)
                .found();
    }

    /** Returns the facts of a response that sent a member to or beyond the offset of a violation, if that offset was obsolete. */
    Optional<Set<Fact>> ofObsoleteOffset(String partition, Violation violation) {
        return ofObsoleteOffset(partition, violation, fetch -> violation.offset() <= fetch.offset());
    }

    /** Returns the facts of a response that made a member wait for a later leader epoch than the partition has reached. */
    Optional<Set<Fact>> ofObsoleteEpoch(String partition, Violation violation, int reachedEpoch) {
        return ofObsoleteOffset(partition, violation, fetch -> fetch.leaderEpoch() > reachedEpoch);
    }

    private Optional<Set<Fact>> ofObsoleteOffset(
            String partition, Violation violation, Predicate<ObsoleteOffset> explains) {
        if (obsoleteOffsets == null) {
            obsoleteOffsets = ObsoleteOffsets.in(trace);
        }
        return obsoleteOffsets.stream()
                .filter(fetch -> fetch.partition().equals(partition)
                        && explains.test(fetch)
                        && fetch.eventsBefore() <= violation.lastEvent())
                .findFirst()
                .map(fetch -> fetch.byName()
                        ? Set.of(Fact.OFFSET_OF_DELETED_TOPIC, Fact.OFFSET_FETCHED_BY_NAME)
                        : Set.of(Fact.OFFSET_OF_DELETED_TOPIC));
    }

    /** Returns the facts of a broken invariant, if its faulty step returned uncommitted records after a move. */
    Optional<Set<Fact>> ofReadAfterMove(HistoryIndex history, AnomalyExample example) {
        return example.step()
                .flatMap(step ->
                        ofReadAfterMove(history, example.partition(), read -> read.sequence() == step.sequence()));
    }

    /** Returns the facts of a violation, if a consumer had read its offset too early after a move. */
    Optional<Set<Fact>> ofReadAfterMove(HistoryIndex history, String partition, Violation violation) {
        return ofReadAfterMove(
                history,
                partition,
                read -> read.firstOffset() <= violation.offset()
                        && violation.offset() <= read.lastOffset()
                        && read.eventsBefore() <= violation.lastEvent());
    }

    private Optional<Set<Fact>> ofReadAfterMove(
            HistoryIndex history, String partition, Predicate<UncommittedRead> explains) {
        if (history.cluster().replicas().changes(partition, CompletedMove.class).isEmpty()) {
            return Optional.empty();
        }
        if (readsAfterMoves == null) {
            readsAfterMoves = ReadsAfterMoves.in(trace, history.cluster().replicas());
        }
        return readsAfterMoves.stream()
                .filter(explains.and(read -> read.partition().equals(partition)))
                .findFirst()
                .map(read -> Set.of(Fact.READ_BEYOND_HIGH_WATERMARK_AFTER_MOVE));
    }

    /** Returns the facts of an offset that a leader had committed, by an event, without a member that it had proposed. */
    Optional<Set<Fact>> ofForgottenExpansion(HistoryIndex history, String partition, long offset, long event) {
        if (history.cluster()
                .replicas()
                .changes(partition, ReappliedState.class)
                .isEmpty()) {
            return Optional.empty();
        }
        if (forgottenExpansions == null) {
            forgottenExpansions =
                    ForgottenExpansions.in(trace, history.cluster().replicas());
        }
        return forgottenExpansions.explain(partition, offset, event)
                ? Optional.of(Set.of(Fact.LEADER_FORGOT_EXPANSION))
                : Optional.empty();
    }

    /** Returns the facts of a broken invariant, if a forgotten expansion explains the first offset that a replica lacked. */
    Optional<Set<Fact>> ofForgottenExpansion(HistoryIndex history, AnomalyExample example) {
        // The faulty step of a join is the proposal, which precedes the commit.
        return ofForgottenExpansion(
                history, example.partition(), example.offset().orElse(-1), EventIndex.NEVER);
    }

    /** Returns the facts of a broken invariant, if its faulty step is a fetch that missed a compacted epoch start. */
    Optional<Set<Fact>> ofCompactedEpochStart(HistoryIndex history, AnomalyKind kind, AnomalyExample example) {
        return example.step()
                .filter(step -> kind == AnomalyKind.MISSED_TRUNCATION || kind == AnomalyKind.WRONG_EPOCH_END)
                .flatMap(step -> ofCompactedEpochStart(
                        history,
                        example.partition(),
                        kept -> step.messages().contains(kept.response().sequence())
                                && example.offset().stream().allMatch(kept::contains)));
    }

    /** Returns the facts of a violation, if a follower had kept its offset because of a compacted epoch start. */
    Optional<Set<Fact>> ofCompactedEpochStart(HistoryIndex history, String partition, Violation violation) {
        return ofCompactedEpochStart(
                history,
                partition,
                kept -> kept.contains(violation.offset()) && kept.response().eventsBefore() <= violation.lastEvent());
    }

    private Optional<Set<Fact>> ofCompactedEpochStart(
            HistoryIndex history, String partition, Predicate<KeptOffsets> explains) {
        if (!CompactedEpochStarts.mayAffect(history, partition)) {
            return Optional.empty();
        }
        if (keptOffsets == null) {
            keptOffsets = CompactedEpochStarts.in(trace, history, this::log);
        }
        return keptOffsets.apply(partition).stream()
                .filter(explains)
                .findFirst()
                .map(kept -> Set.of(Fact.EPOCH_START_COMPACTED));
    }

    /** Returns the facts of a forgotten producer id. The first message of its faulty step has assigned that id. */
    Optional<Set<Fact>> ofForgottenProducerId(AnomalyKind kind, AnomalyExample example) {
        return example.step()
                .filter(step -> kind == AnomalyKind.FORGOTTEN_PRODUCER_ID
                        && ReloadedCoordinators.between(
                                trace, example.partition(), step.messages().get(0), step.sequence()))
                .map(step -> Set.of(Fact.COORDINATOR_RELOADED));
    }

    /** Returns whether a leader of a partition returned an end offset while its high watermark was certainly behind. */
    boolean highWatermarkWasBehind(String partition) {
        return invariants.stream()
                .flatMap(found -> found.examples().stream())
                .anyMatch(example -> example.partition().equals(partition)
                        && mechanism(example).equals(Optional.of(Mechanism.HIGH_WATERMARK_STILL_BEHIND)));
    }

    SharedEpochs sharedEpochs() {
        if (sharedEpochs == null) {
            sharedEpochs = SharedEpochs.in(trace);
        }
        return sharedEpochs;
    }

    SkippedOffsetMarkers skippedOffsetMarkers() {
        if (skippedOffsetMarkers == null) {
            skippedOffsetMarkers = SkippedOffsetMarkers.in(trace);
        }
        return skippedOffsetMarkers;
    }

    List<DoubtfulOutcome> doubtfulOutcomes(HistoryIndex history) {
        if (doubtfulOutcomes == null) {
            doubtfulOutcomes = ReversedOutcomes.in(trace, history.cluster(), this::sharedEpochs);
        }
        return doubtfulOutcomes;
    }

    SplitBatches splitBatches(String partition) {
        if (splitBatches == null) {
            splitBatches = SplitBatches.in(trace);
        }
        return splitBatches.apply(partition);
    }

    ServedOffsets servedOffsets(String partition) {
        if (servedOffsets == null) {
            servedOffsets = ServedOffsets.in(trace);
        }
        return servedOffsets.apply(partition);
    }

    TracedLog log(String partition) {
        if (logs == null) {
            logs = TracedLog.in(trace);
        }
        return logs.apply(partition);
    }

    /** Returns how brokers served an aborted batch of a tiered topic as if it were committed. */
    Set<Fact> ofAbortedBatch(HistoryIndex history, String partition, long baseOffset, long markerOffset) {
        if (unlistedAborts == null) {
            unlistedAborts = UnlistedAborts.in(trace);
        }
        Set<Fact> facts = unlistedAborts.of(partition, baseOffset);
        if (!facts.contains(Fact.READ_BELOW_STABLE_OFFSET)) {
            return facts;
        }
        if (remoteStarts == null) {
            remoteStarts = RemoteStarts.in(trace);
        }
        return remoteStarts.separate(partition, baseOffset, markerOffset)
                        || RemoteStarts.separateAfterMove(
                                history.cluster().replicas(), partition, baseOffset, markerOffset)
                ? Set.of(Fact.TIERED_ABORT_NOT_LISTED, Fact.LEADER_STARTED_WITHIN_TRANSACTION)
                : facts;
    }

    /** Returns the signature of a stalled partition, if its election waits for brokers that are not its replicas. */
    Optional<Signature> ofBlockedElection(AnomalyKind kind, String partition) {
        return kind == AnomalyKind.NO_PROGRESS && removedElrMembers().blockElection(partition)
                ? Optional.of(new Signature(kind, Set.of(Fact.ELR_WITHOUT_REPLICAS)))
                : Optional.empty();
    }

    private boolean electsRemovedElrMember(AnomalyKind kind, AnomalyExample example) {
        return kind == AnomalyKind.INCOMPLETE_LEADER
                && example.step().stream().anyMatch(step -> removedElrMembers().wereElectedAt(step.sequence()));
    }

    private RemovedElrMembers removedElrMembers() {
        if (removedElrMembers == null) {
            removedElrMembers = RemovedElrMembers.in(trace);
        }
        return removedElrMembers;
    }

    /** Returns the facts of a broken invariant, if the trace shows its mechanism. */
    Optional<Set<Fact>> ofInvariant(AnomalyKind kind, AnomalyExample example) {
        return electsRemovedElrMember(kind, example)
                ? Optional.of(Set.of(Fact.REMOVED_ELR_MEMBER_ELECTED))
                : mechanism(example).map(TraceFacts::facts);
    }

    /** Returns the facts of the faulty step that left a replica without the offset of a later violation. */
    Optional<Set<Fact>> ofLoss(String partition, Violation violation) {
        for (Findings found : invariants) {
            for (int i = 0; i < found.examples().size(); i++) {
                AnomalyExample example = found.examples().get(i);
                if (example.partition().equals(partition)
                        && (mechanism(example).filter(LOSING::contains).isPresent()
                                || electsRemovedElrMember(found.kind(), example))
                        && example.events().get(0) <= violation.lastEvent()
                        && found.extents().get(i).offsets().stream()
                                .anyMatch(range ->
                                        range.first() <= violation.offset() && violation.offset() <= range.last())) {
                    return ofInvariant(found.kind(), example);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Mechanism> mechanism(AnomalyExample example) {
        return example.step().flatMap(FaultyStep::mechanism);
    }

    private static Set<Fact> facts(Mechanism mechanism) {
        return switch (mechanism) {
            case MISSED_EPOCH -> Set.of(Fact.LEADER_MISSED_EPOCH);
            case STALE_DIVERGENCE -> Set.of(Fact.TRUNCATED_TO_EARLIER_EPOCH);
            case ACKNOWLEDGED_AS_FOLLOWER -> Set.of(Fact.ACKNOWLEDGED_AS_FOLLOWER);
            case HIGH_WATERMARK_CAUGHT_UP -> Set.of(Fact.END_OFFSET_BELOW_EPOCH_START, Fact.HIGH_WATERMARK_CAUGHT_UP);
            case HIGH_WATERMARK_STILL_BEHIND ->
                Set.of(Fact.END_OFFSET_BELOW_EPOCH_START, Fact.HIGH_WATERMARK_STILL_BEHIND);
            case COMMIT_BEFORE_RESULT -> Set.of(Fact.COMMIT_BEFORE_RESULT);
            case RESULT_DROPPED -> Set.of(Fact.RESULT_DROPPED);
            case RESULT_WRITE_FAILED -> Set.of(Fact.RESULT_WRITE_FAILED);
            case RESULT_UNACKNOWLEDGED -> Set.of(Fact.RESULT_UNACKNOWLEDGED);
            case RESULT_TRUNCATED -> Set.of(Fact.RESULT_TRUNCATED);
            case RESULT_LOST_BY_BROKER -> Set.of(Fact.RESULT_LOST_BY_BROKER);
            case INPUT_SKIPPED -> Set.of(Fact.INPUT_SKIPPED);
            case RESULT_BEFORE_COMMIT -> Set.of(Fact.RESULT_BEFORE_COMMIT);
            case COMMIT_NOT_RETURNED -> Set.of(Fact.COMMIT_NOT_RETURNED);
            case INPUT_FETCHED_AGAIN -> Set.of(Fact.INPUT_FETCHED_AGAIN);
            case RETRY_WITHOUT_IDEMPOTENCE -> Set.of(Fact.RETRY_WITHOUT_IDEMPOTENCE);
            case ABORTED_INPUT_READ -> Set.of(Fact.ABORTED_INPUT_READ);
        };
    }
}
