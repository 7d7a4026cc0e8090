package io.sunder.extension.application.run;

import io.sunder.extension.application.event.ApplicationEvent;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.Input;
import io.sunder.extension.application.workload.InputRecords;
import io.sunder.extension.application.workload.InputRecords.Numbered;
import io.sunder.extension.application.workload.RecordCodec;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.event.RunEvent;
import io.sunder.workloads.client.EncodedInput;
import io.sunder.workloads.workload.InputWorker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Encodes the input for the topics, a batch at a time. Not thread-safe. */
final class InputFeed implements InputWorker.Feed {
    /** The start of a command takes much longer than a record. */
    private static final int BATCH_SIZE = 2_000;

    private final RunningApplication running;
    private final InputRecords input;
    private final Deque<EncodedInput> ready = new ArrayDeque<>();
    private long nextNumber = 1;

    /** If the application's input is sent, the records are those of the probe topic. */
    InputFeed(RunningApplication running) {
        ApplicationSpec application = running.application();
        this.running = running;
        this.input = application.reads().isEmpty()
                ? new InputRecords(
                        List.of(Input.of(application.probeTopic(), Input.Template.DEFAULT)),
                        application.directory(),
                        Optional.empty(),
                        0)
                : running.input();
    }

    /** Encodes the next batch unless some records are left. Throws the error for bad input if that fails. */
    void fill() throws InterruptedException {
        List<Numbered> batch = new ArrayList<>();
        for (Optional<Numbered> next = input.next(nextNumber);
                ready.isEmpty() && batch.size() < BATCH_SIZE && next.isPresent();
                next = input.next(nextNumber)) {
            batch.add(next.get());
            nextNumber = next.get().number() + 1;
        }
        ready.addAll(encode(batch));
    }

    @Override
    public Optional<EncodedInput> next() throws InterruptedException {
        fill();
        return Optional.ofNullable(ready.poll());
    }

    /** Returns the records in their order. Keys keep their partitions even if a fault adds some. */
    List<EncodedInput> encode(List<Numbered> records) throws InterruptedException {
        Map<String, Integer> partitions = running.run().scenario().topics().stream()
                .collect(Collectors.toMap(TopicSpec::name, TopicSpec::partitions));
        Map<Long, String> printed = new HashMap<>();
        try {
            for (Input.Topic topic :
                    records.stream().map(InputFeed::topicOf).distinct().toList()) {
                if (topic.encode().isPresent()) {
                    List<Numbered> own = records.stream()
                            .filter(record -> topicOf(record).equals(topic))
                            .toList();
                    Iterator<String> lines = running.filter(
                                    "encode",
                                    topic.encode().get(),
                                    own.stream().map(RecordCodec::toEncode).toList())
                            .iterator();
                    own.forEach(record -> printed.put(record.number(), lines.next()));
                }
            }
            return records.stream()
                    .map(record -> new EncodedInput(
                            record.number(),
                            RecordCodec.encode(
                                    record,
                                    Optional.ofNullable(printed.get(record.number())),
                                    Objects.requireNonNull(
                                            partitions.get(topicOf(record).name()))),
                            record.aborted(),
                            announcement(record)))
                    .toList();
        } catch (ListingException | IllegalArgumentException e) {
            throw running.failure(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<RunEvent> announcement(Numbered record) {
        return record.original() == record.number()
                ? Optional.empty()
                : Optional.of(new ApplicationEvent.InputRepeated(record.number(), record.original()));
    }

    private static Input.Topic topicOf(Numbered record) {
        return record.input().topic().orElseThrow();
    }
}
