package io.sunder.workloads.application;

import io.sunder.workloads.client.WorkloadRecords;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import tools.jackson.databind.node.ObjectNode;

/** A committed record of a topic. {@code timestamp} is in milliseconds since the epoch. */
public record StoredRecord(TopicPartition partition, long offset, long timestamp, TextRecord content) {
    /** Returns the number of an input record, or empty if Sunder did not write this record. */
    public Optional<Long> number() {
        return Optional.ofNullable(content.headers().get(WorkloadRecords.NUMBER_HEADER))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    /** Returns the line that the command of {@code expected} gets for this input record. */
    public String json() {
        ObjectNode json = JsonText.MAPPER
                .createObjectNode()
                .put("id", number().orElse(null))
                .put("topic", partition.topic())
                .put("partition", partition.partition())
                .put("offset", offset)
                .put("timestamp", timestamp);
        Map<String, String> headers = new LinkedHashMap<>(content.headers());
        headers.remove(WorkloadRecords.NUMBER_HEADER);
        return new TextRecord(content.key(), content.value(), headers)
                .addTo(json)
                .toString();
    }
}
