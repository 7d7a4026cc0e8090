package io.sunder.histories.check.index;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Turns each {@code read-complete} operation into a {@link PartitionFinalRead} of the partitions that it names. The
 * name of a topic stands for its partitions.
 */
public final class DeclaredReads {
    private final IntFunction<PartitionIndex> partitions;
    private final Int2ObjectOpenHashMap<Declarations> byPartition = new Int2ObjectOpenHashMap<>();

    /** The partitions that a send or a poll has named. Every pass of a multi-pass check sees all of them. */
    private final BitSet used = new BitSet();

    private final Map<String, IntList> usedByTopic = new HashMap<>();

    /** Describes the first declaration that names something without records. */
    private Optional<String> stray = Optional.empty();

    private boolean trusted = true;

    private static final class Declarations {
        private final List<PartitionFinalRead> reads = new ArrayList<>(1);

        /** For each row that had been seen before a read and that it did not return, the end of the first such read. */
        private final Int2LongOpenHashMap lacked = new Int2LongOpenHashMap(0);

        private long lastInvokeEvent;

        /** What became of the last declaration, unless it has succeeded. */
        private Optional<String> failure = Optional.empty();
    }

    DeclaredReads(IntFunction<PartitionIndex> partitions) {
        this.partitions = partitions;
    }

    void use(int partition) {
        if (!used.get(partition)) {
            used.set(partition);
            usedByTopic
                    .computeIfAbsent(
                            PartitionName.topicOf(partitions.apply(partition).name()), any -> new IntArrayList())
                    .add(partition);
        }
    }

    /** Discards the reads so far and all later ones, because their polls may be missing from the history. */
    void distrust() {
        trusted = false;
        byPartition.values().forEach(all -> all.reads.clear());
    }

    /** Processes the invocation or the completion of a declaration. */
    void onEvent(Event event, long invokeEvent) {
        if (event.type() == EventType.OK && event.partitionCount() == 0) {
            stray = stray.or(() -> Optional.of("event " + invokeEvent + " names no partition"));
        }
        for (int i = 0; i < event.partitionCount(); i++) {
            int id = event.partition(i);
            String name = partitions.apply(id).name();
            IntList named = used.get(id) ? IntList.of(id) : usedByTopic.getOrDefault(name, IntList.of(id));
            named.forEach(partition -> declare(partition, event, invokeEvent));
            if (event.type() == EventType.OK && !used.get(named.getInt(0)) && stray.isEmpty()) {
                stray = Optional.of("event " + invokeEvent + " names " + name + ", which has no records");
            }
        }
    }

    private void declare(int partition, Event event, long invokeEvent) {
        Declarations all = byPartition.computeIfAbsent(partition, any -> new Declarations());
        all.lastInvokeEvent = invokeEvent;
        all.failure = switch (event.type()) {
            case OK -> Optional.empty();
            case INVOKE -> Optional.of("never completed");
            case FAIL, INFO ->
                Optional.of("did not succeed" + event.error().map(": "::concat).orElse(""));
        };
        if (all.failure.isPresent() || !trusted) {
            return;
        }
        Records records = partitions.apply(partition).records();
        long highestOffset = -1;
        for (int row = 0; row < records.size(); row++) {
            long seenEvent = records.firstSeen(row);
            if (records.lastRead(row) > invokeEvent) {
                highestOffset = Math.max(highestOffset, records.offset(row));
            } else if (seenEvent != Records.NONE && seenEvent < invokeEvent) {
                all.lacked.putIfAbsent(row, event.index());
            }
        }
        all.reads.add(PartitionFinalRead.declared(event.process(), invokeEvent, event.index(), highestOffset + 1));
    }

    /** Returns the reads of a partition that have succeeded, in order of completion. */
    public List<PartitionFinalRead> of(int partition) {
        return byPartition.containsKey(partition) ? byPartition.get(partition).reads : List.of();
    }

    /** Returns whether any read that began after an event has succeeded. */
    boolean anyAfter(long event) {
        return byPartition.values().stream()
                .flatMap(all -> all.reads.stream())
                .anyMatch(read -> read.seekEvent() > event);
    }

    /**
     * Returns why the declarations do not show what a partition has kept, although they were meant to.
     *
     * @param finalReadEvent the start of the partition's complete final read, or {@link Records#NONE}
     */
    public Optional<String> defect(int partition, long finalReadEvent) {
        Declarations all = byPartition.get(partition);
        if (all == null) {
            return stray.filter(any -> used.get(partition) && finalReadEvent == Records.NONE)
                    .map(why -> "is not named by a read-complete, and that of " + why);
        } else if (all.failure.isPresent() && all.lastInvokeEvent > finalReadEvent) {
            return Optional.of("has a read-complete (event " + all.lastInvokeEvent + ") that " + all.failure.get());
        }
        Records records = partitions.apply(partition).records();
        return all.lacked
                .keySet()
                .intStream()
                .filter(row -> records.lastRead(row) > all.lacked.get(row))
                .sorted()
                .mapToObj(row -> "has a read-complete (event " + all.lacked.get(row)
                        + ") that lacks a record which event " + records.lastRead(row) + " has read")
                .findFirst();
    }
}
