package io.sunder.histories.check.progress;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The sends to one partition, and what is known about the records that it can deliver. */
final class PartitionActivity {
    private final QuietPeriod period;
    private final ClientNames clients;
    private final int id;
    private final String name;
    private final Service acknowledgements;

    /** The leader's responses to end offset requests. */
    private final Service endOffsets;

    private final Attempts sends;
    private final Map<Long, Attempts> byProducer = new LinkedHashMap<>();

    /** The processes whose sends name no producer, from their first failure to their next acknowledgement. */
    private final Map<Long, Attempts> byProcess = new LinkedHashMap<>();

    /** Index of the first acknowledgement of the newest producer, which may have replaced an older one. */
    private long newestProducerEvent = -1;

    private boolean hasAccepted;
    private long lowestOffset = Long.MAX_VALUE;
    private long highestOffset = Event.UNKNOWN_OFFSET;
    private long highestReadOffset = Event.UNKNOWN_OFFSET;
    private long highestReadEvent = -1;
    private long availableOffset = Event.UNKNOWN_OFFSET;
    private long availableEvent = -1;

    PartitionActivity(QuietPeriod period, ClientNames clients, int id, String name) {
        this.clients = clients;
        this.period = period;
        this.id = id;
        this.name = name;
        this.acknowledgements = new Service(period);
        this.endOffsets = new Service(period);
        this.sends = new Attempts(period);
    }

    int id() {
        return id;
    }

    String name() {
        return name;
    }

    Service acknowledgements() {
        return acknowledgements;
    }

    Service endOffsets() {
        return endOffsets;
    }

    void acknowledged(Event event, long producer, long offset) {
        hasAccepted = true;
        acknowledgements.succeeded(event.time());
        sends.advanced(event.time());
        exists(offset);
        if (producer != Event.UNKNOWN_PRODUCER) {
            Attempts attempts = byProducer.get(producer);
            if (attempts == null) {
                attempts = new Attempts(period);
                byProducer.put(producer, attempts);
                newestProducerEvent = event.index();
            }
            attempts.advanced(event.time());
        } else if (!byProcess.isEmpty()) {
            byProcess.remove(event.process());
        }
    }

    void failed(Event event, OpenOperation send) {
        sends.failed(send.invokeTime(), event);
        if (send.producer() != Event.UNKNOWN_PRODUCER) {
            byProducer
                    .computeIfAbsent(send.producer(), _ -> new Attempts(period))
                    .failed(send.invokeTime(), event);
        } else if (event.type() == EventType.FAIL) {
            byProcess
                    .computeIfAbsent(event.process(), _ -> new Attempts(period))
                    .failed(send.invokeTime(), event);
        } else {
            byProcess.remove(event.process()); // the client continues as another process
        }
    }

    /** Records the offset of the last record that a poll returned. */
    void read(long offset, long event) {
        exists(offset);
        available(offset, event);
        if (offset >= highestReadOffset || !period.contains(highestReadEvent)) {
            highestReadOffset = offset;
            highestReadEvent = event;
        }
    }

    /** Records that consumers could fetch the record at an offset. What was so before a fault may be truncated. */
    void available(long offset, long event) {
        if (offset >= availableOffset || !period.contains(availableEvent)) {
            availableOffset = offset;
            availableEvent = event;
        }
    }

    private void exists(long offset) {
        if (offset != Event.UNKNOWN_OFFSET) {
            lowestOffset = Math.min(lowestOffset, offset);
            highestOffset = Math.max(highestOffset, offset);
        }
    }

    /** Returns the highest offset that was acknowledged or read. */
    long highestOffset() {
        return highestOffset;
    }

    /** Returns whether the history has the log's first record. Otherwise a consumer may be reading older ones. */
    boolean startsAtZero() {
        return lowestOffset == 0;
    }

    boolean isAvailableFrom(long offset) {
        return availableOffset >= offset && period.contains(availableEvent);
    }

    boolean wasReadFrom(long offset) {
        return highestReadOffset >= offset;
    }

    /** Returns the stall of the partition or else those of its producers, given all partitions' acknowledgements. */
    List<StalledService> stalls(Service allPartitions) {
        Supplier<String> none = () -> name + " acknowledged no send";
        // In a simulation, the machine causes no timeout. It then suffices that the leader answers other requests.
        Optional<StalledService> all = period.isSimulated() && !sends.wereRejected()
                ? sends.stall(id, none, allPartitions, endOffsets)
                : stall(sends, none, allPartitions, allPartitions);
        List<StalledService> stalls = new ArrayList<>();
        byProducer.forEach((producer, attempts) -> stall(
                        attempts, () -> failing(clients.producerInstance(producer)), acknowledgements, allPartitions)
                .filter(stall -> attempts.lastEvent() > newestProducerEvent)
                .ifPresent(stalls::add));
        byProcess.forEach((process, attempts) -> stall(
                        attempts, () -> failing(clients.producer(process)), acknowledgements, allPartitions)
                .ifPresent(stalls::add));
        return all.isEmpty() || stalls.stream().anyMatch(StalledService::isViolation) ? stalls : List.of(all.get());
    }

    /**
     * Sends that time out need {@code peers} whose sends succeed. A slow machine does not cause prompt rejections, so
     * for them any sign of a working cluster suffices. But if the partition has never accepted a send, its settings may
     * be what rejects them.
     */
    private Optional<StalledService> stall(
            Attempts attempts, Supplier<String> description, Service peers, Service allPartitions) {
        if (!attempts.wereRejected()) {
            return attempts.stall(id, description, peers);
        }
        return hasAccepted
                ? attempts.stall(id, description, peers, allPartitions, endOffsets)
                : attempts.stall(id, description);
    }

    private String failing(String client) {
        return "no send of " + client + " to " + name + " was acknowledged";
    }
}
