package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;

import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.MetadataChange.Status;
import io.sunder.histories.trace.TraceMessage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IsrInvariantsTest extends TracedRun {
    @BeforeEach
    void commitWithoutTheThird() {
        register(7, Status.ACTIVE);
        trace.state(1, 0, 1, 2);
        commitTen(2);
    }

    private void register(long brokerEpoch, Status status) {
        trace.metadata(new MetadataChange.Broker(3, brokerEpoch, status));
    }

    private void thirdCatchesUp(long brokerEpoch) {
        trace.fetched(fetchOfThird(brokerEpoch, 0), 10, batch(0, 9, 0));
        fetchOfThird(brokerEpoch, 10);
    }

    private TraceMessage fetchOfThird(long brokerEpoch, long offset) {
        var position = new FetchApi.Position("orders-0", offset, 0, -1, 0, 1000);
        return trace.request(3, 1, new FetchApi.Request(3, brokerEpoch, false, 500, 1, 1000, List.of(position)));
    }

    @Test
    void aReplicaJoinsOnlyWithWhatAnEarlierLeaderCommitted() {
        trace.state(2, 1, 2);
        trace.fetch(3, 2, 0, 1, -1);
        TraceMessage proposal = trace.alter(2, 1, 2, 3);
        assertLegal(); // the controller may reject it

        trace.state(2, 1, 2, 3);
        assertBroken(
                proposal,
                "premature-isr-join: broker 2 added broker 3 to the ISR of orders-0, although it lacked the committed"
                        + " offsets 0-9");
    }

    @Test
    void aJoinThatNoRequestNamedIsBlamedOnTheController() {
        trace.alter(1, 0, 1);
        assertBroken(
                trace.state(1, 0, 1, 2, 3),
                "premature-isr-join: the controller added broker 3 to the ISR of orders-0, although it lacked the"
                        + " committed offsets 0-9");
    }

    @Test
    void aProposalBeforeTheStartOfTheEpochIsWrongEvenIfTheRecordsArriveInTime() {
        trace.state(2, 1, 2);
        trace.fetched(trace.fetch(3, 2, 0, 1, -1), 0, batch(0, 9, 0));
        TraceMessage proposal = trace.alter(2, 1, 2, 3);
        trace.fetch(3, 2, 10, 1, 0);
        trace.state(2, 1, 2, 3);
        assertBroken(
                proposal,
                "premature-isr-join: broker 2 added broker 3 to the ISR of orders-0, although it had not confirmed the"
                        + " committed offsets 0-9 while the request was pending");
    }

    /** The third replica has caught up and is proposed. Ten more records are then committed without it. */
    private TraceMessage proposalIsOvertaken() {
        thirdCatchesUp(7);
        TraceMessage proposal = trace.alter(1, 0, 1, 2, 3);
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10, batch(10, 19, 0));
        trace.fetched(trace.fetch(2, 1, 20, 0, 0), 20);
        trace.fetched(fetchOfThird(7, 10), 20, batch(10, 19, 0));
        fetchOfThird(7, 20);
        return proposal;
    }

    @Test
    void theHighWatermarkWaitsForAProposedMember() {
        TraceMessage proposal = proposalIsOvertaken();
        trace.state(1, 0, 1, 2, 3);
        assertBroken(
                proposal,
                "premature-isr-join: broker 1 added broker 3 to the ISR of orders-0, although it had not confirmed the"
                        + " committed offsets 10-19 while the request was pending");
    }

    @Test
    void theHighWatermarkNeedNotWaitBetweenARejectedProposalAndTheNext() {
        proposalIsOvertaken();
        trace.alter(1, 0, 1, 2, 3);
        trace.state(1, 0, 1, 2, 3);
        assertLegal();
    }

    @Test
    void aProposalAfterTheConfirmingFetchIsLegal() {
        trace.state(2, 1, 2);
        trace.fetched(trace.fetch(3, 2, 0, 1, -1), 0, batch(0, 9, 0));
        trace.fetch(3, 2, 10, 1, 0);
        trace.alter(2, 1, 2, 3);
        trace.state(2, 1, 2, 3);
        assertLegal();
    }

    @Test
    void aJoinIsCheckedIfTheSameRecordChangesTheLeader() {
        TraceMessage proposal = trace.alter(1, 0, 1, 2, 3);
        trace.state(3, 1, 2, 3);
        assertBroken(
                proposal,
                "premature-isr-join: broker 1 added broker 3 to the ISR of orders-0, although it lacked the committed"
                        + " offsets 0-9");
    }

    @Test
    void theRecordThatCompletesAReassignmentEndsTheExcuseOfAFormerReplica() {
        trace.metadata(new MetadataChange.Partition(
                "orders-0", 1, 0, 0, List.of(1, 2), List.of(1, 2), List.of(), List.of(), false, Optional.empty()));
        trace.state(1, 0, 1, 2);
        trace.fetched(fetchOfThird(7, 0), 10, batch(0, 9, 0));
        trace.fetched(fetchOfThird(7, 10), 10);
        trace.state(2, 1, 2, 3);
        trace.fetch(3, 2, 10, 1, 0);
        assertLegal();

        assertBroken(
                trace.fetch(3, 2, 0, 1, -1),
                "unsafe-truncation: broker 3 truncated the committed offsets 0-9 of orders-0");
    }

    @Test
    void aJoinIsNotJudgedAgainWhenTheMetadataLogShowsItLate() {
        thirdCatchesUp(7);
        trace.altered(trace.alter(1, 0, 1, 2, 3), MessageBody.NO_ERROR);
        var shrunk = new AlterPartitionApi.Result("orders-0", MessageBody.NO_ERROR, 1, 0, 2, List.of(1, 2), false);
        trace.respond(trace.alter(1, 0, 1, 2), new AlterPartitionApi.Response(MessageBody.NO_ERROR, List.of(shrunk)));
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10, batch(10, 19, 0));
        trace.fetched(trace.fetch(2, 1, 20, 0, 0), 20);
        trace.state(1, 0, 1, 2, 3);
        trace.state(1, 0, 1, 2);
        assertLegal();
    }

    @Test
    void aFencedBrokerDoesNotJoin() {
        thirdCatchesUp(7);
        register(7, Status.FENCED);
        assertBroken(
                trace.state(1, 0, 1, 2, 3),
                "ineligible-isr-join: the controller added broker 3 to the ISR of orders-0, although it was fenced");
    }

    @Test
    void theFetchOfAnEarlierIncarnationDoesNotCount() {
        thirdCatchesUp(7);
        register(8, Status.ACTIVE);
        assertBroken(
                trace.state(1, 0, 1, 2, 3),
                "ineligible-isr-join: the controller added broker 3 to the ISR of orders-0, although it had restarted"
                        + " since it caught up, and had not caught up again");
    }

    @Test
    void aFetchBeforeTheRegistrationDoesNotInheritTheProgressOfTheEarlierIncarnation() {
        thirdCatchesUp(7);
        fetchOfThird(-1, 0);
        register(8, Status.ACTIVE);
        assertBroken(
                trace.state(1, 0, 1, 2, 3),
                "ineligible-isr-join: the controller added broker 3 to the ISR of orders-0, although it had restarted"
                        + " since it caught up, and had not caught up again");
    }

    @Test
    void aFetchBeforeTheRegistrationCountsWithItsOwnOffset() {
        thirdCatchesUp(7);
        fetchOfThird(-1, 10);
        register(8, Status.ACTIVE);
        trace.state(1, 0, 1, 2, 3);
        assertLegal();
    }

    @Test
    void aFetchBeforeTheRegistrationDoesNotVouchForAWipedLog() {
        history = "header\nnemesis: wipe f begin 3\nnemesis: wipe f end 3";
        trace.version(15);
        trace.fetched(fetchOfThird(7, 0), 10, batch(0, 9, 0));
        trace.fetched(fetchOfThird(7, 10), 10);
        trace.at(100, 2);
        fetchOfThird(-1, 0);
        trace.state(1, 0, 1, 2, 3); // the controller accepts a held request
        fetchOfThird(-1, 0);
        assertLegal();

        trace.state(1, 0, 1, 2);
        register(8, Status.ACTIVE);
        thirdCatchesUp(8);
        trace.state(1, 0, 1, 2, 3);
        assertBroken(fetchOfThird(8, 0), "unsafe-truncation: broker 3 truncated the committed offsets 0-9 of orders-0");
    }

    /** The third replica is restarted in the first three events, and fetches all records without a broker epoch. */
    private void thirdRestartsWithoutRegistering() {
        history = "header\nnode: 3 started\nnode: 3 exited harness\nnode: 3 started 2";
        trace.version(15);
        thirdCatchesUp(7);
        trace.at(100, 3);
        fetchOfThird(-1, 10);
    }

    @Test
    void aMemberUnderItsEarlierRegistrationDoesNotLeaveThePartitionWithoutALeader() {
        thirdRestartsWithoutRegistering();
        nominateThird(0, -1);
        var join = trace.state(1, 0, 1, 2, 3);
        trace.state(-1, 1, 3);
        assertBroken(
                join,
                "unregistered-isr-join: broker 3 joined the ISR of orders-0 after a restart, before it had registered"
                        + " again; the partition then had no leader");
    }

    @Test
    void aJoinUnderAnEarlierRegistrationIsHarmlessWhileAnotherMemberCanLead() {
        thirdRestartsWithoutRegistering();
        nominateThird(0, -1);
        trace.state(1, 0, 1, 2, 3);
        trace.state(2, 1, 2, 3);
        assertLegal();
    }

    @Test
    void aDelayedRequestForTheEarlierIncarnationIsNoJoinOfTheRestartedOne() {
        thirdRestartsWithoutRegistering();
        nominateThird(0, 7);
        trace.state(1, 0, 1, 2, 3);
        trace.state(-1, 1, 3);
        assertLegal();
    }

    @Test
    void aFetchFromBeforeTheRegistrationMayLeadToAJoinAfterIt() {
        thirdRestartsWithoutRegistering();
        register(8, Status.ACTIVE);
        nominateThird(0, -1);
        trace.state(1, 0, 1, 2, 3);
        assertLegal();
    }

    private void nominateThird(int partitionEpoch, long brokerEpoch) {
        var proposal = new AlterPartitionApi.Proposal(
                "orders-0", 0, partitionEpoch, List.of(1, 2, 3), List.of(1L, 2L, brokerEpoch), false);
        trace.request(1, 101, new AlterPartitionApi.Request(1, 1, List.of(proposal)));
    }

    /** The third replica restarts, and has all records again before the controller receives the request. */
    private void thirdRestartsAfterItsNomination(long nominatedEpoch) {
        thirdCatchesUp(7);
        nominateThird(0, nominatedEpoch);
        register(8, Status.ACTIVE);
        fetchOfThird(8, 10);
    }

    @Test
    void aRequestForAnEarlierRegistrationIsRejectedEvenIfTheBrokerHasAllRecords() {
        thirdRestartsAfterItsNomination(7);
        assertBroken(
                trace.state(1, 0, 1, 2, 3),
                "ineligible-isr-join: the controller added broker 3 to the ISR of orders-0, although the request had"
                        + " its broker epoch 7 instead of 8");
    }

    @Test
    void aSecondRequestWithTheNewRegistrationMayBeAccepted() {
        thirdRestartsAfterItsNomination(7);
        nominateThird(0, 8);
        trace.state(1, 0, 1, 2, 3);
        assertLegal();
    }

    @Test
    void aRequestWithoutABrokerEpochMayBeAcceptedAfterAStaleOne() {
        thirdRestartsAfterItsNomination(-1);
        nominateThird(0, 7);
        trace.state(1, 0, 1, 2, 3);
        assertLegal();
    }

    @Test
    void aRequestForAnEarlierStateIsRejectedEvenIfTheBrokerHasAllRecords() {
        thirdCatchesUp(7);
        nominateThird(0, 7);
        trace.state(1, 0, 1, 2, 3);
        trace.state(1, 0, 1, 2);
        assertLegal();

        assertBroken(
                trace.state(1, 0, 1, 2, 3),
                "ineligible-isr-join: the controller added broker 3 to the ISR of orders-0, although the request had"
                        + " the partition epoch 0 instead of 2");
    }

    @Test
    void aRestartedBrokerJoinsAfterItHasFetchedAgain() {
        thirdCatchesUp(7);
        register(8, Status.ACTIVE);
        fetchOfThird(8, 10);
        trace.state(1, 0, 1, 2, 3);
        assertLegal();
    }
}
