package io.sunder.histories.check.progress;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Tracks the operations that advance whenever they succeed, such as offset commits, end offset requests and flushes.
 * Each kind must succeed again in each partition, whichever process attempts it, and for each process.
 */
final class RequestProgress {
    /** Stands for the partition of a request that names none. Its stall is reported under the first partition. */
    private static final int NO_PARTITION = -1;

    private record Subject(OperationKind kind, String group, int partition) {}

    private record Client(OperationKind kind, long process) {}

    /** The attempts of a subject or a client, and the partitions of the latest one. */
    private record Requests(Attempts attempts, List<Integer> partitions) {}

    private final QuietPeriod period;
    private final PartitionIds partitionIds;
    private final Map<Long, List<Integer>> requestedByProcess = new HashMap<>();
    private final Map<Subject, Requests> bySubject = new LinkedHashMap<>();
    private final Map<Client, Requests> byClient = new LinkedHashMap<>();

    RequestProgress(QuietPeriod period, PartitionIds partitionIds) {
        this.period = period;
        this.partitionIds = partitionIds;
    }

    private static boolean tracks(OperationKind kind) {
        return switch (kind) {
            case ASSIGN, SUBSCRIBE, END_OFFSETS, COMMIT, COMMITTED_OFFSETS, ACKNOWLEDGE, FLUSH -> true;
            // These advance only with records, and have trackers of their own.
            case SEND, POLL, TXN, INIT_TRANSACTIONS -> false;
            // A broker need not serve these probes.
            case REPLICA_READ, OPEN_TRANSACTIONS -> false;
            case REBALANCE, READ_COMPLETE, CRASH, OTHER -> false;
        };
    }

    void invoked(Event event) {
        if (tracks(event.kind())) {
            requestedByProcess.put(event.process(), partitions(event));
        }
    }

    /** A successful operation with an error has failed in the partitions that its result omits. */
    void completed(Event event, OpenOperation operation) {
        List<Integer> requested = tracks(operation.kind()) ? requestedByProcess.remove(event.process()) : null;
        if (requested == null) {
            return;
        }
        boolean ok = event.type() == EventType.OK;
        for (int partition : requested.isEmpty() ? List.of(NO_PARTITION) : requested) {
            Attempts attempts =
                    attempts(bySubject, new Subject(operation.kind(), event.groupName(), partition), requested);
            if (ok && (event.error().isEmpty() || partitions(event).contains(partition))) {
                attempts.advanced(event.time());
            } else {
                attempts.failed(operation.invokeTime(), event);
            }
        }
        Client client = new Client(operation.kind(), event.process());
        if (ok) {
            bySubject.remove(new Subject(operation.kind(), event.groupName(), NO_PARTITION));
            byClient.remove(client);
        } else {
            attempts(byClient, client, requested).failed(operation.invokeTime(), event);
        }
    }

    /** Forgets a process, because its client continues as another one. */
    void terminated(long process) {
        byClient.keySet().removeIf(client -> client.process == process);
    }

    /** Returns the partitions that an event names. A subscription names only topics. */
    private static List<Integer> partitions(Event event) {
        int count = event.kind() == OperationKind.SUBSCRIBE ? 0 : event.partitionCount();
        return IntStream.concat(
                        IntStream.range(0, count).map(event::partition),
                        IntStream.range(0, event.ranges()).map(event::rangePartition))
                .distinct()
                .boxed()
                .toList();
    }

    private <K> Attempts attempts(Map<K, Requests> all, K key, List<Integer> requested) {
        Requests earlier = all.get(key);
        Attempts attempts = earlier == null ? new Attempts(period) : earlier.attempts;
        all.put(key, new Requests(attempts, requested));
        return attempts;
    }

    /**
     * Returns the stalls of the partitions or, if none is a violation, also those of single processes.
     *
     * @param peers the acknowledgements of all partitions
     * @param unavailable whether a partition explains the failure of a request that needs its leader
     */
    List<StalledService> stalls(Service peers, IntPredicate unavailable) {
        List<StalledService> stalls = new ArrayList<>();
        bySubject.forEach((subject, requests) -> requests.attempts
                .stall(Math.max(0, subject.partition), () -> describe(subject), peers)
                .filter(stall -> !isExplained(subject.kind, requests, unavailable))
                .ifPresent(stalls::add));
        if (stalls.stream().noneMatch(StalledService::isViolation)) {
            byClient.forEach((client, requests) -> requests.attempts
                    .stall(requests.partitions.stream().findFirst().orElse(0), () -> describe(client), peers)
                    .filter(stall -> stall.isViolation() && !isExplained(client.kind, requests, unavailable))
                    .ifPresent(stalls::add));
        }
        return stalls;
    }

    private static boolean isExplained(OperationKind kind, Requests requests, IntPredicate unavailable) {
        boolean toCoordinator = kind == OperationKind.COMMIT || kind == OperationKind.COMMITTED_OFFSETS;
        return !toCoordinator && requests.partitions.stream().anyMatch(unavailable::test);
    }

    private String describe(Subject subject) {
        return "no " + subject.kind.json() + " operation"
                + (subject.group.isEmpty() ? "" : " of group " + subject.group)
                + (subject.partition == NO_PARTITION ? "" : " on " + partitionIds.name(subject.partition))
                + " succeeded";
    }

    private static String describe(Client client) {
        return "no " + client.kind.json() + " operation of process " + client.process + " succeeded";
    }
}
