package io.sunder.harness.cli.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.client.ConsumerClient;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppendedEventsTest {
    private static final TopicPartition MINE = new TopicPartition("mine", 0);
    private static final String TWO_SENDS = """
            {'process':1,'type':'invoke','f':'send','value':[['send','mine-0',7]]}
            {'process':1,'type':'ok','f':'send','value':[['send','mine-0',[0,7]]],'index':0,'time':99.5}
            {'value':[['send','mine-0','eight']],'process':1,'type':'invoke','f':'send'}
            {'process':1,'type':'ok','f':'send','value':[['send','mine-0',[1,'eight']]]}
            """;

    @TempDir
    private Path folder;

    private Map<String, Long> firstOffsets = Map.of();
    private List<String> problems = List.of();

    @Test
    void sendsThatAreAllThereAreValid() throws IOException, InterruptedException {
        assertEquals(Outcome.VALID, check(TWO_SENDS, "7", "eight").outcome());
        assertEquals(List.of(), problems);
    }

    @Test
    void aLossIsFoundThoughTheUserReadNothing() throws IOException, InterruptedException {
        assertEquals(Outcome.INVALID, check(TWO_SENDS, "7").outcome());
    }

    @Test
    void aCompletionOfAnotherValueIsABadLine() throws IOException, InterruptedException {
        assertEquals(
                Outcome.UNKNOWN, check(TWO_SENDS.replace("[0,7]", "[7,0]"), "7").outcome());
        assertThat(problems.get(0)).contains("line 2: ", "[offset, value]");
    }

    @Test
    void sendsOfWhichNoneWasAcknowledgedTestNothing() throws IOException, InterruptedException {
        check(TWO_SENDS.replace("'ok'", "'fail'"));
        assertThat(problems).singleElement().asString().contains("none of the sends");
    }

    @Test
    void aDuplicateIsFound() throws IOException, InterruptedException {
        assertThat(check(TWO_SENDS, "7", "eight", "7").findings())
                .extracting(Findings::kind)
                .contains(AnomalyKind.DUPLICATE);
    }

    @Test
    void recordsInAnotherEncodingAreNotAViolation() throws IOException, InterruptedException {
        assertEquals(Outcome.UNKNOWN, check(TWO_SENDS, "{id: 7}", "{id: eight}").outcome());
        assertThat(problems.get(0)).contains("offset 0 of mine-0", "sunder-value");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            sent 9                                                                  | one JSON object
            null                                                                    | one JSON object
            {'process':2,'type':'ok','f':'send','value':[['send','mine-0',[2,9]]]}  | without having invoked it
            {'process':2,'type':'invoke','f':'send','value':[['send','other-0',9]]} | other-0 is not a partition
            {'process':2,'type':'invoke','f':'send','value':[['send','mine-0',7]]}  | a second time
            {'process':2,'type':'invoke','f':'poll','value':[['send','mine-0',9]]}  | only a send or a txn
            {'process':2,'type':'invoke','f':'write','value':9}                     | use send for a write
            {'process':'nemesis','type':'info','f':'kill','value':{}}               | a process from 0
            """)
    void aBadLineIsNamedAndLeavesTheHistoryReadable(String line, String problem)
            throws IOException, InterruptedException {
        assertEquals(Outcome.UNKNOWN, check(TWO_SENDS + line, "7", "eight", "9").outcome());
        assertThat(problems.get(0)).contains("appended.jsonl, line 5: ", problem);
    }

    @Test
    void recordsFromBeforeTheRunAreNotChecked() throws IOException, InterruptedException {
        firstOffsets = Map.of("mine-0", 1L);
        Verdict verdict = check("""
                {'process':1,'type':'invoke','f':'send','value':[['send','mine-0',7]]}
                {'process':1,'type':'ok','f':'send','value':[['send','mine-0',[1,7]]]}
                """, "old", "7");
        assertThat(problems).isEmpty();
        assertThat(verdict.findings()).isEmpty();
    }

    private Verdict check(String appended, String... stored) throws IOException, InterruptedException {
        MockConsumer<byte[], byte[]> broker = new MockConsumer<>("earliest");
        broker.updateBeginningOffsets(Map.of(MINE, 0L));
        broker.updateEndOffsets(Map.of(MINE, (long) stored.length));
        broker.schedulePollTask(() -> IntStream.range(0, stored.length)
                .forEach(offset -> broker.addRecord(new ConsumerRecord<>(
                        "mine", 0, offset, null, stored[offset].getBytes(StandardCharsets.UTF_8)))));
        Path file = folder.resolve("history.jsonl");
        HistoryHeader header =
                new HistoryHeader("test", 1, "mock", Contract.strictest(), List.of(), Expectations.none());
        try (HistoryRecorder history = HistoryRecorder.create(file, header, () -> 0);
                AppendedEvents events = new AppendedEvents(
                        folder.resolve("appended.jsonl"), List.of("mine-0"), history, Clock.system())) {
            Files.writeString(folder.resolve("appended.jsonl"), appended.replace('\'', '"'), StandardOpenOption.APPEND);
            problems = events.finish(() -> ConsumerClient.of(broker, Map.of()), firstOffsets, Duration.ofSeconds(30));
        }
        return HistoryCheck.check(file);
    }
}
