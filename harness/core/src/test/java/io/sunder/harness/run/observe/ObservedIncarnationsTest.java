package io.sunder.harness.run.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.PartitionReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ObservedIncarnationsTest {
    private static final Uuid OLD = new Uuid(7, 1);

    private final ObservedIncarnations incarnations = new ObservedIncarnations();

    private Set<String> name(String partition, PartitionReport report) {
        return incarnations.rename(Map.of(new PartitionName(partition), report)).keySet().stream()
                .map(PartitionName::text)
                .collect(Collectors.toSet());
    }

    private static PartitionReport state(Optional<String> topicId, OptionalLong asOf) {
        return new PartitionReport.Leadership(
                1, 0, List.of(1), Optional.empty(), topicId, Optional.empty(), asOf, false);
    }

    private static PartitionReport withId(Uuid id) {
        return state(Optional.of(id.toString()), OptionalLong.empty());
    }

    private static PartitionReport asOf(long event) {
        return state(Optional.empty(), OptionalLong.of(event));
    }

    @Test
    void theControllersReportsAreAssignedByTopicId() {
        incarnations.deleted("orders", OLD);
        incarnations.deleted("orders", OLD);

        assertEquals(Set.of("orders-0"), name("orders-0", withId(OLD)));
        assertEquals(Set.of("orders~2-0"), name("orders-0", withId(new Uuid(7, 2))));
    }

    @Test
    void otherReportsCountOnlyIfNoBrokerCanHaveHadTheOldTopic() {
        incarnations.deleted("orders", OLD);
        assertEquals(Set.of(), name("orders-0", asOf(5L)));
        assertEquals(Set.of("other-0"), name("other-0", asOf(5L)));

        incarnations.settled("orders", new ObservedIncarnations.Moment(10, 1_000));
        assertEquals(Set.of(), name("orders-0", asOf(10L)));
        assertEquals(Set.of(), name("orders-0", new LoggedChange.BegunMove(1, 999L)));
        assertEquals(Set.of("orders~2-0"), name("orders-0", asOf(11L)));
        assertEquals(Set.of("orders~2-0"), name("orders-0", new LoggedChange.BegunMove(1, 1_001L)));
    }
}
