package io.sunder.histories.check.position;

import io.sunder.histories.check.timeline.EventIndex;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;

/** A consumer group or share group and its membership. */
public final class ObservedGroup {
    String name;
    int members;
    final LongOpenHashSet allMembers = new LongOpenHashSet();
    boolean hadSeveralMembers;
    private boolean commits;
    long changedAt = EventIndex.NONE;
    boolean rebalancesRecorded;
    boolean autoCommits;

    /** The first subscription, or the last one that sought the beginning. */
    long subscribedEvent = EventIndex.NEVER;

    final Int2ObjectOpenHashMap<PartitionCursor> cursors = new Int2ObjectOpenHashMap<>();

    ObservedGroup(String name) {
        this.name = name;
    }

    /** Returns how far the group has come in a partition. */
    public PartitionCursor cursor(int partition) {
        return cursors.computeIfAbsent(partition, PartitionCursor::new);
    }

    /** Returns the id of the group; empty if the history does not name it. */
    public String name() {
        return name;
    }

    /** Returns {@code group NAME}, or {@code the group} if the history does not name it. */
    public String describe() {
        return name.isEmpty() ? "the group" : "group " + name;
    }

    /** Returns whether the history records the group's rebalances. If so, it records all of them. */
    public boolean rebalancesRecorded() {
        return rebalancesRecorded;
    }

    /** Returns whether the history records that a process has subscribed. */
    public boolean hadMember(long process) {
        return allMembers.contains(process);
    }

    /** Notes that a member commits an offset, which the members of a share group cannot do. */
    public void onCommit() {
        commits = true;
    }

    /** Returns whether it has had several members at once, and nothing tells it from a share group. */
    public boolean mayShare() {
        return hadSeveralMembers && !commits && !autoCommits && !rebalancesRecorded;
    }

    /** Returns whether a member's client library commits by itself. The history then lacks these commits. */
    public boolean autoCommits() {
        return autoCommits;
    }
}
