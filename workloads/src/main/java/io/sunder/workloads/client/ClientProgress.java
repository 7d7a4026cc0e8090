package io.sunder.workloads.client;

import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.event.NemesisEvent.PendingClient;
import io.sunder.histories.history.read.ClientNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Tracks which clients of a workload have advanced since the cluster recovered, so that the run can end as soon as all
 * have. A client keeps its identity when its Kafka client or its process is replaced. Thread-safe.
 */
public final class ClientProgress {
    private final List<Client> clients = new CopyOnWriteArrayList<>();
    private final Map<String, Client> groups = new ConcurrentHashMap<>();

    /** The partitions that have acknowledged a record, and therefore have one to deliver. */
    private final Set<String> written = ConcurrentHashMap.newKeySet();

    /** The kinds of request of a group that failed at their last attempt. */
    private final Set<OperationKind> failing = new ConcurrentSkipListSet<>();

    private volatile boolean tracking;

    /** A producer, a transactional id, a consumer or a group. */
    public final class Client {
        /** The name of its latest Kafka client, as in the verdict. A stale value would do no harm. */
        private String name;

        private final List<String> steps;
        private final boolean reads;
        private final Set<String> done = ConcurrentHashMap.newKeySet();
        private final Set<String> notRequired = ConcurrentHashMap.newKeySet();

        private int probed;

        private Client(String name, List<String> steps, boolean reads) {
            this.name = name;
            this.steps = List.copyOf(steps);
            this.reads = reads;
        }

        void servedBy(String clientId) {
            name = ClientNames.ofClientId(clientId);
        }

        /** Records that the client advanced in a partition, or committed under a transactional id. */
        public void advanced(String step) {
            if (tracking) {
                done.add(step);
            }
        }

        /**
         * Returns each pending partition once, for a send that does not wait for the rate. Otherwise the time until all
         * have advanced would grow with their number. Only the client's own thread may call this.
         */
        public OptionalInt nextProbe() {
            while (tracking && probed < steps.size()) {
                if (isPending(steps.get(probed++))) {
                    return OptionalInt.of(probed - 1);
                }
            }
            return OptionalInt.empty();
        }

        /** Returns the first pending partition, searching cyclically from {@code preferred}, or else that one. */
        public int nextPending(int preferred) {
            for (int i = 0; tracking && done.size() < steps.size() && i < steps.size(); i++) {
                int partition = (preferred + i) % steps.size();
                if (isPending(steps.get(partition))) {
                    return partition;
                }
            }
            return preferred;
        }

        private boolean isPending(String step) {
            return !done.contains(step) && !notRequired.contains(step) && (!reads || written.contains(step));
        }
    }

    /** Registers a client that must complete every step: an acknowledged send to a partition, or a commit. */
    public Client writer(String name, List<String> steps) {
        return register(new Client(name, steps, false));
    }

    /** Registers a client that must receive a record from each of the partitions that are written. */
    public Client reader(String name, List<String> partitions) {
        return register(new Client(name, partitions, true));
    }

    /** Returns the reader that all members of a group share. */
    Client group(String name, List<String> partitions) {
        return groups.computeIfAbsent(name, _ -> reader("group " + name, partitions));
    }

    private Client register(Client client) {
        clients.add(client);
        return client;
    }

    /**
     * Records the outcome of a request that a group repeats. A failed one is pending until one of its kind succeeds.
     */
    void requestCompleted(OperationKind kind, boolean succeeded) {
        if (succeeded) {
            failing.remove(kind);
        } else {
            failing.add(kind);
        }
    }

    void acknowledged(String partition) {
        if (tracking) {
            written.add(partition);
        }
    }

    /**
     * Starts tracking. Earlier advances do not count, and no client has to advance in the {@code absent} partitions.
     */
    public void start(Collection<String> absent) {
        written.clear();
        clients.forEach(client -> client.done.clear());
        clients.forEach(client -> client.notRequired.addAll(absent));
        tracking = true;
    }

    /** Forgets all clients, because they are about to be replaced. */
    void clear() {
        clients.clear();
        groups.clear();
        failing.clear();
    }

    /** Returns whether {@link #start} was called. */
    public boolean isTracking() {
        return tracking;
    }

    /** Returns the number of steps that all clients together have completed. It never decreases, and is bounded. */
    public int completed() {
        return clients.stream().mapToInt(client -> client.done.size()).sum();
    }

    /** Returns the clients that have not advanced everywhere. */
    public List<PendingClient> pending() {
        // Producers come first: they can complete only after their partitions are marked as written.
        Stream<PendingClient> behind = clients.stream()
                .sorted(Comparator.comparing(client -> client.reads))
                .map(client -> new PendingClient(
                        client.name,
                        client.reads,
                        client.steps.stream().filter(client::isPending).toList()))
                .filter(client -> !client.steps().isEmpty());
        Stream<PendingClient> requests = failing.stream()
                .map(kind -> new PendingClient("a group's " + kind.json() + " request", true, List.of()));
        return Stream.concat(behind, requests).toList();
    }
}
