package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResultCountsTest {

    /** Each character is the value of one record. */
    private static ResultCounts counts(String inputs, String results) {
        Function<TopicRecord, String> id = record -> record.value().orElseThrow();
        return new ResultCounts("in", records("in", inputs), id, "out", records("out", results), id);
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

    @Test
    void inputsWithEqualIdsNeedAsManyResults() {
        assertThat(counts("aba", "ab").missing())
                .hasValue("1 of 3 records of in have no result in out: 'a' at offset 2 of in-0");
        assertThat(counts("aba", "baa").missing()).isEmpty();
        assertThat(counts("aba", "baa").duplicates()).isEmpty();
    }

    @Test
    void aDuplicateDoesNotStandForAMissingResult() {
        assertThat(counts("ab", "aa").missing()).isPresent();
        assertThat(counts("ab", "aba").duplicates())
                .hasValue("1 of 3 records of out repeat an earlier result: 'a' at offset 2 of out-0");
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
        Function<TopicRecord, String> value = record -> record.value().orElseThrow();

        assertThatThrownBy(new ResultCounts("in", inputs, value, "out", records("out", "aa"), value)::missing)
                .hasMessageContaining("choose unique ids");
    }

    @Test
    void noInputIsNoPass() {
        assertThat(counts("", "").missing()).get().asString().contains("no record has been written to in");
    }

    @Test
    void idsThatNeverMatchGetAHint() {
        assertThat(counts("ab", "AB").missing()).get().asString().contains("byKey()", "'A'");
    }
}
