package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.EndOffsets;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.CommittedPrefix.Commitment;
import io.sunder.histories.check.rule.CommittedPrefix.Level;
import io.sunder.histories.check.rule.CommittedPrefix.Scope;
import io.sunder.histories.check.rule.Excuse.LeaderChange;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.read.Event;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Rules on end offsets. An end offset is the leader's high watermark or, under read_committed, its last stable offset
 * (Javadoc of {@code KafkaConsumer.endOffsets}). It must reach the prefix that was committed before the request.
 *
 * <p>See {@code docs/contributing/contract/end-offsets.md#an-end-offset-covers-all-that-is-committed} for a timeline.
 */
public final class EndOffsetBounds {
    /** Evidence that an end offset should have been higher, and the ruling on that. */
    public record Shortfall(Commitment commitment, Ruling ruling) {}

    private final PartitionEvidence partition;
    private final CommittedPrefix prefix;
    private final DeposedLeaders deposed;
    private final Losses losses;
    private final Cleanup cleanup;
    private @Nullable StableOffsets stable;
    private OptionalLong logEndedEvent = OptionalLong.empty();

    EndOffsetBounds(
            PartitionEvidence partition,
            CommittedPrefix prefix,
            DeposedLeaders deposed,
            Losses losses,
            Cleanup cleanup) {
        this.cleanup = cleanup;
        this.partition = partition;
        this.prefix = prefix;
        this.deposed = deposed;
        this.losses = losses;
    }

    /** Returns the shortfall of a response, or empty if it reaches all that was committed before its request. */
    public Optional<Shortfall> shortfall(EndOffsets.Response response) {
        long endOffset = response.endOffset();
        Optional<Commitment> replicated = before(response, Scope.all(Level.REPLICATED));
        if (replicated.isEmpty()) {
            return Optional.empty();
        }
        // A transaction that starts at the end offset was sent before the current log went beyond it.
        long sentByEvent = before(response, losses.scope(Level.REPLICATED, endOffset, response.event()))
                .map(Commitment::event)
                .orElse(response.event());
        Ruling held = mayHoldBack(endOffset, sentByEvent, response.requestEvent(), response.event());
        return Optional.of(
                switch (held.answer()) {
                    case PERMITTED -> belowVisible(response, replicated.get(), held);
                    case FORBIDDEN -> below(response, replicated.get(), Level.REPLICATED);
                    case UNDECIDED -> {
                        Shortfall plain = below(response, replicated.get(), Level.REPLICATED);
                        yield new Shortfall(
                                plain.commitment(),
                                plain.ruling()
                                        .or(() -> held.and(belowVisible(response, replicated.get(), held)::ruling)));
                    }
                });
    }

    /** Rules on an end offset that a transaction may have held back. It must still reach what was visible. */
    private Shortfall belowVisible(EndOffsets.Response response, Commitment replicated, Ruling held) {
        return before(response, Scope.all(Level.VISIBLE))
                .map(first -> below(response, first, Level.VISIBLE))
                .orElseGet(() -> new Shortfall(replicated, held.asNormal()));
    }

    /** Rules on an end offset below the first commitment of a level. */
    private Shortfall below(EndOffsets.Response response, Commitment first, Level level) {
        boolean held = level == Level.VISIBLE;
        // The last stable offset also falls if a truncation further on removes a marker.
        long removedOffset = held ? Event.UNKNOWN_OFFSET : response.endOffset();
        Ruling revoked =
                losses.ofOffset(removedOffset, held ? response.requestEvent() : first.event(), response.event());
        Optional<Commitment> binding = revoked.isForbidden()
                ? Optional.of(first)
                : before(response, losses.scope(level, removedOffset, response.event()));
        return binding.map(commitment -> new Shortfall(
                        commitment,
                        ofDeposedLeader(commitment.event(), response)
                                .or(() -> held ? ofLowerLogStart(commitment, response) : Ruling.FORBIDDEN)
                                .or(() -> held ? ofRestartedFollower(commitment, response) : Ruling.FORBIDDEN)))
                .orElseGet(() -> new Shortfall(first, revoked.or(() -> ofDeposedLeader(first.event(), response))));
    }

    private Ruling ofDeposedLeader(long committedEvent, EndOffsets.Response response) {
        return deposed.staleEndOffset(committedEvent, losses.writtenAfter(response.endOffset()), response);
    }

    private Optional<Commitment> before(EndOffsets.Response response, Scope scope) {
        return prefix.first(response.endOffset(), scope)
                .filter(commitment -> commitment.event() < response.requestEvent());
    }

    /**
     * Rules on one process that received a smaller end offset than before. A consumer sends the latest leader epoch
     * that it knows (KIP-320), so it does not return to a deposed leader, unless the responses show that it did not
     * fence them.
     */
    public Ruling regression(EndOffsets.Regression regression) {
        EndOffsets.Response previous = regression.previous();
        EndOffsets.Response response = regression.response();
        Ruling held = mayHoldBack(response.endOffset(), previous.event(), response.requestEvent(), response.event());
        boolean unfenced =
                response.leaderEpoch() != EndOffsets.UNKNOWN_EPOCH && response.leaderEpoch() < previous.leaderEpoch();
        return losses.ofEndOffset(response.endOffset(), previous, response.event())
                .or(() -> losses.ofEndOffset(Event.UNKNOWN_OFFSET, previous, response.event())
                        .and(() -> held))
                .or(() -> unfenced ? ofDeposedLeader(previous.event(), response) : Ruling.FORBIDDEN)
                .or(() -> ofLowerLogStart(new Commitment(previous.endOffset(), previous.event()), response)
                        .and(() -> held));
    }

    /**
     * Rules on a last stable offset that was higher before. It is never below the log start offset, even if a
     * transaction is open there, and a new leader may have deleted less than its predecessor.
     */
    private Ruling ofLowerLogStart(Commitment higher, EndOffsets.Response response) {
        long writtenAfterEvent = losses.writtenAfter(higher.endOffset());
        return Ruling.anyOf(partition.timeline().leaderChanges().stream()
                        .filter(election -> election.observedEvent() > writtenAfterEvent
                                && election.earliestEvent() <= response.event())
                        .map(election -> Ruling.permitted(new LeaderChange(
                                election, "the previous leader may have deleted the start of an open transaction"))))
                .and(() -> cleanup.retention(higher.endOffset() - 1, higher.event()));
    }

    /**
     * Rules on a last stable offset beyond which a follower may have served records. A follower that restarts its log
     * at the leader's log start offset does not know a transaction whose records were all deleted.
     */
    private Ruling ofRestartedFollower(Commitment higher, EndOffsets.Response response) {
        return partition.contract().followerReads() && response.endOffset() > 0
                ? cleanup.retention(response.endOffset() - 1, higher.event())
                : Ruling.FORBIDDEN;
    }

    /** Rules on a final read that ended before a record: an open transaction may have held it back. */
    public Ruling heldBack(int row, PartitionFinalRead read) {
        Scope scope = losses.scope(Level.VISIBLE, Event.UNKNOWN_OFFSET, read.responseEvent());
        return partition.index().hasTransactions()
                        && mayBeBeyondEndOffset(row, read)
                        && prefix.firstEvent(read.targetOffset(), scope) > read.requestEvent()
                ? mayHoldBack(read.targetOffset(), read.responseEvent(), read.requestEvent(), read.responseEvent())
                : Ruling.FORBIDDEN;
    }

    /** Returns whether the last leader's log may have had a record beyond the end offset of the final read. */
    public boolean mayBeBeyondEndOffset(int row, PartitionFinalRead read) {
        if (logEndedEvent.isEmpty()) {
            logEndedEvent = OptionalLong.of(lastEndedAt(read));
        }
        long seenEvent = partition.records().firstSeen(row);
        return seenEvent == Records.NONE || seenEvent >= logEndedEvent.getAsLong();
    }

    /**
     * Returns the latest event after which the leader that served a final read had nothing more, or
     * {@link EventIndex#NONE}.
     */
    private long lastEndedAt(PartitionFinalRead read) {
        PartitionTimeline timeline = partition.timeline();
        Optional<Election> last = timeline.elections().stream().reduce((earlier, later) -> later);
        if (timeline.phases().isEmpty()
                || last.filter(election -> !election.wasObserved() || election.observedEvent() > read.responseEvent())
                        .isPresent()) {
            return EventIndex.NONE;
        }
        int leader = timeline.phases().get(timeline.phases().size() - 1).state().leader();
        // An elected replica goes on fetching until it learns of its election.
        long ledEvent = last.map(election -> Math.max(election.observedEvent(), timeline.reportedBy(leader, election)))
                .orElse(EventIndex.NONE);
        return timeline.replicaReports().stream()
                .filter(report -> report.isPolled()
                        && report.broker() == leader
                        && report.logEnd() <= read.targetOffset()
                        && report.asOfEvent() >= ledEvent)
                .mapToLong(report -> report.asOfEvent())
                .max()
                .orElse(EventIndex.NONE);
    }

    /** Returns the first evidence, before an event, that an offset of the current log was committed. */
    public Optional<Commitment> committedBefore(long offset, long requestEvent, long responseEvent) {
        Optional<Commitment> first = prefix.first(offset, losses.scope(Level.REPLICATED, offset, responseEvent));
        return first.isPresent() && first.get().event() < requestEvent ? first : Optional.empty();
    }

    private Ruling mayHoldBack(long endOffset, long sentByEvent, long requestEvent, long responseEvent) {
        boolean possible = partition.contract().isolation() == Isolation.READ_COMMITTED
                && (partition.index().hasTransactions()
                        || (!partition.history().expectations().complete()
                                && partition.history().transactions().any()));
        if (!possible) {
            return Ruling.FORBIDDEN;
        }
        if (stable == null) {
            stable = new StableOffsets(partition, losses, cleanup);
        }
        return stable.mayHoldBack(endOffset, sentByEvent, requestEvent, responseEvent);
    }
}
