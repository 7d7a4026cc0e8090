package io.sunder.harness.junit;

import java.util.Map;
import java.util.Optional;

/**
 * A committed record, as text. Bytes that are not UTF-8 are a number if there are 4 or 8 of them, and otherwise
 * hexadecimal.
 *
 * @param key empty if it is null
 * @param value empty if it is null
 */
public record TopicRecord(
        Partition partition, long offset, Optional<String> key, Optional<String> value, Map<String, String> headers) {

    public TopicRecord {
        headers = Map.copyOf(headers);
    }
}
