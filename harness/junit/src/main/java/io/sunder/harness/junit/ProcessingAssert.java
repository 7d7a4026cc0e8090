package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.run.observe.Observer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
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
    private volatile boolean compared;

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
     * @throws AssertionFailedError if a result is still missing after the timeout, if there is no input, or if some
     *     input cannot be read, because it was deleted, is not replicated, or follows an open transaction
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
        if (output.equals(input)) {
            throw new IllegalArgumentException("every record of " + input + " is its own result; name another topic");
        }
        compared = true;
        new Nemesis(run).heal();
        Map<TopicPartition, PartitionOffsets> first = new HashMap<>();
        try (TestTopics topics = run.topics()) {
            ProcessingState last = run.waits()
                    .lastState(
                            "every record of " + input + " to reach " + output,
                            timeout,
                            () -> read(topics, output, exactlyOnce, first),
                            ProcessingState::isFinal,
                            ProcessingState::describe);
            last.requirePassed(last.isFinal() ? List.of() : List.of("waited for " + DurationText.format(timeout)));
        }
    }

    /** Returns a criterion that does not pass if the assertion was never completed. */
    Optional<Criterion> unfinished() {
        return compared
                ? Optional.empty()
                : Optional.of(new Criterion.Untested(
                        "everyRecordOf(\"" + input + "\") lacks reaches(..) or reachesExactlyOnce(..)"));
    }

    /**
     * Reads the state of the topics. The offsets and the backlog are read before the records, so that the records
     * include everything that those report as finished.
     *
     * @param first the offsets of the input when they were first read
     */
    private ProcessingState read(
            TestTopics topics, String output, boolean exactlyOnce, Map<TopicPartition, PartitionOffsets> first) {
        Observer observer = run.live().observer();
        List<Criterion> incomplete = new ArrayList<>();
        try {
            for (PartitionOffsets now : topics.offsets(input, observer::logEndOffsets)) {
                now.upTo(first.computeIfAbsent(now.partition(), any -> now))
                        .unreadable()
                        .ifPresent(incomplete::add);
            }
            if (exactlyOnce) {
                topics.backlog(groups).between(input, output).ifPresent(incomplete::add);
                topics.offsets(output, observer::logEndOffsets)
                        .forEach(now -> now.unreadable().ifPresent(incomplete::add));
            }
            ResultCounts counts =
                    new ResultCounts(input, topics.read(input), inputId, output, topics.read(output), resultId);
            return new ProcessingState(counts, incomplete, exactlyOnce);
        } catch (KafkaException e) {
            ResultCounts none = new ResultCounts(input, List.of(), inputId, output, List.of(), resultId);
            return new ProcessingState(
                    none,
                    List.of(new Criterion.Untested(input + " and " + output + " cannot be read: " + e.getMessage())),
                    false);
        }
    }
}
