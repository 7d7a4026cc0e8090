package io.sunder.harness.run.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private static Map<String, PartitionView> says(int leader, int epoch, Integer... isr) {
        return Map.of("orders-0", new PartitionView(OptionalInt.of(leader), epoch, List.of(isr), ALL));
    }

    @Test
    void prefersTheHighestEpochOverAMajority() {
        ClusterView view =
                ClusterView.merge(Map.of(1, says(1, 4, 1, 2, 3), 2, says(2, 5, 2, 3), 3, says(1, 4, 1, 2, 3)));

        assertEquals(OptionalInt.of(2), view.partition("orders-0").orElseThrow().leader());
        assertEquals(List.of(2), view.partitions().get("orders-0").reporters());
    }

    @Test
    void prefersTheMajorityWithinAnEpoch() {
        ClusterView view = ClusterView.merge(Map.of(1, says(1, 4, 1, 2, 3), 2, says(1, 4, 1, 2), 3, says(1, 4, 1, 2)));

        assertEquals(List.of(1, 2), view.partition("orders-0").orElseThrow().isr());
        assertEquals(List.of(2, 3), view.partitions().get("orders-0").reporters());
    }

    @Test
    void prefersTheLeaderInATie() {
        ClusterView view = ClusterView.merge(Map.of(2, says(3, 4, 1, 2, 3), 3, says(3, 4, 3)));

        assertEquals(List.of(3), view.partition("orders-0").orElseThrow().isr());
    }

    @Test
    void sortsTheIsrSoThatEqualResponsesAreEqual() {
        assertEquals(says(1, 4, 3, 1, 2), says(1, 4, 1, 2, 3));
    }

    @Test
    void aPartitionIsFullyReplicatedWithALeaderAndAFullIsr() {
        assertTrue(says(1, 4, 1, 2, 3).get("orders-0").isFullyReplicated());
        assertFalse(says(1, 4, 1, 2).get("orders-0").isFullyReplicated());
        assertFalse(new PartitionView(OptionalInt.empty(), 4, ALL, ALL).isFullyReplicated());
    }

    @Test
    void isEmptyWithoutResponses() {
        assertEquals(Map.of(), ClusterView.merge(Map.of()).partitions());
        assertEquals(Optional.empty(), ClusterView.merge(Map.of(1, says(1, 4, 1)), "other-0"));
    }

    @Test
    void anObserverEventHasLeaderEpochIsrReportersAndTheOldestRequest() {
        ClusterView view = ClusterView.merge(Map.of(
                2, Map.of("a-0", new PartitionView(OptionalInt.of(2), 5, List.of(3, 2), List.of(1, 2, 3))),
                3, Map.of("a-0", new PartitionView(OptionalInt.of(2), 5, List.of(2, 3), List.of(1, 2, 3)))));

        assertEquals(
                "{'a-0':{'leader':2,'epoch':5,'isr':[2,3],'reported-by':[2,3],'as-of':17}}".replace('\'', '"'),
                EventJson.write(new PartitionReports(Source.CLUSTER, view.toReports(broker -> broker == 3 ? 17 : 40)))
                        .toString());
    }

    @Test
    void aMissingLeaderIsRecorded() {
        ClusterView view = ClusterView.merge(
                Map.of(1, Map.of("a-0", new PartitionView(OptionalInt.empty(), 6, List.of(1), List.of(1)))));

        assertTrue(view.toReports(broker -> 0).toString().contains("leader=-1"));
    }
}
