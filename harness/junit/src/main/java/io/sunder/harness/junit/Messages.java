package io.sunder.harness.junit;

/** Some requests or responses of one API on a link; see {@link Link#requests(Api)}. Immutable. */
public final class Messages {

    private final ScenarioKeys keys;

    Messages(ScenarioKeys keys) {
        this.keys = keys;
    }

    /** Returns those that contain a partition. Only Produce and Fetch have partitions. */
    public Messages of(Partition partition) {
        return new Messages(keys.with("partition", partition.toString()));
    }

    /** Returns those of the client with a {@code client.id}. */
    public Messages ofClient(String clientId) {
        return new Messages(keys.with("client-id", clientId));
    }

    /**
     * Returns only the next few on each link. Sunder's own workload uses the links of clients too, so first choose a
     * partition or a client.
     */
    public Messages first(int count) {
        boolean narrowed =
                keys.values().containsKey("partition") || keys.values().containsKey("client-id");
        if (String.valueOf(keys.values().get("from")).startsWith("client") && !narrowed) {
            throw new IllegalStateException(
                    "Sunder's own clients may take the first messages; call of(partition) or ofClient(id) before first()");
        }
        return new Messages(keys.with("count", count));
    }

    ScenarioKeys keys() {
        return keys;
    }

    @Override
    public String toString() {
        return keys.toString();
    }
}
