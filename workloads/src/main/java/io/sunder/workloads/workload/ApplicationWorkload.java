package io.sunder.workloads.workload;

import io.sunder.histories.history.WorkloadWitness;
import io.sunder.workloads.application.Application;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tests the user's {@link Application}, whose input is passed to {@link RunningWorkload#feed}. */
public final class ApplicationWorkload extends Workload {
    /** The application. It has several keys in a scenario, so it is not among the {@link #settings()}. */
    static final Setting<Optional<Application>> APPLICATION =
            new Setting<>("application", Optional.empty(), "", source -> Optional.empty(), any -> Optional.empty());

    private static final Map<Setting<?>, Object> DEFAULTS =
            Map.of(RATE, 50, PRODUCERS, 0, IN_FLIGHT, 32, RECORD_SIZE, Long.BYTES, CONSUMERS, 0, END_OFFSET_READERS, 0);

    public ApplicationWorkload() {
        super(
                "application",
                "your own Kafka application processes numbered input, and its results are checked",
                List.of(RATE, PRODUCER, CONSUMER));
    }

    /** Returns empty, because the check of the application already requires results and reports their number. */
    @Override
    public Optional<WorkloadWitness> witness() {
        return Optional.empty();
    }

    @Override
    Map<Setting<?>, Object> defaults() {
        return DEFAULTS;
    }

    @Override
    public List<String> coordinatorTopics() {
        return List.of("__consumer_offsets", "__transaction_state");
    }

    @Override
    ReaderWorker<?> consumer(Context run, int n) {
        throw new IllegalStateException("only the application consumes its input");
    }
}
