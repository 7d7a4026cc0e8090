package io.sunder.histories.history;

import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What is known about the clients of the tool that a history was imported from, as fields of a {@link Contract}. They
 * are the defaults for a header whose {@code imported.from} names the tool.
 */
public final class SourceProfile {
    /** The name of Jepsen's Kafka workload. A history in EDN that has no header comes from it. */
    public static final String JEPSEN = "jepsen";

    private SourceProfile() {}

    /** Returns the fields in which a tool's clients differ from {@link Contract#strictest}, if any are known. */
    public static ObjectNode contractFields(String tool) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        switch (tool) {
            // Jepsen generates operations of several steps, and listens for rebalances, only if it uses transactions.
            case JEPSEN ->
                Stream.of(
                                ClientTrait.LOGS_REBALANCES,
                                ClientTrait.REWINDS_AFTER_ABORT,
                                ClientTrait.TRANSACTIONAL_BATCHES)
                        .forEach(trait -> fields.put(trait.json(), true));
            case "kafka-verifiable" -> fields.put("retries", false);
            default -> {}
        }
        return fields;
    }

    /** Returns the header that a history of Jepsen is read with. Such a history has no recognizable final read. */
    public static ObjectNode jepsenHeader() {
        ObjectNode header = JsonNodeFactory.instance.objectNode().put("format", HistoryHeader.FORMAT);
        header.putObject("expect").put("final-read", false);
        header.putObject("imported").put("from", JEPSEN);
        return header;
    }
}
