package io.sunder.histories.check.index;

/** A consumer group or share group and its membership. */
public final class ObservedGroup {
    String name;
    int members;
    long changedAt = Records.NONE;
    boolean rebalancesRecorded;
    boolean commits;

    /** Whether a member's client library commits by itself. The history then lacks these commits. */
    boolean autoCommits;

    /** Whether a member starts at the log start offset if the group has no committed offset. */
    boolean resetsToEarliest;

    /** Whether each operation of a member lists the rebalances between its polls. */
    boolean logsRebalances;

    ObservedGroup(String name) {
        this.name = name;
    }

    void joined(long event) {
        members++;
        changedAt = event;
    }

    void left(long event) {
        members--;
        changedAt = event;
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

    /** Returns whether a member's client library commits by itself. */
    public boolean autoCommits() {
        return autoCommits;
    }
}
