package io.sunder.histories.check.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.MetadataChange.Reassignment;
import io.sunder.histories.trace.MetadataChange.Status;
import io.sunder.histories.trace.TraceGap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ControllerInvariantsTest extends TracedRun {
    private static final Reassignment FOURTH_REPLACES_SECOND = new Reassignment(List.of(4), List.of(2));
    private static final String STALLED = "stalled-reassignment: the controller never completed the reassignment of"
            + " orders-0 from [1, 3, 2] to [1, 3, 4], although the ISR [1, 2, 4] had every replica that it must wait for";

    @BeforeEach
    void replicateWithoutTheThird() {
        trace.state(1, 0, 1, 2);
        anyMessage();
    }

    private void anyMessage() {
        trace.fetch(2, 1, 0, 0, -1);
    }

    private void secondIs(Status status) {
        trace.metadata(new MetadataChange.Broker(2, 7, status));
    }

    private MetadataChange assign(List<Integer> replicas, Reassignment reassignment, Integer... isr) {
        return trace.state(replicas, Optional.of(reassignment), 1, 0, isr);
    }

    private MetadataChange fourthCatchesUp() {
        assign(List.of(1, 3, 4, 2), FOURTH_REPLACES_SECOND, 1, 2);
        return assign(List.of(1, 3, 4, 2), FOURTH_REPLACES_SECOND, 1, 2, 4);
    }

    @Test
    void aFencedBrokerIsNotElectedEvenIfItIsUnfencedLater() {
        secondIs(Status.FENCED);
        MetadataChange election = trace.state(2, 1, 2);
        anyMessage();
        secondIs(Status.ACTIVE);
        assertBroken(
                election,
                "ineligible-leader: the controller elected broker 2 as the leader of orders-0, although it was fenced");
    }

    @Test
    void theFirstLeaderOfAPartitionIsNotShuttingDown() {
        secondIs(Status.SHUTTING_DOWN);
        List<Integer> second = List.of(2);
        var created = new MetadataChange.Partition(
                "orders-1", 2, 0, 0, second, second, List.of(), List.of(), false, Optional.empty());
        assertBroken(
                trace.metadata(created),
                "ineligible-leader: the controller elected broker 2 as the leader of orders-1, although it was shutting"
                        + " down");
    }

    @Test
    void oneBatchMayElectABrokerAndThenUnfenceIt() {
        secondIs(Status.FENCED);
        trace.state(2, 1, 2);
        secondIs(Status.ACTIVE);
        assertLegal();
    }

    @Test
    void aLeaderMayKeepItsPartitionWhileItShutsDown() {
        secondIs(Status.ACTIVE);
        trace.state(2, 1, 1, 2);
        secondIs(Status.SHUTTING_DOWN);
        trace.state(2, 2, 2);
        assertLegal();
    }

    @Test
    void aLowerReplicationFactorWaitsForTheWholeTarget() {
        assertBroken(
                assign(List.of(1, 3), Reassignment.NONE, 1),
                "premature-reassignment: the controller completed the reassignment of orders-0 from [1, 2, 3] to [1, 3]"
                        + " with the ISR [1], which lacks [3]");
    }

    @Test
    void aReplicaThatIsNotInSyncMayBeRemovedAtOnce() {
        assign(List.of(1, 2), Reassignment.NONE, 1, 2);
        assertLegal();
    }

    @Test
    void aReassignmentWaitsForTheAddedReplicas() {
        assign(List.of(1, 3, 4, 2), FOURTH_REPLACES_SECOND, 1, 2);
        assertBroken(
                assign(List.of(1, 3, 4), Reassignment.NONE, 1),
                "premature-reassignment: the controller completed the reassignment of orders-0 from [1, 3, 2] to"
                        + " [1, 3, 4] with the ISR [1], which lacks [4]");
    }

    @Test
    void aCancellationWaitsForNoReplica() {
        assign(List.of(1, 3, 4, 2), FOURTH_REPLACES_SECOND, 1, 2);
        assign(List.of(1, 3, 2), Reassignment.NONE, 1, 2);
        assertLegal();
    }

    @Test
    void withoutRecordedReassignmentsARemovalMayBeACancellation() {
        trace.state(List.of(1, 3, 4, 2), Optional.empty(), 1, 0, 1, 2);
        trace.state(List.of(1, 3, 2), Optional.empty(), 1, 0, 1, 2);
        assertLegal();
    }

    @Test
    void aReassignmentThatCouldCompleteIsStalledIfTheRunEndsAndLegalIfItCompletes() {
        assertBroken(fourthCatchesUp(), STALLED);

        assign(List.of(1, 3, 4), Reassignment.NONE, 1, 4);
        assertLegal();
    }

    @Test
    void aCancellationDoesNotHideAStall() {
        MetadataChange ready = fourthCatchesUp();
        assign(List.of(1, 3, 2), Reassignment.NONE, 1, 2);
        assertBroken(ready, STALLED);
    }

    @Test
    void aReassignmentThatStillWaitsIsNotStalled() {
        assign(List.of(1, 3, 2), new Reassignment(List.of(), List.of(2)), 1, 2);
        assertLegal();
    }

    @Test
    void anElectionFromOutsideTheIsrNeedNotCompleteAReassignment() {
        assign(List.of(1, 3, 4, 2), FOURTH_REPLACES_SECOND, 1, 2);
        trace.state(List.of(1, 3, 4, 2), Optional.of(FOURTH_REPLACES_SECOND), 4, 1, 4);
        assertLegal();
    }

    @Test
    void aDeletedTopicNeedNotCompleteItsReassignment() {
        fourthCatchesUp();
        trace.metadata(new MetadataChange.DeletedTopic("orders"));
        assertLegal();
    }

    @Test
    void aTraceThatEndsEarlyMayLackTheCompletion() {
        fourthCatchesUp();
        trace.truncate("the disk was full");
        assertEquals(Optional.empty(), verdict().cause());
    }

    @Test
    void aGapMayHideTheCompletion() {
        fourthCatchesUp();
        trace.gap(TraceGap.Kind.METADATA, 1, 2);
        assertEquals(Optional.empty(), verdict().cause());
    }
}
