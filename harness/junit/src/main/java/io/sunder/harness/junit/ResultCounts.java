package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.opentest4j.AssertionFailedError;

/** Compares the records of two topics by their ids, as multisets. */
record ResultCounts(
        String input,
        List<TopicRecord> inputs,
        Function<TopicRecord, String> inputId,
        String output,
        List<TopicRecord> results,
        Function<TopicRecord, String> resultId) {

    private static final int MAX_EXAMPLES = 3;

    /** Returns the comparison of the inputs with their results. Without any input, it has not passed. */
    Criterion missing() {
        if (inputs.isEmpty()) {
            return new Criterion.Untested("no record that was written to " + input + " during this test was found");
        }
        requireDistinctIds();
        int missing = withoutResult().size();
        return new Criterion.Check(
                missing + " of " + inputs.size() + " records of " + input + " have no result in " + output,
                inputs.size(),
                missing);
    }

    /** Returns the search for results beyond the first of each input. */
    Criterion duplicates() {
        int repeated = repeated().size();
        return new Criterion.Check(
                repeated + " of " + results.size() + " records of " + output + " repeat an earlier result",
                results.size(),
                repeated);
    }

    /** Returns lines with examples of the missing results and, if they are forbidden, of the repeated ones. */
    List<String> examples(boolean exactlyOnce) {
        List<String> lines = new ArrayList<>();
        List<TopicRecord> missing = withoutResult();
        if (!missing.isEmpty()) {
            lines.add("without a result: " + examples(missing, inputId));
        }
        if (!missing.isEmpty() && missing.size() == inputs.size() && !results.isEmpty()) {
            lines.add("no id matches, so choose the ids with byKey() or by(..). That of the first result is '"
                    + resultId.apply(results.get(0)) + "'");
        }
        if (exactlyOnce && !repeated().isEmpty()) {
            lines.add("repeated: " + examples(repeated(), resultId));
        }
        return lines;
    }

    private List<TopicRecord> withoutResult() {
        return unmatched(inputs, inputId, results, resultId);
    }

    /** Otherwise, a duplicate of one input could stand for the missing result of another. */
    private void requireDistinctIds() {
        Map<String, TopicRecord> firstById = new HashMap<>();
        for (TopicRecord record : inputs) {
            TopicRecord first = firstById.computeIfAbsent(inputId.apply(record), id -> record);
            if (!first.value().equals(record.value()) || !first.key().equals(record.key())) {
                throw new AssertionFailedError("different records of " + input + " have the same id: "
                        + examples(List.of(first, record), inputId) + "; choose unique ids with byKey() or by(..)");
            }
        }
    }

    private List<TopicRecord> repeated() {
        Set<String> ids = inputs.stream().map(inputId).collect(Collectors.toSet());
        return unmatched(results, resultId, inputs, inputId).stream()
                .filter(result -> ids.contains(resultId.apply(result)))
                .toList();
    }

    private static List<TopicRecord> unmatched(
            List<TopicRecord> records,
            Function<TopicRecord, String> id,
            List<TopicRecord> partners,
            Function<TopicRecord, String> partnerId) {
        Map<String, Integer> free = new HashMap<>();
        partners.forEach(partner -> free.merge(partnerId.apply(partner), 1, Integer::sum));
        List<TopicRecord> unmatched = new ArrayList<>();
        for (TopicRecord record : records) {
            if (free.merge(id.apply(record), -1, Integer::sum) < 0) {
                unmatched.add(record);
            }
        }
        return unmatched;
    }

    private static String examples(List<TopicRecord> records, Function<TopicRecord, String> id) {
        return records.stream()
                        .limit(MAX_EXAMPLES)
                        .map(one -> "'" + id.apply(one) + "' at offset " + one.offset() + " of " + one.partition())
                        .collect(Collectors.joining(", "))
                + (records.size() > MAX_EXAMPLES ? ", ..." : "");
    }
}
