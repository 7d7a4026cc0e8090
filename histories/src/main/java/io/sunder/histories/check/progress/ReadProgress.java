package io.sunder.histories.check.progress;

import io.sunder.histories.check.position.ConsumerPosition;
import io.sunder.histories.check.position.ObservedGroup;
import io.sunder.histories.check.position.PartitionCursor;
import io.sunder.histories.check.position.PositionSteps;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import it.unimi.dsi.fastutil.ints.Int2ObjectLinkedOpenHashMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Tracks whether each consumer and each group advances in each of its partitions. The members of a group share one
 * cursor per partition, so a stall survives rebalances, and includes a partition that is assigned to no member.
 */
final class ReadProgress implements PositionSteps {
    /** A reader's polls count as attempts at most this often, so that the cost does not grow with their rate. */
    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final QuietPeriod period;
    private final ClientNames clients;
    private final IntFunction<PartitionActivity> partitions;
    private final Service deliveries;
    private final IntSupplier partitionCount;
    private final Map<TrackedConsumer, Poller> pollers = new HashMap<>();
    private final Map<PartitionCursor, CursorProgress> ofGroups = new LinkedHashMap<>();
    private final Map<PartitionCursor, CursorProgress> ofConsumers = new LinkedHashMap<>();
    private boolean resetsToEarliest;

    /** A consumer whose assignment is known, and the partitions in which its polls are attempts. */
    private static final class Poller {
        private final Set<String> topics = new HashSet<>();
        private final Int2ObjectLinkedOpenHashMap<CursorProgress> cursors = new Int2ObjectLinkedOpenHashMap<>(0);
        private final PollLoad load = new PollLoad();
        private int partitionsMatched;
        private long nextSampleNanos;
        private boolean rebalanced;
    }

    /** Creates the tracker; all partition ids are below the number that {@code partitionCount} supplies. */
    ReadProgress(
            QuietPeriod period,
            ClientNames clients,
            IntFunction<PartitionActivity> partitions,
            IntSupplier partitionCount) {
        this.clients = clients;
        this.period = period;
        this.partitions = partitions;
        this.partitionCount = partitionCount;
        this.deliveries = new Service(period);
    }

    /** Sets where members start if the history does not record it. */
    void setContract(Contract contract) {
        resetsToEarliest = contract.resetsToEarliest();
    }

    @Override
    public void assigned(TrackedConsumer consumer, Event event) {
        Poller poller = new Poller();
        pollers.put(consumer, poller);
        for (int i = 0; i < event.partitionCount(); i++) {
            if (event.kind() == OperationKind.SUBSCRIBE) {
                poller.topics.add(partitions.apply(event.partition(i)).name());
            } else if (event.kind() == OperationKind.ASSIGN) {
                progress(consumer, poller, event.partition(i));
            }
        }
    }

    @Override
    public void left(TrackedConsumer consumer) {
        Poller poller = pollers.remove(consumer);
        if (poller != null) {
            poller.cursors.values().forEach(cursor -> cursor.revokedFrom(consumer.process(), poller.load));
        }
    }

    @Override
    public void started(TrackedConsumer consumer, PartitionCursor cursor, long event) {
        Optional.ofNullable(cursorsOf(consumer).get(cursor)).ifPresent(CursorProgress::restart);
    }

    @Override
    public void ended(TrackedConsumer consumer, PartitionCursor cursor) {
        ofConsumers.remove(cursor);
    }

    @Override
    public void rebalanced(TrackedConsumer member, Event event) {
        Poller poller = Objects.requireNonNull(pollers.get(member));
        poller.rebalanced = true;
        poller.load.rebalanced();
        for (int i = 0; i < event.partitionCount(); i++) {
            CursorProgress cursor = progress(member, poller, event.partition(i));
            if (event.endOffset(i) == Event.REVOKED) {
                cursor.revokedFrom(event.process(), poller.load);
            } else {
                cursor.assignedBy(event, resetsToEarliest);
            }
        }
    }

    @Override
    public void polled(TrackedConsumer consumer, Event event, OpenOperation operation) {
        Poller poller = pollers.get(consumer);
        // A transaction that does not list the result of its poll has made no attempt.
        if (poller == null || !(operation.kind() == OperationKind.POLL || (event.polls() && event.hasPollResults()))) {
            return;
        }
        poller.load.polled(event, partitions);
        if (event.time() >= poller.nextSampleNanos) {
            poller.nextSampleNanos = event.time() + SAMPLE_INTERVAL_NANOS;
            matchTopics(consumer, poller);
            for (CursorProgress cursor : poller.cursors.values()) {
                cursor.polled(event, operation.invokeTime(), poller.rebalanced, poller.load.isBusy());
            }
        }
        for (int i = 0; i < event.partitionCount(); i++) {
            progress(consumer, poller, event.partition(i)).passed(event.endOffset(i), event);
        }
    }

    @Override
    public void received(TrackedConsumer consumer, ConsumerPosition at, Event poll, int group, long invokeEvent) {
        deliveries.succeeded(poll.time());
        partitions.apply(at.partition()).read(poll.groupLastOffset(group), poll.index());
        Poller poller = pollers.get(consumer);
        if (poller != null) {
            progress(consumer, poller, at.partition())
                    .delivered(poll.groupLastOffset(group), poll, !consumer.inShareGroup());
        }
    }

    /** Adds the partitions of a member's topics that have appeared since the last call. */
    private void matchTopics(TrackedConsumer member, Poller poller) {
        int count = partitionCount.getAsInt();
        for (; !poller.topics.isEmpty() && poller.partitionsMatched < count; poller.partitionsMatched++) {
            String name = partitions.apply(poller.partitionsMatched).name();
            if (poller.topics.contains(name) || poller.topics.contains(PartitionName.topicOf(name))) {
                progress(member, poller, poller.partitionsMatched);
            }
        }
    }

    private Map<PartitionCursor, CursorProgress> cursorsOf(TrackedConsumer consumer) {
        return consumer.group().isPresent() ? ofGroups : ofConsumers;
    }

    private CursorProgress progress(TrackedConsumer consumer, Poller poller, int partition) {
        CursorProgress progress = poller.cursors.get(partition);
        if (progress == null) {
            Optional<ObservedGroup> group = consumer.group();
            String reader = group.map(ObservedGroup::describe).orElseGet(() -> clients.consumer(consumer.process()));
            progress = cursorsOf(consumer)
                    .computeIfAbsent(
                            group.isPresent()
                                    ? group.get().cursor(partition)
                                    : consumer.position(partition).cursor(),
                            cursor -> new CursorProgress(reader, cursor, partitions.apply(partition), period));
            poller.cursors.put(partition, progress);
        }
        return progress;
    }

    /** Returns whether a reader advances through offsets of a partition that have no records for it. */
    boolean isPassing(String partition) {
        return Stream.concat(ofGroups.values().stream(), ofConsumers.values().stream())
                .anyMatch(cursor -> cursor.isPassing(partition));
    }

    List<StalledService> stalls() {
        return Stream.concat(
                        ofGroups.values().stream()
                                .flatMap(cursor -> cursor.stall(deliveries).stream())
                                .map(StalledService::asStallOfGroup),
                        ofConsumers.values().stream().flatMap(cursor -> cursor.stall(deliveries).stream()))
                .toList();
    }
}
