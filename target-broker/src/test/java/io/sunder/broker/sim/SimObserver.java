package io.sunder.broker.sim;

import io.sunder.broker.replica.LocalPartition;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.PartitionRegistration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes the observer's rows. Like the real observer it polls, so its rows are late, and those from brokers skip states
 * and can go back to older ones. Only {@link Evidence#EXACT} is immediate. The observer has its own random delays and
 * bypasses the links, so it does not affect the run.
 */
final class SimObserver {
    private static final int MAX_RESPONSE_AGE_MS = 700;

    /** The part of a partition's state that a metadata response contains. */
    private record View(int leader, int epoch, List<Integer> isr) {
        static View of(PartitionRegistration state) {
            return new View(
                    state.leader(),
                    state.leaderEpoch(),
                    state.isr().stream().sorted().toList());
        }

        String json() {
            return "\"leader\":" + leader + ",\"epoch\":" + epoch + ",\"isr\":" + isr;
        }
    }

    private record Response(View view, long requestEvent, long receivedMs) {}

    private record LogEnd(long offset, int epoch) {}

    private final World world;
    private final SimHistory history;
    private final Evidence evidence;
    private final Random random;
    private final int maxDelayMs;
    private final int intervalMs;
    private final Map<Integer, Response> responses = new TreeMap<>();
    private PartitionRegistration controllerState;
    private long metadataOffset;
    private Optional<View> published = Optional.empty();

    SimObserver(World world, SimHistory history, Evidence evidence, Random random) {
        this.world = world;
        this.history = history;
        this.evidence = evidence;
        this.random = random;
        this.maxDelayMs = List.of(5, 40, 250).get(random.nextInt(3));
        this.intervalMs = List.of(150, 150, 500).get(random.nextInt(3));
        this.controllerState = world.state().orElseThrow();
        this.metadataOffset = world.controller().endOffset();
    }

    void start() {
        if (evidence == Evidence.CLIENTS) {
            return;
        }
        if (evidence == Evidence.EXACT) {
            writeExactState();
            repeatExactState();
            return;
        }
        // The harness starts the workload only after the observer has seen a ready cluster.
        world.brokers()
                .forEach(
                        broker -> responses.put(broker.id(), new Response(View.of(controllerState), 0, world.nowMs())));
        publishMetadata();
        world.brokers().forEach(this::pollMetadata);
        if (evidence == Evidence.FULL) {
            pollController();
        }
        if (evidence == Evidence.FULL || random.nextBoolean()) {
            world.brokers().forEach(this::pollReplica);
        }
    }

    /** Records the changes that the last event of the simulation caused, if rows must be immediate. */
    void afterEvent() {
        if (evidence == Evidence.EXACT && metadataOffset < world.controller().endOffset()) {
            for (PartitionRegistration state : advance(world.controller().records(metadataOffset))) {
                controllerState = state;
                writeExactState();
            }
        }
    }

    /**
     * Returns whether the rows show the current state. The harness does not end a run before they show the recovery.
     */
    boolean caughtUp() {
        Optional<View> current = world.state().map(View::of);
        return switch (evidence) {
            case CLIENTS, EXACT -> true;
            case BROKERS -> published.equals(current);
            case FULL -> Optional.of(View.of(controllerState)).equals(current);
        };
    }

    private void repeatExactState() {
        world.network().after(intervalMs, () -> {
            writeExactState();
            repeatExactState();
        });
    }

    private void writeExactState() {
        View view = View.of(controllerState);
        List<Integer> reporters = world.brokers().stream()
                .filter(broker -> metadata(broker).equals(Optional.of(view)))
                .map(SimBroker::id)
                .toList();
        history.observed("cluster", view.json() + ",\"reported-by\":" + reporters);
    }

    private static Optional<View> metadata(SimBroker broker) {
        return broker.listening()
                ? broker.node().image().partition(World.PARTITION).map(View::of)
                : Optional.empty();
    }

    private void pollMetadata(SimBroker broker) {
        long requestEvent = history.nextEvent();
        request(broker.id(), () -> metadata(broker), response -> {
            response.ifPresent(view -> responses.put(broker.id(), new Response(view, requestEvent, world.nowMs())));
            world.network().after(intervalMs, () -> pollMetadata(broker));
        });
    }

    /** Writes the view with the highest epoch, and among those the most frequent one, as the real observer does. */
    private void publishMetadata() {
        Map<View, List<Integer>> reporters = new LinkedHashMap<>();
        responses.forEach((broker, response) -> {
            if (world.nowMs() - response.receivedMs() <= MAX_RESPONSE_AGE_MS) {
                reporters
                        .computeIfAbsent(response.view(), view -> new ArrayList<>())
                        .add(broker);
            }
        });
        reporters.keySet().stream()
                .max(Comparator.comparingInt(View::epoch)
                        .thenComparingInt(view -> reporters.get(view).size()))
                .ifPresent(view -> {
                    published = Optional.of(view);
                    long asOfEvent = reporters.get(view).stream()
                            .mapToLong(broker -> responses.get(broker).requestEvent())
                            .min()
                            .orElseThrow();
                    history.observed(
                            "cluster", view.json() + ",\"reported-by\":" + reporters.get(view) + asOf(asOfEvent));
                });
        world.network().after(intervalMs, this::publishMetadata);
    }

    private void pollController() {
        long requestEvent = history.nextEvent();
        SimController controller = world.controller();
        request(
                World.CONTROLLER,
                () -> controller.up() ? Optional.of(controller.records(metadataOffset)) : Optional.empty(),
                response -> {
                    response.ifPresent(records -> writeControllerStates(advance(records), requestEvent));
                    world.network().after(intervalMs, this::pollController);
                });
    }

    private void writeControllerStates(List<PartitionRegistration> changes, long requestEvent) {
        List<PartitionRegistration> states = changes.isEmpty() ? List.of(controllerState) : changes;
        for (int i = 0; i < states.size(); i++) {
            controllerState = states.get(i);
            String latest = i == states.size() - 1 ? asOf(requestEvent) : "";
            history.observed(
                    "controller", View.of(controllerState).json() + ",\"elr\":" + controllerState.eligible() + latest);
        }
    }

    /** Moves past the next records of the metadata log, and returns the partition's states in them. */
    private List<PartitionRegistration> advance(List<MetadataRecord> records) {
        metadataOffset += records.size();
        return records.stream()
                .filter(MetadataRecord.Partition.class::isInstance)
                .map(record -> ((MetadataRecord.Partition) record).state())
                .toList();
    }

    /** Requests the log end offset and then the high watermark, so the two can come from different states. */
    private void pollReplica(SimBroker broker) {
        long requestEvent = history.nextEvent();
        Supplier<Optional<LocalPartition>> replica = () -> broker.partition().filter(partition -> broker.listening());
        request(
                broker.id(),
                () -> replica.get()
                        .map(p -> new LogEnd(p.log().endOffset(), p.state().leaderEpoch())),
                end -> request(broker.id(), () -> replica.get().map(LocalPartition::highWatermark), highWatermark -> {
                    String offsets = end.map(e -> ",\"leo\":" + Math.max(e.offset(), highWatermark.orElse(0L))
                                    + highWatermark
                                            .map(offset -> ",\"hw\":" + offset)
                                            .orElse("")
                                    + ",\"epoch\":" + e.epoch() + asOf(requestEvent))
                            .orElse("");
                    history.observed("replica", "\"replica\":" + broker.id() + offsets);
                    world.network().after(2L * intervalMs, () -> pollReplica(broker));
                }));
    }

    private <T> void request(int node, Supplier<Optional<T>> serve, Consumer<Optional<T>> done) {
        world.network().afterOn(node, 1 + random.nextInt(maxDelayMs), () -> {
            Optional<T> response = serve.get();
            world.network().after(1 + random.nextInt(maxDelayMs), () -> done.accept(response));
        });
    }

    private static String asOf(long event) {
        return ",\"as-of\":" + event;
    }
}
