package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.GroupProgress.RedeliveryAfterAck;
import io.sunder.histories.check.index.ShareFetches;
import io.sunder.histories.check.index.ShareFetches.Acquisition;
import io.sunder.histories.check.index.ShareFetches.Unanswered;
import io.sunder.histories.check.rule.Excuse.InjectedFault;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Rules on the deliveries of a share group (KIP-932). An acknowledgement is replicated before the broker responds. The
 * lock of an acquired record is not: it ends with the member's connection, and with the leader epoch.
 *
 * <p>See {@code docs/contributing/contract/consumers.md#a-share-group-keeps-its-acknowledgements} for a timeline.
 *
 * <p>See {@code docs/contributing/contract/consumers.md#a-share-group-drops-a-record-only-at-its-limit} for a timeline.
 */
public final class ShareDeliveries {
    private final PartitionEvidence partition;
    private final DeposedLeaders deposed;

    ShareDeliveries(PartitionEvidence partition, DeposedLeaders deposed) {
        this.partition = partition;
        this.deposed = deposed;
    }

    /** Rules on a record that a poll returned after its acknowledgement. The member may have fetched it long before. */
    public Ruling redelivery(RedeliveryAfterAck record) {
        long acknowledged = record.acknowledged();
        long fetchedAfter = record.fetchedAfter();
        String member = partition.history().clients().endOf(record.process());
        return RequestedDeletions.ofGroupState(partition, acknowledged, record.event())
                .or(() -> InternalTopic.shareGroupState(partition).loss(acknowledged, acknowledged, record.event()))
                .or(() -> disturbance(
                                member::equals,
                                Math.min(fetchedAfter, acknowledged),
                                Math.max(fetchedAfter, acknowledged))
                        .map(fault -> Ruling.permitted(new InjectedFault(
                                fault, "the fault may have delayed the fetch response until its lock had ended")))
                        .orElse(Ruling.FORBIDDEN))
                .or(() -> Ruling.anyOf(partition.timeline().elections().stream()
                        .filter(election -> election.earliestEvent() <= acknowledged
                                && deposed.steppedDownBy(election) > fetchedAfter)
                        .map(election -> DeposedLeaders.ofEarlierLeader(
                                partition,
                                election,
                                acknowledged,
                                "the member may have acquired the record from an earlier leader"))));
    }

    /**
     * Rules on a record that the group had passed by an event, although no poll returned it. A broker archives a record
     * when the lock of its last delivery attempt ends, and counts attempts whose responses are lost.
     */
    public Ruling archiving(ShareFetches fetches, int row, long detectedEvent) {
        if (partition.contract().assignment() != Assignment.SHARE) {
            return Ruling.FORBIDDEN;
        }
        String name = partition.index().name();
        long sentEvent = partition.records().invoked(row);
        int limit = partition.contract().deliveryCountLimit();
        List<Acquisition> acquisitions = fetches.acquisitions(
                        name, partition.records().offset(row), detectedEvent)
                .toList();
        // An acquisition that may precede the send may be that of another record at this offset.
        if (acquisitions.stream().anyMatch(one -> one.deliveryCount() >= limit && one.eventsBefore() > sentEvent)) {
            return Ruling.permitted(
                    new Setting("delivery-count-limit", limit, "the trace shows that the record reached the limit"));
        }
        long maxAttempts =
                acquisitions.stream().mapToInt(Acquisition::deliveryCount).max().orElse(0)
                        + fetches.unanswered(name, detectedEvent)
                                .filter(request -> mayOutlast(request, sentEvent))
                                .count();
        if (maxAttempts >= limit) {
            return Ruling.undecided("the trace does not show whether the record reached the delivery count limit of "
                    + limit + ": it may have been acquired up to " + maxAttempts + " times");
        }
        return !fetches.isCompleteUntil(detectedEvent)
                        && disturbance(any -> true, sentEvent, detectedEvent).isPresent()
                ? Ruling.undecided("fetch responses may have been lost until the record reached the delivery count"
                        + " limit, and there is no complete trace of them")
                : Ruling.FORBIDDEN;
    }

    /** A broker goes on with a request after its connection has closed, so only the end of its process ends it. */
    private boolean mayOutlast(Unanswered request, long event) {
        long deadEvent = partition.nodes().deadUntilAfter(request.broker(), request.eventsBefore());
        return deadEvent < request.eventsBefore() || deadEvent >= event;
    }

    /** Returns a fault that may have delayed or dropped fetch responses to some clients between two events. */
    private Optional<RecordedFault> disturbance(Predicate<String> clientEnd, long fromEvent, long toEvent) {
        return partition.nodes().faults().stream()
                .filter(fault -> fault.overlaps(fromEvent, toEvent))
                .filter(fault ->
                        fault.effects().clientEnds(Effect.PARTITION).stream().anyMatch(clientEnd)
                                || fault.effects().any(Effect.PAUSE, Effect.SLOWDOWN))
                .findFirst();
    }
}
