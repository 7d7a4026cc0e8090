package io.sunder.extension.application.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.workload.Output.Expected;
import io.sunder.histories.history.ApplicationContract.Compare;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultIdsTest {
    private static ResultIds ids(String id, Expected expected, Compare compare, ComparedContent content) {
        ApplicationSpec application =
                Applications.of(id, expected, compare, content, Input.of("a", Input.Template.DEFAULT));
        return new ResultIds(application.outputs().get(0), InputRecords.of(application, 1)::numberOf);
    }

    private static ResultIds recorded(Compare compare, ComparedContent content) {
        return ids("$.id", new Expected.FaultFreeRun(), compare, content);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            value       | 17                            | 17
            value       | {"id": 17}                    |
            $.order.id  | {"order": {"id": "17"}}       | 17
            $.a[1]      | {"a": [3, 17.0]}              | 17
            $['a.b/c']  | {"a.b/c": 17}                 | 17
            $.id        | not JSON                      |
            key         | {"key": "17", "value": "x"}   | 17
            key         | 17                            |
            header:n    | {"headers": {"n": 17}}        | 17
            """)
    void theIdOfAnInputIsFound(String location, String line, String id) {
        ResultIds ids = ids(location, new Expected.OnePerInput(), Compare.ALL, new ComparedContent.Value());

        assertEquals(Optional.ofNullable(id), ids.ofLine(line).id());
    }

    @Test
    void aPatternFindsAnIdInsideAText() {
        IdLocation id = new IdLocation.Matching(IdLocation.parse("value"), "order (\\d+)");
        Function<String, Optional<String>> find =
                line -> id.find(TextRecord.parse(line, id.lineFormat()).orElseThrow());
        assertEquals(Optional.of("17"), find.apply("3 items in order 17."));
        assertEquals(Optional.empty(), find.apply("17"));
    }

    @Test
    void jsonIsComparedInACanonicalForm() {
        ResultIds ids = recorded(Compare.ALL, new ComparedContent.Value());

        assertEquals(ids.ofLine("{\"id\":1,\"sum\":100}"), ids.ofLine("{ \"sum\": 1.0e2, \"id\": 1 }"));
        assertNotEquals(ids.ofLine("{\"id\":1,\"sum\":100}"), ids.ofLine("{\"id\":1,\"sum\":\"100\"}"));
    }

    @Test
    void onlyTheChosenPartsAreCompared() {
        ResultIds ids = recorded(Compare.ALL, new ComparedContent.Paths(List.of(new JsonPath("$.sum"))));

        assertEquals(ids.ofLine("{\"id\":1,\"sum\":5,\"at\":1}"), ids.ofLine("{\"id\":1,\"sum\":5,\"at\":2}"));
        assertNotEquals(ids.ofLine("{\"id\":1,\"sum\":5}"), ids.ofLine("{\"id\":1,\"sum\":6}"));
        assertNotEquals(ids.ofLine("{\"id\":1,\"total\":5}"), ids.ofLine("{\"id\":1,\"total\":6}"));
    }

    @Test
    void resultsAreCompleteOnlyWithEveryExpectedOne() {
        ResultIds all = recorded(Compare.ALL, new ComparedContent.Value());
        ResultIds latest = recorded(Compare.LATEST, new ComparedContent.Value());

        assertTrue(all.areComplete(sums(2, 1, 1), sums(1, 2)));
        assertFalse(all.areComplete(sums(1, 1), sums(1, 2)));
        assertTrue(latest.areComplete(sums(2), sums(1, 2)));
        assertFalse(latest.areComplete(sums(2, 1), sums(1, 2)));
    }

    private static List<ApplicationResult> sums(Integer... sums) {
        return Stream.of(sums)
                .map(sum -> ApplicationResult.of("k").withContent(sum.toString()))
                .toList();
    }

    @Test
    void aTombstoneOfATableIsKeptEvenIfContentsAreNotCompared() {
        ResultIds ids = ids("key", new Expected.FaultFreeRun(), Compare.LATEST, new ComparedContent.None());

        assertEquals(
                List.of(true, false),
                List.of(
                        ids.ofLine("{\"key\":\"k\"}").isTombstone(),
                        ids.ofLine("{\"key\":\"k\",\"value\":1}").isTombstone()));
    }
}
