package io.sunder.histories.history.read;

import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.StrictJson;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * A transaction that a partition's leader reports as open (DescribeProducers, KIP-664), and its state at the
 * transaction coordinator, which was requested afterwards.
 *
 * @param partition the topic-partition
 * @param producerId the id that the brokers gave the producer
 * @param startOffset the offset of the transaction's first record in the partition
 * @param coordinated whether the coordinator will still write a marker to the partition
 */
public record OpenTransaction(String partition, long producerId, long startOffset, boolean coordinated) {
    public static ArrayNode toJson(List<OpenTransaction> transactions) {
        return StrictJson.MAPPER.valueToTree(transactions);
    }

    /**
     * Returns the transactions that a successful {@code open-transactions} event lists.
     *
     * @throws MalformedEventException if the value is not a list of transactions
     */
    public static List<OpenTransaction> of(Event event) {
        JsonNode value = event.value()
                .filter(JsonNode::isArray)
                .orElseThrow(() -> new MalformedEventException("the value of open-transactions must be a list"));
        return value.valueStream()
                .map(open -> StrictJson.read(open, "value[]", OpenTransaction.class))
                .toList();
    }
}
