package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.workloads.application.TopicLogs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The criteria of {@code everyRecordOf}. */
class EveryRecordOfTest {
    private static final TopicPartition IN = new TopicPartition("in", 0);

    private static String value(TopicRecord record) {
        return record.value().orElseThrow();
    }

    /** Each character is the value of one record. */
    private static ResultCounts counts(String inputs, String results) {
        return new ResultCounts(
                "in",
                records("in", inputs),
                EveryRecordOfTest::value,
                "out",
                records("out", results),
                EveryRecordOfTest::value);
    }

    private static List<TopicRecord> records(String topic, String values) {
        return IntStream.range(0, values.length())
                .mapToObj(i -> new TopicRecord(
                        new Partition(topic, 0),
                        i,
                        Optional.empty(),
                        Optional.of(values.substring(i, i + 1)),
                        Map.of()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aba | baa | true  | PASSED  | true
            aba | ab  | false | FAILED  | false
            ab  | aa  | false | FAILED  | false
            ab  | aba | false | PASSED  | true
            ab  | aba | true  | FAILED  | true
            ab  | abx | true  | PASSED  | true
            ab  | ''  | true  | FAILED  | false
            ''  | ''  | false | UNKNOWN | false
            ''  | a   | true  | UNKNOWN | false
            """)
    void eachInputNeedsAResultOfItsOwn(
            String inputs, String results, boolean exactlyOnce, Result result, boolean isFinal) {
        ProcessingState processing = new ProcessingState(counts(inputs, results), List.of(), exactlyOnce);

        assertThat(Decision.of(processing.criteria()).result()).isEqualTo(result);
        assertThat(processing.isFinal()).isEqualTo(isFinal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            everything is readable       | 0 | 0 | 26 | 26 | 26 | PASSED
            an open transaction          | 0 | 0 | 1  | 26 | 26 | UNKNOWN
            acknowledged, not replicated | 0 | 0 | 1  | 1  | 26 | UNKNOWN
            deleted during the test      | 0 | 9 | 26 | 26 | 26 | UNKNOWN
            deleted before the test      | 9 | 9 | 26 | 26 | 26 | PASSED
            """)
    void anInputThatCannotBeReadDoesNotPass(
            String state, long first, long logStart, long stable, long highWatermark, long logEnd, Result result) {
        PartitionOffsets offsets = new PartitionOffsets(IN, first, logStart, stable, highWatermark, logEnd);

        ProcessingState processing = new ProcessingState(
                counts("a", "a"), offsets.unreadable().stream().toList(), false);

        assertThat(Decision.of(processing.criteria()).result()).as(state).isEqualTo(result);
        assertThat(processing.isFinal()).isEqualTo(result == Result.PASSED);
    }

    @Test
    void onlyWhatWasWrittenBeforeTheAssertionMustBecomeReadable() {
        PartitionOffsets first = new PartitionOffsets(IN, 0, 0, 5, 10, 10);

        assertThat(new PartitionOffsets(IN, 0, 0, 10, 20, 22).upTo(first).unreadable())
                .isEmpty();
        assertThat(new PartitionOffsets(IN, 0, 0, 9, 20, 22).upTo(first).unreadable())
                .isPresent();
        // An election has truncated the log.
        assertThat(new PartitionOffsets(IN, 0, 0, 7, 7, 7).upTo(first).unreadable())
                .isEmpty();
    }

    /** Each topic has one partition with two readable records. The group "first" has committed all of "in". */
    private record Stages(long committedBySecond, boolean openTransaction) implements TopicLogs {
        @Override
        public List<TopicPartition> partitions(String topic) {
            return List.of(new TopicPartition(topic, 0));
        }

        @Override
        public Map<TopicPartition, Long> stableOffsets(String group) {
            if (group.equals("first")) {
                return Map.of(IN, 2L);
            }
            return committedBySecond == 0 ? Map.of() : Map.of(new TopicPartition("middle", 0), committedBySecond);
        }

        @Override
        public boolean hasOpenTransaction(TopicPartition partition) {
            return openTransaction && partition.topic().equals("middle");
        }

        @Override
        public boolean hasRecordFrom(TopicPartition partition, long offset) {
            return offset < 2;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            first second | 2 | false | false
            first second | 1 | false | true
            first second | 0 | false | true
            first second | 2 | true  | true
            first        | 0 | false | false
            second       | 2 | false | true
            """)
    void resultsMayBeRepeatedUntilEveryStageHasCommitted(String groups, long committed, boolean open, boolean waits) {
        TreeMap<String, Set<TopicPartition>> assigned = new TreeMap<>();
        Stream.of(groups.split(" ", -1)).forEach(group -> assigned.put(group, Set.of()));

        Optional<Criterion> backlog = new GroupBacklog(
                        new Stages(committed, open), TestTopics.Start.EMPTY, assigned, true)
                .between("in", "out");

        assertThat(backlog.isPresent()).isEqualTo(waits);
    }

    @Test
    void aFailureHasAFirstLineAndExamples() {
        assertThatThrownBy(() -> new ProcessingState(counts("ab", "AB"), List.of(), false).requirePassed(List.of()))
                .hasMessageStartingWith("FAILED  2 of 2 records of in have no result in out\n")
                .hasMessageContainingAll("'a' at offset 0 of in-0", "byKey()", "'A'");
    }

    @Test
    void differentInputsMustHaveDifferentIds() {
        var counts =
                new ResultCounts("in", records("in", "ab"), any -> "same", "out", records("out", "aa"), any -> "same");

        assertThatThrownBy(counts::missing).hasMessageContaining("choose unique ids");
    }

    @Test
    void equalValuesWithDifferentKeysAreDifferentInputs() {
        List<TopicRecord> inputs = Stream.of("k0", "k1")
                .map(key -> new TopicRecord(new Partition("in", 0), 0, Optional.of(key), Optional.of("a"), Map.of()))
                .toList();

        assertThatThrownBy(
                        new ResultCounts(
                                "in",
                                inputs,
                                EveryRecordOfTest::value,
                                "out",
                                records("out", "aa"),
                                EveryRecordOfTest::value)::missing)
                .hasMessageContaining("choose unique ids");
    }
}
