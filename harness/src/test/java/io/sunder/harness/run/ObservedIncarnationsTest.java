package io.sunder.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ObservedIncarnationsTest {
    private static final Uuid OLD = new Uuid(7, 1);

    private final ObservedIncarnations incarnations = new ObservedIncarnations();

    private Set<String> name(String partition, String field, Object value) {
        return incarnations.rename(Map.of(partition, Map.of(field, value))).keySet();
    }

    @Test
    void theControllersReportsAreAssignedByTopicId() {
        incarnations.deleted("orders", OLD);
        incarnations.deleted("orders", OLD);

        assertEquals(Set.of("orders-0"), name("orders-0", "topic-id", OLD.toString()));
        assertEquals(Set.of("orders~2-0"), name("orders-0", "topic-id", new Uuid(7, 2).toString()));
    }

    @Test
    void otherReportsCountOnlyIfNoBrokerCanHaveHadTheOldTopic() {
        incarnations.deleted("orders", OLD);
        assertEquals(Set.of(), name("orders-0", "as-of", 5L));
        assertEquals(Set.of("other-0"), name("other-0", "as-of", 5L));

        incarnations.settled("orders", new ObservedIncarnations.Moment(10, 1_000));
        assertEquals(Set.of(), name("orders-0", "as-of", 10L));
        assertEquals(Set.of(), name("orders-0", "at", 999L));
        assertEquals(Set.of("orders~2-0"), name("orders-0", "as-of", 11L));
        assertEquals(Set.of("orders~2-0"), name("orders-0", "at", 1_001L));
    }
}
