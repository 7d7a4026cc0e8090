package io.sunder.workloads.client;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;

/**
 * The ways in which one member of a group differs from the others.
 *
 * @param number distinguishes static members (KIP-345); a member's replacement has the same number
 * @param protocol the member's group protocol, or empty if the configured properties decide
 */
public record MemberIdentity(int number, Optional<GroupProtocol> protocol) {
    /** The properties that only members with the classic protocol accept. */
    private static final Set<String> CLASSIC_ONLY = Set.of(
            ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG,
            ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG,
            ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG);

    /** Returns the configured properties with the member's own instance id, and with only those of its protocol. */
    public Map<String, String> properties(Map<String, String> configured) {
        Map<String, String> properties = new HashMap<>(configured);
        properties.computeIfPresent(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, (name, id) -> id + "-" + (number + 1));
        protocol.ifPresent(own -> {
            properties.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, own.name().toLowerCase(Locale.ROOT));
            properties
                    .keySet()
                    .removeAll(
                            own == GroupProtocol.CLASSIC
                                    ? Set.of(ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG)
                                    : CLASSIC_ONLY);
        });
        return properties;
    }
}
