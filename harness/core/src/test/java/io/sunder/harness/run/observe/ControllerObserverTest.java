package io.sunder.harness.run.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.broker.metadata.MetadataLogFollower.Update;
import io.sunder.harness.broker.metadata.PartitionImage.Change;
import io.sunder.harness.broker.metadata.PartitionState;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ControllerObserverTest {
    private static final TopicPartition WATCHED = new TopicPartition("a", 0);
    private static final Uuid ID = new Uuid(7, 7);
    private static final PartitionState OLD = new PartitionState(1, 4, List.of(1), List.of(2), ID);
    private static final PartitionState NEW = new PartitionState(2, 5, List.of(2), List.of(), ID);
    private static final Map<TopicPartition, PartitionState> STATES =
            Map.of(WATCHED, NEW, new TopicPartition("unwatched", 0), OLD);

    @Test
    void eachChangeIsAnEventWithoutAsOf() {
        assertEquals(
                "[{a-0={leader=1, epoch=4, isr=[1], elr=[2], topic-id=" + ID
                        + "}}, {a-0={leader=2, epoch=5, isr=[2], elr=[], topic-id=" + ID + "}}]",
                events(new Update(List.of(new Change(WATCHED, OLD), new Change(WATCHED, NEW)), STATES, false, true)));
    }

    @Test
    void anUnchangedStateIsRepeatedOnlyIfItIsProvenToBeTheLatest() {
        assertEquals(
                "[{a-0={leader=2, epoch=5, isr=[2], elr=[], topic-id=" + ID + ", as-of=17}}]",
                events(new Update(List.of(), STATES, false, true)));
        assertEquals("[]", events(new Update(List.of(), STATES, false, false)));
    }

    @Test
    void aStateAfterAGapIsMarked() {
        assertEquals(
                "[{a-0={leader=2, epoch=5, isr=[2], elr=[], topic-id=" + ID + ", gap=true}}]",
                events(new Update(List.of(), STATES, true, true)));
    }

    private static String events(Update update) {
        return ControllerObserver.events(update, 17, "a"::equals).stream()
                .map(reports -> JsonMapper.shared()
                        .convertValue(EventJson.write(new PartitionReports(Source.CONTROLLER, reports)), Map.class))
                .toList()
                .toString();
    }
}
