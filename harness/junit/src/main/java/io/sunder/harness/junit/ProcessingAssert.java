package io.sunder.harness.junit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.opentest4j.AssertionFailedError;

/**
 * Asserts that each record of one topic has a result in another. A result belongs to the input with the same id, which
 * is the value by default. Only equal inputs may have equal ids, and they need as many results.
 *
 * <pre>{@code
 * assertThat(run).everyRecordOf("orders").byKey().reaches("invoices");
 * }</pre>
 */
public final class ProcessingAssert {

    /** Longer than the default session of a consumer, after which another one takes over its partitions. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private final TestRun run;
    private final String input;
    private Function<TopicRecord, String> inputId = record -> record.value().orElseThrow(() -> lacks(record, "value"));
    private Function<TopicRecord, String> resultId = inputId;
    private List<String> groups = List.of();
    private Duration timeout = DEFAULT_TIMEOUT;

    ProcessingAssert(TestRun run, String input) {
        this.run = run;
        this.input = input;
    }

    private static AssertionFailedError lacks(TopicRecord record, String part) {
        return new AssertionFailedError("the record at offset " + record.offset() + " of " + record.partition()
                + " has no " + part + "; choose its id with by(..)");
    }

    /** Takes the key of an input or a result for its id. */
    public ProcessingAssert byKey() {
        Function<TopicRecord, String> key = record -> record.key().orElseThrow(() -> lacks(record, "key"));
        return by(key, key);
    }

    /** Takes the ids from two functions, for example from a field of the value. */
    public ProcessingAssert by(Function<TopicRecord, String> ofInput, Function<TopicRecord, String> ofResult) {
        inputId = ofInput;
        resultId = ofResult;
        return this;
    }

    /** Names the application's consumer groups. By default, {@link #reachesExactlyOnce} waits for all groups. */
    public ProcessingAssert consumedBy(String... groupIds) {
        groups = List.of(groupIds);
        return this;
    }

    /** Sets for how long the application may take to catch up. The default is one minute. */
    public ProcessingAssert within(Duration time) {
        timeout = time;
        return this;
    }

    /**
     * Heals all faults, and waits until every input has at least one result in a topic.
     *
     * @throws AssertionFailedError if a result is still missing after the timeout, or if there is no input
     */
    public void reaches(String output) {
        compare(output, false);
    }

    /**
     * Like {@link #reaches}, but also waits until the application's consumer groups have committed all that they read,
     * and then requires that no input has more than one result.
     */
    public void reachesExactlyOnce(String output) {
        compare(output, true);
    }

    private void compare(String output, boolean exactlyOnce) {
        new Nemesis(run).heal();
        try (TestTopics topics = run.topics()) {
            Comparison last = Waits.until(
                    timeout,
                    () -> read(topics, output, exactlyOnce),
                    state -> state.problem().isEmpty(),
                    state -> state.problem().orElseThrow());
            last.counts().duplicates().filter(any -> exactlyOnce).ifPresent(problem -> {
                throw new AssertionFailedError(problem);
            });
        }
    }

    private record Comparison(ResultCounts counts, Optional<String> problem) {}

    /** The backlog is read first, because the results that follow it are then complete. */
    private Comparison read(TestTopics topics, String output, boolean needsCommits) {
        try {
            Optional<String> backlog = needsCommits ? topics.backlog(input, output, groups) : Optional.empty();
            ResultCounts counts =
                    new ResultCounts(input, topics.read(input), inputId, output, topics.read(output), resultId);
            return new Comparison(counts, counts.missing().or(() -> backlog));
        } catch (KafkaException e) {
            ResultCounts none = new ResultCounts(input, List.of(), inputId, output, List.of(), resultId);
            return new Comparison(none, Optional.of(input + " and " + output + " cannot be read: " + e.getMessage()));
        }
    }
}
