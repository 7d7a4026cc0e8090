package io.sunder.harness.junit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Describes the inputs without a result. An assertion without any input would test nothing. */
    Optional<String> missing() {
        if (inputs.isEmpty()) {
            return Optional.of("no record has been written to " + input + " during this test");
        }
        requireDistinctIds();
        List<TopicRecord> unmatched = unmatched(inputs, inputId, results, resultId);
        String hint = unmatched.size() == inputs.size() && !results.isEmpty()
                ? "; no id matches, so choose the ids with byKey() or by(..). That of the first result is '"
                        + resultId.apply(results.get(0)) + "'"
                : "";
        return Optional.of(unmatched)
                .filter(any -> !any.isEmpty())
                .map(lost -> lost.size() + " of " + inputs.size() + " records of " + input + " have no result in "
                        + output + ": " + examples(lost, inputId) + hint);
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

    /** Describes the results beyond the first of each input. */
    Optional<String> duplicates() {
        Set<String> ids = inputs.stream().map(inputId).collect(Collectors.toSet());
        List<TopicRecord> extra = unmatched(results, resultId, inputs, inputId).stream()
                .filter(result -> ids.contains(resultId.apply(result)))
                .toList();
        return Optional.of(extra)
                .filter(any -> !any.isEmpty())
                .map(copies -> copies.size() + " of " + results.size() + " records of " + output
                        + " repeat an earlier result: " + examples(copies, resultId));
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
