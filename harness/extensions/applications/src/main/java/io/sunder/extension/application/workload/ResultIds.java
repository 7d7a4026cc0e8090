package io.sunder.extension.application.workload;

import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.workloads.application.StoredRecord;
import io.sunder.workloads.client.WorkloadRecords;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts what an application has written to one output to results with ids. */
public final class ResultIds {
    private final Output output;
    private final Function<String, Optional<Long>> inputNumber;

    /** Takes a function that returns the number of the input to which an id refers. */
    public ResultIds(Output output, Function<String, Optional<Long>> inputNumber) {
        this.output = output;
        this.inputNumber = inputNumber;
    }

    /** Returns the result that a record of an output topic is, given its content as text. */
    public ApplicationResult of(StoredRecord record, TextRecord content) {
        return of(content).at(record.partition().toString(), record.message().offset());
    }

    /** Returns the result that a line of a command's output is. A malformed line has no id. */
    public ApplicationResult ofLine(String line) {
        return TextRecord.parse(line, output.id().lineFormat())
                .map(this::of)
                .orElseGet(() -> ApplicationResult.withoutId().withContent(line));
    }

    /**
     * Returns a record of a topic without a declared form, such as a dead letter, as a result with the number of its
     * input. That is looked for where the input has it, and then in some places. Returns empty if it is not found.
     */
    public static Optional<ApplicationResult> traced(
            StoredRecord record, List<IdLocation> places, List<Input> inputs, InputRecords input) {
        TextRecord content = TextRecord.of(record);
        return Stream.concat(inputs.stream().flatMap(one -> input.placesOfId(one).stream()), places.stream())
                .flatMap(location -> location.find(content).flatMap(input::numberOf).stream())
                .findFirst()
                .or(() -> Optional.ofNullable(record.message().value())
                        .flatMap(bytes -> input.numberOfUuidIn(new String(bytes, StandardCharsets.ISO_8859_1))))
                .or(() -> Optional.ofNullable(content.headers().get(WorkloadRecords.NUMBER_HEADER))
                        .filter(text -> text.matches("[1-9][0-9]{0,17}"))
                        .map(text -> input.originalOf(Long.parseLong(text))))
                .map(number -> ApplicationResult.of(number.toString())
                        .at(record.partition().toString(), record.message().offset()));
    }

    private ApplicationResult of(TextRecord record) {
        Optional<String> id = output.id().find(record);
        if (output.isOnePerInput()) {
            id = id.flatMap(inputNumber).map(Object::toString);
        }
        ApplicationResult result = id.map(ApplicationResult::shortForm)
                .map(text -> ApplicationResult.of(text).withContent(content(record)))
                .orElseGet(() -> ApplicationResult.withoutId().withContent(new ComparedContent.Value().of(record)));
        return record.key().map(result::withKey).orElse(result);
    }

    /** A deletion from a table must be recognized even if contents are not compared. */
    private String content(TextRecord record) {
        return output.compare() == Compare.LATEST && record.value().isEmpty()
                ? ApplicationResult.TOMBSTONE
                : output.content().of(record);
    }

    /** Returns whether every expected result has arrived. This only ends a wait; the checkers give the verdict. */
    public boolean areComplete(List<ApplicationResult> actual, List<ApplicationResult> expected) {
        if (output.compare() == Compare.LATEST) {
            return latest(actual).entrySet().containsAll(latest(expected).entrySet());
        }
        Map<Optional<String>, Long> arrived = counts(actual);
        return counts(expected).entrySet().stream()
                .allMatch(id -> arrived.getOrDefault(id.getKey(), 0L) >= id.getValue());
    }

    private static Map<Optional<String>, Optional<String>> latest(List<ApplicationResult> results) {
        Map<Optional<String>, Optional<String>> latest = new HashMap<>();
        results.forEach(result -> latest.put(result.id(), result.content()));
        return latest;
    }

    /** Counts by id and content, so that a duplicate does not stand in for a missing result with the same id. */
    private Map<Optional<String>, Long> counts(List<ApplicationResult> results) {
        boolean byContent = !output.isOnePerInput();
        return results.stream()
                .collect(Collectors.groupingBy(
                        result -> result.id().map(id -> byContent ? id + "\n" + result.content() : id),
                        Collectors.counting()));
    }
}
