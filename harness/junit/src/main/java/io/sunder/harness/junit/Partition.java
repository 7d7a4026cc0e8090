package io.sunder.harness.junit;

/**
 * A partition of a topic. Its roles are resolved when a fault is injected; {@link Cluster} tells who has them now.
 *
 * @param number from 0
 */
public record Partition(String topic, int number) {

    /** Returns the leader. */
    public Nodes leader() {
        return NodeRole.of("leader", this);
    }

    /** Returns one follower, chosen by the seed. */
    public Nodes follower() {
        return NodeRole.of("follower", this);
    }

    /** Returns one follower in the ISR, chosen by the seed. */
    public Nodes inSyncFollower() {
        return NodeRole.of("isr-follower", this);
    }

    /** Returns all followers. */
    public Nodes followers() {
        return NodeRole.of("followers", this);
    }

    /** Returns a name such as {@code orders-0}. */
    @Override
    public String toString() {
        return topic + "-" + number;
    }
}
