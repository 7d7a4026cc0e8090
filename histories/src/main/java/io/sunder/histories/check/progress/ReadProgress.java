package io.sunder.histories.check.progress;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import it.unimi.dsi.fastutil.ints.Int2ObjectLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectLinkedOpenHashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Tracks whether each consumer and each group advances in each of its partitions. The members of a group share one
 * position per partition, so a stall survives rebalances, and includes a partition that is assigned to no member.
 */
final class ReadProgress {
    /** A reader's polls count as attempts at most this often, so that the cost does not grow with their rate. */
    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final QuietPeriod period;
    private final ClientNames clients;
    private final IntFunction<PartitionActivity> partitions;
    private final Service deliveries;
    private final Long2ObjectLinkedOpenHashMap<Reader> readers = new Long2ObjectLinkedOpenHashMap<>();
    private final Map<String, Map<Integer, ReadPosition>> groups = new LinkedHashMap<>();
    private Assignment assignment = Assignment.ASSIGN;
    private boolean resetsToEarliest;

    private static final class Reader {
        /** The group's name, which may be an empty string; absent for manual assignment. */
        private final Optional<String> group;

        private final Set<String> topics = new HashSet<>();
        private final Int2ObjectLinkedOpenHashMap<ReadPosition> positions = new Int2ObjectLinkedOpenHashMap<>(0);
        private final PollLoad load = new PollLoad();
        private int partitionsMatched;
        private long nextSampleNanos;
        private boolean rebalanced;

        Reader(Optional<String> group) {
            this.group = group;
        }
    }

    ReadProgress(QuietPeriod period, ClientNames clients, IntFunction<PartitionActivity> partitions) {
        this.clients = clients;
        this.period = period;
        this.partitions = partitions;
        this.deliveries = new Service(period);
    }

    /** Sets how consumers get their partitions and their first positions if the history does not record it. */
    void setContract(Contract contract) {
        assignment = contract.assignment();
        resetsToEarliest = contract.resetsToEarliest();
    }

    void assigned(Event event) {
        Reader before = readers.get(event.process());
        terminated(event.process());
        Reader reader = new Reader(Optional.empty());
        readers.put(event.process(), reader);
        for (int i = 0; i < event.partitionCount(); i++) {
            int partition = event.partition(i);
            if (before != null && before.group.isEmpty() && before.positions.containsKey(partition)) {
                reader.positions.put(partition, before.positions.get(partition));
            }
            ReadPosition position = position(reader, event.process(), partition);
            if (event.seekToBeginning()) {
                position.seekToBeginning();
            }
        }
    }

    void subscribed(Event event) {
        terminated(event.process());
        Reader member = member(event);
        for (int i = 0; i < event.partitionCount(); i++) {
            member.topics.add(partitions.apply(event.partition(i)).name());
        }
    }

    void rebalanced(Event event) {
        Reader known = readers.get(event.process());
        Reader member = known != null ? known : member(event);
        member.rebalanced = true;
        member.load.rebalanced();
        for (int i = 0; i < event.partitionCount(); i++) {
            ReadPosition position = position(member, event.process(), event.partition(i));
            if (event.endOffset(i) == Event.REVOKED) {
                position.revokedFrom(event.process(), member.load);
            } else {
                position.assignedBy(event);
                if (event.endOffset(i) != Event.UNKNOWN_OFFSET) {
                    position.moveTo(event.endOffset(i));
                } else if (resetsToEarliest) {
                    position.startsWithinLog();
                }
            }
        }
    }

    void terminated(long process) {
        Reader reader = readers.remove(process);
        if (reader != null) {
            reader.positions.values().forEach(position -> position.revokedFrom(process, reader.load));
        }
    }

    /** Records a completed poll, which may be part of a transaction. All partition ids are below {@code count}. */
    void polled(Event event, OpenOperation operation, int count) {
        Reader reader = readers.get(event.process());
        if (reader == null && assignment != Assignment.ASSIGN) {
            reader = member(event);
        }
        // A transaction that does not list the result of its poll may have received records.
        boolean resultKnown = operation.kind() == OperationKind.POLL || (event.polls() && event.hasPollResults());
        if (reader != null && resultKnown) {
            reader.load.polled(event, partitions);
        }
        if (reader != null && resultKnown && event.time() >= reader.nextSampleNanos) {
            reader.nextSampleNanos = event.time() + SAMPLE_INTERVAL_NANOS;
            matchTopics(reader, event.process(), count);
            for (ReadPosition position : reader.positions.values()) {
                position.polled(event, operation.invokeTime(), reader.rebalanced, reader.load.isBusy());
            }
        }
        for (int group = 0; group < event.groups(); group++) {
            deliveries.succeeded(event.time());
            int partition = event.groupPartition(group);
            long lastOffset = event.groupLastOffset(group);
            partitions.apply(partition).read(lastOffset, event.index());
            if (reader != null) {
                position(reader, event.process(), partition)
                        .delivered(lastOffset, event, reader.group.isEmpty() || assignment != Assignment.SHARE);
            }
        }
        for (int i = 0; reader != null && i < event.partitionCount(); i++) {
            position(reader, event.process(), event.partition(i)).passed(event.endOffset(i), event);
        }
    }

    /** Adds the partitions of a member's topics that have appeared since the last call. */
    private void matchTopics(Reader member, long process, int count) {
        for (; !member.topics.isEmpty() && member.partitionsMatched < count; member.partitionsMatched++) {
            String name = partitions.apply(member.partitionsMatched).name();
            if (member.topics.contains(name) || member.topics.contains(PartitionName.topicOf(name))) {
                position(member, process, member.partitionsMatched);
            }
        }
    }

    /** Adds a member. If there is only one group, an event without a group name refers to it. */
    private Reader member(Event event) {
        String name = groups.size() == 1 && (event.groupName().isEmpty() || groups.containsKey(""))
                ? groups.keySet().iterator().next()
                : event.groupName();
        groups.computeIfAbsent(name, unused -> new TreeMap<>());
        Reader member = new Reader(Optional.of(name));
        readers.put(event.process(), member);
        return member;
    }

    private ReadPosition position(Reader reader, long process, int partition) {
        ReadPosition position = reader.positions.get(partition);
        if (position == null) {
            position = reader.group
                    .map(name -> groupPosition(name, partition))
                    .orElseGet(() -> new ReadPosition(clients.consumer(process), partitions.apply(partition), period));
            reader.positions.put(partition, position);
        }
        return position;
    }

    private ReadPosition groupPosition(String name, int partition) {
        String description = name.isEmpty() ? "the group" : "group " + name;
        return groups.computeIfAbsent(name, unused -> new TreeMap<>())
                .computeIfAbsent(partition, id -> new ReadPosition(description, partitions.apply(id), period));
    }

    /** Returns whether a reader advances through offsets of a partition that have no records for it. */
    boolean isPassing(String partition) {
        return Stream.concat(groups.values().stream(), readers.values().stream().map(reader -> reader.positions))
                .flatMap(positions -> positions.values().stream())
                .anyMatch(position -> position.isPassing(partition));
    }

    List<StalledService> stalls() {
        return Stream.concat(
                        groups.values().stream()
                                .flatMap(group -> group.values().stream())
                                .flatMap(position -> position.stall(deliveries).stream())
                                .map(StalledService::asStallOfGroup),
                        readers.values().stream()
                                .filter(reader -> reader.group.isEmpty())
                                .flatMap(reader -> reader.positions.values().stream())
                                .flatMap(position -> position.stall(deliveries).stream()))
                .toList();
    }
}
