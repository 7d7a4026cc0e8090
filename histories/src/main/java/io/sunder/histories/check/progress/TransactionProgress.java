package io.sunder.histories.check.progress;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Tracks whether each transactional id commits. A process that names no id stands for one of its own. */
final class TransactionProgress {
    private final QuietPeriod period;
    private final ClientNames clients;
    private final Long2ObjectOpenHashMap<Transactor> byProcess = new Long2ObjectOpenHashMap<>();
    private final Map<String, Transactor> byName = new LinkedHashMap<>();

    /** All transactors together. This covers those that get a new process after each attempt and name no id. */
    private final Transactor all;

    private static final class Transactor {
        private final String description;
        private final boolean named;
        private final Attempts attempts;

        /** The partition under which a stall is reported: one that the latest failed transaction wrote. */
        private int partition;

        Transactor(String description, boolean named, QuietPeriod period) {
            this.description = description;
            this.named = named;
            this.attempts = new Attempts(period);
        }

        void failed(Event event, OpenOperation operation) {
            attempts.failed(operation.invokeTime(), event);
            partition = operation.notes() > 0 ? operation.partition(0) : partition;
        }

        Optional<StalledService> stall(Service peers) {
            return attempts.stall(partition, () -> description, peers);
        }
    }

    TransactionProgress(QuietPeriod period, ClientNames clients) {
        this.clients = clients;
        this.period = period;
        this.all = new Transactor("no transaction committed", true, period);
    }

    void initialized(Event event, OpenOperation operation) {
        event.value()
                .filter(JsonNode::isString)
                .ifPresent(id -> byProcess.put(event.process(), transactor("transactional id " + id.asString(), true)));
        if (event.type() != EventType.OK) {
            failed(event, operation);
        }
    }

    void completed(Event event, OpenOperation operation) {
        if (event.type() == EventType.OK) {
            all.attempts.advanced(event.time());
            Transactor transactor = byProcess.get(event.process());
            if (transactor != null) {
                transactor.attempts.advanced(event.time());
            }
        } else if (!mayBeDeliberateAbort(event)) {
            failed(event, operation);
        }
    }

    private static boolean mayBeDeliberateAbort(Event event) {
        return event.type() == EventType.FAIL
                && event.error().isEmpty()
                && event.commitInvoked() == Event.UNKNOWN_COMMIT
                && event.sends() > 0
                && IntStream.range(0, event.sends()).allMatch(i -> event.sendOffset(i) != Event.UNKNOWN_OFFSET);
    }

    private void failed(Event event, OpenOperation operation) {
        all.failed(event, operation);
        Transactor transactor =
                byProcess.computeIfAbsent(event.process(), process -> transactor(clients.producer(process), false));
        transactor.failed(event, operation);
        if (event.type() == EventType.INFO) {
            terminated(event.process());
        }
    }

    /** Forgets a process. Its successor can be recognized only by the transactional id. */
    void terminated(long process) {
        Transactor transactor = byProcess.remove(process);
        if (transactor != null && !transactor.named) {
            byName.remove(clients.producer(process));
        }
    }

    private Transactor transactor(String name, boolean named) {
        return byName.computeIfAbsent(name, _ -> new Transactor(name + " committed no transaction", named, period));
    }

    /** Returns the stalls, given the acknowledgements of all partitions. */
    List<StalledService> stalls(Service peers) {
        List<StalledService> stalls = byName.values().stream()
                .flatMap(transactor -> transactor.stall(peers).stream())
                .toList();
        return stalls.stream().anyMatch(StalledService::isViolation)
                ? stalls
                : all.stall(peers).map(List::of).orElse(stalls);
    }
}
