package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import it.unimi.dsi.fastutil.ints.IntSet;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Starts and ends the {@link ReadDelay} of each consumer in each partition. The members of a group count as one
 * consumer, which is positioned when the partition is first assigned, and keeps waiting during rebalances.
 */
final class ReadDelays {
    private final IntFunction<PartitionIndex> partitions;
    private final Groups groups;
    private final EventTimes times;
    private final ClientNames clients;
    private final Long2ObjectOpenHashMap<Consumer> byProcess = new Long2ObjectOpenHashMap<>();
    private final Map<ObservedGroup, Consumer> byGroup = new HashMap<>();
    private List<HarnessPause> pauses = List.of();

    /** A consumer with manual assignment, or a group. */
    final class Consumer {
        private final ReadDelay.Waiter name;

        private final Int2ObjectOpenHashMap<ReadDelay> delays = new Int2ObjectOpenHashMap<>(0);
        private long lastPollEvent = Records.NONE;
        private long lastPollNanos;
        private long subscribedEvent = Long.MAX_VALUE;

        private Consumer(ReadDelay.Waiter name) {
            this.name = name;
        }

        /**
         * Returns the delay for one partition of a poll. Without rebalance events, a group waits from its subscription
         * on.
         */
        ReadDelay delay(Event poll, int group) {
            int partition = poll.groupPartition(group);
            ReadDelay delay = delays.get(partition);
            return delay == null
                    ? start(partition, Event.UNKNOWN_OFFSET, Math.min(subscribedEvent, poll.index()))
                    : delay;
        }

        private ReadDelay start(int partition, long offset, long event) {
            end(partition);
            PartitionIndex index = partitions.apply(partition);
            ReadDelay delay = new ReadDelay(name, index.records(), times, offset, event);
            index.readDelays().add(delay);
            delays.put(partition, delay);
            return delay;
        }

        private void end(int partition) {
            ReadDelay delay = delays.remove(partition);
            if (delay != null) {
                delay.end(lastPollEvent, lastPollNanos);
            }
        }

        void polled(long event, long nanos) {
            lastPollEvent = event;
            lastPollNanos = nanos;
        }
    }

    ReadDelays(IntFunction<PartitionIndex> partitions, Groups groups, EventTimes times, ClientNames clients) {
        this.clients = clients;
        this.partitions = partitions;
        this.groups = groups;
        this.times = times;
    }

    /** Returns the consumer that a process is, or is a member of. */
    Consumer consumer(long process) {
        ObservedGroup group = groups.any() ? groups.joinedBy(process).orElse(null) : null;
        if (group != null) {
            return byGroup.computeIfAbsent(
                    group, unused -> new Consumer(new ReadDelay.Waiter(group::describe, Optional.of(group))));
        }
        Consumer consumer = byProcess.get(process);
        if (consumer == null) {
            consumer = new Consumer(new ReadDelay.Waiter(() -> clients.consumer(process), Optional.empty()));
            byProcess.put(process, consumer);
        }
        return consumer;
    }

    /**
     * Processes an assignment or a subscription. Without a seek, a partition that stays assigned keeps its position.
     */
    void assigned(Event event) {
        Consumer consumer = consumer(event.process());
        boolean assigns = event.kind() == OperationKind.ASSIGN;
        IntSet ended = new IntOpenHashSet(assigns || event.seekToBeginning() ? consumer.delays.keySet() : IntSet.of());
        for (int i = 0; assigns && i < event.partitionCount(); i++) {
            if (!ended.remove(event.partition(i)) || event.seekToBeginning()) {
                consumer.start(event.partition(i), event.seekToBeginning() ? 0 : Event.UNKNOWN_OFFSET, event.index());
            }
        }
        ended.forEach(consumer::end);
        if (!assigns && (consumer.subscribedEvent == Long.MAX_VALUE || event.seekToBeginning())) {
            consumer.subscribedEvent = event.index();
        }
    }

    void rebalanced(Event event) {
        Consumer group = consumer(event.process());
        for (int i = 0; i < event.partitionCount(); i++) {
            if (event.endOffset(i) != Event.REVOKED && !group.delays.containsKey(event.partition(i))) {
                group.start(event.partition(i), event.endOffset(i), event.index());
            }
        }
    }

    void faultChanged() {
        consumers().forEach(consumer -> consumer.delays.values().forEach(ReadDelay::faultChanged));
    }

    /** Returns the harness pauses that have been recorded so far. */
    List<HarnessPause> pauses() {
        return pauses;
    }

    void setPauses(List<HarnessPause> recorded) {
        if (recorded.size() > pauses.size()) {
            pauses = recorded;
            consumers().forEach(consumer -> consumer.delays.values().forEach(delay -> delay.paused(recorded)));
        }
    }

    /** Ends all periods at the end of the history. */
    void end() {
        consumers()
                .forEach(consumer -> consumer.delays
                        .values()
                        .forEach(delay -> delay.end(consumer.lastPollEvent, consumer.lastPollNanos)));
    }

    private Stream<Consumer> consumers() {
        return Stream.concat(byProcess.values().stream(), byGroup.values().stream());
    }
}
