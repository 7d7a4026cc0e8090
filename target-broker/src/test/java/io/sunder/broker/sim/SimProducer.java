package io.sunder.broker.sim;

import io.sunder.broker.replica.ReplicaLog.Appended;
import io.sunder.broker.replica.Replicas;
import io.sunder.broker.sim.SimNetwork.Kind;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.protocol.Errors;

/** A recorded producer. It has one batch in flight if it is idempotent, and otherwise up to two. */
final class SimProducer {
    private static final int MAX_ATTEMPTS = 4;
    private static final int MAX_BATCH_RECORDS = 2;
    private static final int REPLICATION_TIMEOUT_MS = 300;

    private record Response(Errors error, long baseOffset) {}

    /** A batch in flight. Each record is an operation of its own process. */
    private record Batch(List<Integer> values, List<Integer> processes) {}

    private final SimClient client;
    private final SimHistory history;
    private final RunSettings settings;
    private final Acks acks;
    private final Random random;
    private final List<Integer> idleProcesses = new ArrayList<>();
    private int inFlight;
    private boolean stopped;

    SimProducer(SimClient client, SimHistory history, RunSettings settings, Acks acks, Random random) {
        this.client = client;
        this.history = history;
        this.settings = settings;
        this.acks = acks;
        this.random = random;
    }

    /** Sends batches at random intervals until {@link #stop}. */
    void run() {
        if (stopped) {
            return;
        }
        if (!client.hasLeader() || random.nextInt(10) == 0) {
            client.refreshMetadata();
        }
        if (client.hasLeader() && inFlight < (settings.idempotence() ? 1 : 2)) {
            attempt(invoke(), 1);
        }
        client.within(200, this::run);
    }

    void stop() {
        stopped = true;
    }

    boolean idle() {
        return inFlight == 0;
    }

    private Batch invoke() {
        inFlight++;
        Batch batch = new Batch(new ArrayList<>(), new ArrayList<>());
        String fields =
                ",\"producer\":" + client.id() + (settings.mixedAcks() ? ",\"acks\":\"" + acks.json() + "\"" : "");
        for (int left = 1 + random.nextInt(MAX_BATCH_RECORDS); left > 0; left--) {
            int value = history.newValue();
            int process = idleProcesses.isEmpty() ? history.newProcess() : idleProcesses.remove(/* index */ 0);
            batch.values().add(value);
            batch.processes().add(process);
            history.operation(process, EventType.INVOKE, "send", send(Integer.toString(value)), fields);
        }
        return batch;
    }

    private void attempt(Batch batch, int attempt) {
        if (!client.hasLeader()) {
            onResponse(batch, attempt, Optional.empty());
            return;
        }
        client.<Response>call(
                client.leader(), Kind.PRODUCE, (replicas, respond) -> append(replicas, batch, respond), response -> {
                    if (acks != Acks.NONE) {
                        onResponse(batch, attempt, response);
                    } else if (response.filter(r -> r.error() == Errors.NONE).isEmpty()) {
                        client.refreshMetadata(); // the broker closes the connection
                    }
                });
        if (acks == Acks.NONE) {
            complete(batch, EventType.OK, -1);
        }
    }

    /** Runs on the broker, which may report the result before or after it returns the offsets. */
    private void append(Replicas replicas, Batch batch, Consumer<Response> respond) {
        OptionalInt producer = settings.idempotence() ? OptionalInt.of(client.id()) : OptionalInt.empty();
        List<Errors> immediate = new ArrayList<>();
        AtomicReference<Consumer<Errors>> onResult = new AtomicReference<>(immediate::add);
        try {
            long baseOffset = replicas.produce(
                            World.PARTITION,
                            SimLog.Batches.produced(batch.values(), producer),
                            acks == Acks.ALL,
                            REPLICATION_TIMEOUT_MS,
                            error -> onResult.get().accept(error))
                    .map(Appended::baseOffset)
                    .orElse(-1L);
            onResult.set(error -> respond.accept(new Response(error, baseOffset)));
            immediate.forEach(onResult.get());
        } catch (OutOfOrderSequenceException e) {
            respond.accept(new Response(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, -1));
        }
    }

    private void onResponse(Batch batch, int attempt, Optional<Response> response) {
        Errors error = response.map(Response::error).orElse(Errors.NETWORK_EXCEPTION);
        if (error == Errors.NONE) {
            complete(batch, EventType.OK, response.orElseThrow().baseOffset());
            return;
        }
        client.refreshMetadata();
        if (!settings.retries()) {
            complete(batch, error == Errors.NOT_ENOUGH_REPLICAS ? EventType.FAIL : EventType.INFO, -1);
        } else if (attempt < MAX_ATTEMPTS) {
            client.within(100, () -> attempt(batch, attempt + 1));
        } else {
            complete(batch, EventType.INFO, -1);
        }
    }

    private void complete(Batch batch, EventType type, long baseOffset) {
        inFlight--;
        for (int i = 0; i < batch.values().size(); i++) {
            String value = batch.values().get(i).toString();
            String offset = baseOffset < 0 ? "null" : Long.toString(baseOffset + i);
            int process = batch.processes().get(i);
            history.operation(
                    process, type, "send", send(type == EventType.OK ? "[" + offset + "," + value + "]" : value), "");
            if (type != EventType.INFO) {
                idleProcesses.add(process);
            }
        }
    }

    private static String send(String record) {
        return "[[\"send\"," + SimHistory.PARTITION + "," + record + "]]";
    }
}
