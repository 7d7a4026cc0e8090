package io.sunder.histories.history;

/** A figure of the followers that a scenario can limit. Each limit is a duration. */
public enum FollowerLimit {
    /** The age of the oldest record that the leader has and a follower lacks. */
    LAG("max-follower-lag"),
    /** The total time that a follower spends outside the ISR of a partition. */
    OUT_OF_ISR("max-out-of-isr"),
    /** The time from the heal of a follower's fault until it has caught up and is in the ISR. */
    CATCH_UP("max-catch-up");

    /** Stands for the followers that have no limit of their own, beside ids and the names of a scenario. */
    public static final String ALL = "all";

    private final String key;

    FollowerLimit(String key) {
        this.key = key;
    }

    /** Returns its key in a scenario. That in a history's header also has the suffix {@code -ms}. */
    public String key() {
        return key;
    }
}
