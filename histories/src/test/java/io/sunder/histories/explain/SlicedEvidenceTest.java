package io.sunder.histories.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.ValueIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A slice keeps the evidence about leader epochs. */
class SlicedEvidenceTest {
    @Test
    void aKeptRecordGetsTheEpochThatAnOmittedPollOrRecordStated() {
        PolledEpochs epochs = new PolledEpochs();
        epochs.follow(poll("[[0,10]]", "[[4,0]]"), (partition, value) -> false);
        JsonNode restated = epochs.follow(
                poll("[[1,11],[2,12],[3,13],[4,14]]", "[[5,2]]"), (partition, value) -> value.asInt() != 12);

        assertEquals("{\"a\":[[4,1],[5,3]]}", restated.toString());
    }

    @Test
    void eachSourceKeepsItsChangesAndLastConfirmations(@TempDir Path folder) throws IOException {
        String history = row(0, "controller", 1, 0)
                + row(1, "controller", 1, 1)
                + row(2, "controller", 1, 2)
                + row(3, "controller", 2, 3)
                + row(4, "cluster", 1, 4)
                + row(5, "controller", 2, 5)
                + row(6, "controller", 2, 6);
        ObserverRows rows = new ObserverRows();
        HistoryVisitor visitor = new HistoryVisitor() {
            @Override
            public void observed(Event event) {
                rows.add(event.index(), (PartitionReports) event.observed(), new PartitionName("a"));
            }
        };
        HistoryReader.read(
                Files.writeString(folder.resolve("h.jsonl"), history), new PartitionIds(), new ValueIds(), visitor);

        assertEquals(List.of(0L, 2L, 3L, 4L, 6L), List.copyOf(new TreeSet<>(rows.events())));
    }

    private static String row(int index, String f, int epoch, int asOf) {
        return "{'index':%d,'process':'observer','type':'info','f':'%s','value':{'a':{'leader':1,'epoch':%d,'isr':[1],'as-of':%d}}}\n"
                .formatted(index, f, epoch, asOf)
                .replace('\'', '"');
    }

    private static JsonNode poll(String records, String epochs) {
        return new JsonMapper()
                .readTree("{'process':1,'value':[['poll',{'a':%s}]],'leader-epochs':{'a':%s}}"
                        .formatted(records, epochs)
                        .replace('\'', '"'));
    }
}
