package io.sunder.histories.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProtocolEventsTest {
    private final TraceBuilder trace = new TraceBuilder();

    private List<String> events() {
        ProtocolEvents events = new ProtocolEvents();
        return trace.entries().stream()
                .flatMap(entry -> events.next(entry).stream())
                .map(ProtocolEvent::describe)
                .toList();
    }

    @Test
    void anElectionNamesThePreviousLeaderEvenAfterATimeWithoutOne() {
        trace.state(1, 0, 1, 2);
        trace.state(-1, 1, 1, 2);
        trace.state(2, 2, 2);
        assertThat(events())
                .containsExactly(
                        "election of orders-0 (leader 2, broker 1)", "isr-shrink of orders-0 (leader 2, broker 1)");
    }

    @Test
    void aProposalIsComparedWithTheCommittedIsr() {
        trace.state(1, 0, 1, 2);
        trace.altered(trace.alter(1, 0, 1, 2, 3), "INELIGIBLE_REPLICA");
        assertThat(events())
                .containsExactly(
                        "AlterPartition request of orders-0 (sender 1, receiver 101)",
                        "isr-expand-request of orders-0 (sender 1, receiver 101, leader 1, broker 3)",
                        "AlterPartition response of orders-0 with INELIGIBLE_REPLICA (sender 101, receiver 1)");
    }

    @Test
    void onlyADivergingEpochForAFollowerIsATruncation() {
        trace.fetched(trace.fetch(2, 1, 5, 1, 0), 5);
        trace.diverged(trace.fetch(TraceBuilder.CLIENT, 1, 9, 1, 0), 5, 0, 5);
        trace.diverged(trace.fetch(3, 1, 9, 1, 0), 5, 0, 5);
        assertThat(events())
                .filteredOn(event -> event.startsWith("truncation"))
                .containsExactly("truncation of orders-0 (sender 1, receiver 3, leader 1, broker 3)");
    }
}
