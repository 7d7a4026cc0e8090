package io.sunder.histories.check.rule;

import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the replicas that can have served a consumer. A leader serves from its election until it has stepped down.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#each-replica-cleans-its-own-log} for a timeline.
 */
final class ServingReplicas {
    /** Stands for any of the replicas. */
    static final int ANY = -1;
    /** Stands for the first leader in a history that names none. */
    static final int UNNAMED_LEADER = -2;

    /**
     * The events between which a node may have served consumers.
     *
     * @param lastWriteEvent the node committed nothing that was sent after this event, because its successor was in
     *     office
     * @param observed false if it takes an election that the history neither shows nor rules out
     */
    record Term(int node, long fromEvent, long untilEvent, long lastWriteEvent, boolean observed) {}

    private final PartitionEvidence partition;
    private final PartitionTimeline timeline;
    private final DeposedLeaders deposed;
    private @Nullable List<Term> terms;

    ServingReplicas(PartitionEvidence partition, DeposedLeaders deposed) {
        this.partition = partition;
        this.timeline = partition.timeline();
        this.deposed = deposed;
    }

    /**
     * Returns the terms that overlap an interval of events. The list always has an observed one.
     *
     * @param sendEvent index of an event that preceded a write that the node must have committed, or
     *     {@link EventIndex#NONE}
     */
    List<Term> between(long fromEvent, long toEvent, long sendEvent) {
        if (terms == null) {
            terms = partition.contract().followerReads() ? List.of(always(ANY)) : termsOfLeaders();
        }
        List<Term> found = new ArrayList<>(2);
        boolean observed = false;
        for (Term term : terms) {
            if (term.fromEvent <= toEvent && fromEvent < term.untilEvent && sendEvent < term.lastWriteEvent) {
                found.add(term);
                observed |= term.observed;
            }
        }
        if (!observed) {
            found.add(always(ANY));
        }
        return found;
    }

    static Term always(int node) {
        return new Term(node, EventIndex.NONE, EventIndex.NEVER, EventIndex.NEVER, true);
    }

    private List<Term> termsOfLeaders() {
        List<Term> found = new ArrayList<>();
        int leader = UNNAMED_LEADER;
        long sinceEvent = EventIndex.NONE;
        for (Phase phase : timeline.phases()) {
            Optional<Election> election = timeline.leaderChanges().stream()
                    .filter(change -> change.observedEvent() == phase.observedEvent())
                    .findFirst();
            if (phase.state().hasLeader() && (phase.state().leader() != leader || election.isPresent())) {
                // The first leader of a recreated topic has no election.
                long untilEvent = election.map(deposed::steppedDownBy).orElse(EventIndex.NEVER);
                long lastWriteEvent = election.map(deposed::inOfficeBy).orElse(EventIndex.NEVER);
                if (leader != UNNAMED_LEADER) {
                    found.add(new Term(leader, sinceEvent, untilEvent, lastWriteEvent, true));
                }
                leader = phase.state().leader();
                sinceEvent = election.map(Election::earliestEvent).orElse(EventIndex.NONE);
                if (election.filter(Election::afterMissedEpochs).isPresent()) {
                    found.add(new Term(ANY, sinceEvent, untilEvent, lastWriteEvent, true));
                }
            }
        }
        found.add(new Term(leader, sinceEvent, EventIndex.NEVER, EventIndex.NEVER, true));
        timeline.elections().stream()
                .filter(election -> !election.wasObserved())
                .forEach(election -> unobserved(election).ifPresent(found::add));
        return found;
    }

    /** An election that was not observed needs a fault as its possible cause. */
    private Optional<Term> unobserved(Election election) {
        return partition.history().faults().all().stream()
                .filter(fault -> fault.effects().deletedBefore(timeline.name()) == 0)
                .map(RecordedFault::beginIndex)
                .min(Long::compare)
                .map(event -> new Term(
                        ANY,
                        Math.max(event, election.earliestEvent()),
                        election.observedEvent(),
                        EventIndex.NEVER,
                        false));
    }
}
