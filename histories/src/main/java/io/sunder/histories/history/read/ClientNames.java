package io.sunder.histories.history.read;

import io.sunder.histories.history.ClientGroupNames;
import io.sunder.histories.history.OperationKind;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The names under which verdicts, explanations and reports refer to clients. A client is named by its client id, as in
 * the protocol trace and in the brokers' logs; a producer has one process for each send in flight, but only one name.
 * If the history has no client id for a process, the name is its role and its number, such as {@code producer 11}.
 */
public final class ClientNames {
    /** The start of the client ids of Sunder's own clients, which names omit. */
    public static final String OWN_PREFIX = "sunder-";

    private final Long2ObjectOpenHashMap<String> byProcess = new Long2ObjectOpenHashMap<>();

    private final Long2ObjectOpenHashMap<String> byProducer = new Long2ObjectOpenHashMap<>();

    /** Lets all processes of a client share one string. */
    private final Map<String, String> byClientId = new HashMap<>();

    private final Map<String, Long> firstEvents = new HashMap<>();
    private final Set<String> ends = new HashSet<>(Set.of(ClientGroupNames.UNGROUPED));

    /** Returns the name for a client id, such as {@code producer-1} for {@code sunder-producer-1}. */
    public static String ofClientId(String clientId) {
        return clientId.startsWith(OWN_PREFIX) ? clientId.substring(OWN_PREFIX.length()) : clientId;
    }

    /** Records the client id of an invocation, if it has one. */
    public void invoked(Event event) {
        if (!event.clientId().isEmpty()) {
            String name = byClientId.computeIfAbsent(event.clientId(), ClientNames::ofClientId);
            if (firstEvents.putIfAbsent(name, event.index()) == null) {
                ends.add(endOf(event.clientId()));
            }
            byProcess.put(event.process(), name);
            byProducer.put(event.producer(), name);
        }
    }

    /** Returns the name at which a client's links start. Only Sunder's own ids name a client group. */
    public static String endOf(String clientId) {
        return clientId.startsWith(OWN_PREFIX) ? ClientGroupNames.endOfClient(clientId) : ClientGroupNames.UNGROUPED;
    }

    /** Returns the name at which the links of a process start. */
    public String endOf(long process) {
        String end = ClientGroupNames.endOfClient(consumer(process));
        return ends.contains(end) ? end : ClientGroupNames.UNGROUPED;
    }

    /** Returns the names at which the links of all clients start. */
    public Set<String> ends() {
        return Set.copyOf(ends);
    }

    /** Returns the index of the first invocation with a client id, or {@code otherwise} if there is none. */
    public long firstEvent(String clientId, long otherwise) {
        return firstEvents.getOrDefault(ofClientId(clientId), otherwise);
    }

    /** Returns the name of a process that sends, or runs transactions. */
    public String producer(long process) {
        return name("producer", process);
    }

    /** Returns the name of the producer with a number, as in the field {@code producer} of a send. */
    public String producerInstance(long producer) {
        return byProducer.getOrDefault(producer, "producer instance " + producer);
    }

    /** Returns the name of a process that reads. */
    public String consumer(long process) {
        return name("consumer", process);
    }

    /** Returns the name of the process that performs an operation. A transaction belongs to its producer. */
    public String of(OperationKind operation, long process) {
        return switch (operation) {
            case SEND, TXN, INIT_TRANSACTIONS, FLUSH -> producer(process);
            case POLL, ASSIGN, SUBSCRIBE, END_OFFSETS, COMMIT, REBALANCE, ACKNOWLEDGE, READ_COMPLETE ->
                consumer(process);
            case REPLICA_READ, OPEN_TRANSACTIONS, COMMITTED_OFFSETS, CRASH, OTHER -> name("client", process);
        };
    }

    private String name(String role, long process) {
        String name = byProcess.get(process);
        return name == null ? role + " " + process : name;
    }
}
