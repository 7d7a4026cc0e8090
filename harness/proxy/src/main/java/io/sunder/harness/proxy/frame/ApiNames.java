package io.sunder.harness.proxy.frame;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;

/** Looks up Kafka APIs by their protocol names, such as {@code Fetch} or {@code AlterPartition}. */
public final class ApiNames {
    /** The APIs whose requests contain a transactional id. Responses never do. */
    public static final List<String> TRANSACTIONAL =
            List.of("Produce", "InitProducerId", "AddPartitionsToTxn", "AddOffsetsToTxn", "TxnOffsetCommit", "EndTxn");

    private ApiNames() {}

    /** Returns the names of all APIs, in the order of their keys. */
    public static List<String> all() {
        return Arrays.stream(ApiKeys.values()).map(api -> api.name).toList();
    }

    /** Returns the canonical spelling of a case-insensitive API name; empty if there is no such API. */
    public static Optional<String> find(String name) {
        return api(name).map(api -> api.name);
    }

    /** Returns the API with a case-insensitive name. */
    public static Optional<ApiKeys> api(String name) {
        return Arrays.stream(ApiKeys.values())
                .filter(api -> api.name.equalsIgnoreCase(name))
                .findFirst();
    }

    /** Returns suggestions for an unknown name: APIs with the same prefix, or else the most common ones. */
    public static List<String> suggestions(String name) {
        String start = name.substring(0, Math.min(3, name.length())).toLowerCase(Locale.ROOT);
        List<String> similar = Arrays.stream(ApiKeys.values())
                .map(api -> api.name)
                .filter(known ->
                        !start.isEmpty() && known.toLowerCase(Locale.ROOT).startsWith(start))
                .sorted()
                .toList();
        return similar.isEmpty()
                ? List.of("Fetch", "Produce", "Metadata", "AlterPartition", "BrokerHeartbeat")
                : similar;
    }

    /** Returns whether the engine can read the partitions from frames of this API. */
    public static boolean supportsPartitionFilter(ApiKeys api) {
        return api == ApiKeys.FETCH || api == ApiKeys.PRODUCE;
    }
}
