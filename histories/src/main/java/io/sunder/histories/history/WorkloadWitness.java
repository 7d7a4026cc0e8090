package io.sunder.histories.history;

/**
 * What a workload must have exercised. A run without any of it has not tested what its scenario says, and is not valid.
 */
public enum WorkloadWitness {
    /** Responses with records of one partition that a broker other than its leader gave to a consumer. */
    FOLLOWER_READS(
            "read",
            "served by followers",
            "follower-read needs consumers, and followers in their racks: add 'racks: [a, b, c]', which also sets"
                    + " replica.selector.class, or use the workload log"),
    /** Transactions whose commit was acknowledged. */
    COMMITTED_TRANSACTIONS("transaction", "committed", "give the transactors time without faults, or raise the rate"),
    /** Records that polls returned to the members of a consumer group or a share group. */
    GROUP_DELIVERIES(
            "record",
            "delivered to group members",
            "the group needs consumers, and enough time without faults to assign their partitions");

    private final String noun;
    private final String participle;
    private final String advice;

    WorkloadWitness(String noun, String participle, String advice) {
        this.noun = noun;
        this.participle = participle;
        this.advice = advice;
    }

    /** Returns what is counted, in the singular, such as {@code read}. */
    public String noun() {
        return noun;
    }

    /** Returns the words that follow the noun, such as {@code served by followers}. */
    public String participle() {
        return participle;
    }

    /** Returns what to change in a scenario whose run has none. */
    public String advice() {
        return advice;
    }

    /** Returns the name used in files, such as {@code follower-reads}. */
    public String json() {
        return ContractJson.jsonName(this);
    }
}
