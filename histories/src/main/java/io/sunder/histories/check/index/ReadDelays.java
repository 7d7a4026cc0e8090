package io.sunder.histories.check.index;

import io.sunder.histories.check.index.ReadDelay.Waiter;
import io.sunder.histories.check.position.ObservedGroup;
import io.sunder.histories.check.position.PartitionCursor;
import io.sunder.histories.check.position.PositionSteps;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/**
 * Keeps a {@link ReadDelay} for each cursor, from its start to its end. The members of a group count as one consumer,
 * which keeps waiting during rebalances.
 */
final class ReadDelays implements PositionSteps {
    private final IntFunction<PartitionIndex> partitions;
    private final EventTimes times;
    private final ClientNames clients;
    private final Map<TrackedConsumer, Waiter> consumers = new HashMap<>();
    private final Map<ObservedGroup, Waiter> groups = new HashMap<>();
    private final Map<PartitionCursor, ReadDelay> open = new HashMap<>();
    private List<HarnessPause> pauses = List.of();

    ReadDelays(IntFunction<PartitionIndex> partitions, EventTimes times, ClientNames clients) {
        this.clients = clients;
        this.partitions = partitions;
        this.times = times;
    }

    /** Returns the waiter of a consumer's group or, if it has no group, its own. */
    Waiter waiter(TrackedConsumer consumer) {
        ObservedGroup group = consumer.group().orElse(null);
        Waiter known = group == null ? consumers.get(consumer) : groups.get(group);
        if (known != null) {
            return known;
        }
        return group == null
                ? consumers.computeIfAbsent(
                        consumer, one -> new Waiter(() -> clients.consumer(one.process()), one.group()))
                : groups.computeIfAbsent(group, one -> new Waiter(one::describe, consumer.group()));
    }

    /** Returns the delay of a cursor that has started. */
    ReadDelay of(PartitionCursor cursor) {
        return Objects.requireNonNull(open.get(cursor));
    }

    @Override
    public void started(TrackedConsumer consumer, PartitionCursor cursor, long event) {
        ended(consumer, cursor);
        PartitionIndex index = partitions.apply(cursor.partition());
        ReadDelay delay = new ReadDelay(waiter(consumer), cursor, index.records(), times, event);
        index.readDelays().add(delay);
        open.put(cursor, delay);
    }

    @Override
    public void ended(TrackedConsumer consumer, PartitionCursor cursor) {
        ReadDelay delay = open.remove(cursor);
        if (delay != null) {
            delay.end();
        }
    }

    @Override
    public void polled(TrackedConsumer consumer, Event event, OpenOperation operation) {
        waiter(consumer).polled(event.index(), event.time());
    }

    void faultChanged() {
        open.values().forEach(ReadDelay::faultChanged);
    }

    /** Returns the harness pauses that have been recorded so far. */
    List<HarnessPause> pauses() {
        return pauses;
    }

    void setPauses(List<HarnessPause> recorded) {
        if (recorded.size() > pauses.size()) {
            pauses = recorded;
            open.values().forEach(delay -> delay.paused(recorded));
        }
    }

    /** Ends all periods at the end of the history. */
    void end() {
        open.values().forEach(ReadDelay::end);
    }
}
