package io.sunder.workloads.workload;

import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.GroupProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Derives the longest stall after the last heal that a run's settings explain. A client may have to wait for one
 * timeout that started before the heal, and then for a request, its backoffs and fresh metadata. The sum is doubled,
 * because one client can wait for another: a group member for a transaction that holds back its offsets, for example.
 */
public final class StallLimit {
    private static final String ABORT_INTERVAL = "transaction.abort.timed.out.transaction.cleanup.interval.ms";
    private static final long DEFAULT_ABORT_INTERVAL_MS = 10_000;

    /** The brokers' default session timeout for members of share groups, and of groups with the consumer protocol. */
    private static final long DEFAULT_SESSION_TIMEOUT_MS = 45_000;

    /** The timeout of a leader's requests to the share coordinator. No setting changes it. */
    private static final long SHARE_STATE_TIMEOUT_MS = 30_000;

    private static final List<String> RETRY_DELAYS = List.of(
            CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG,
            CommonClientConfigs.METADATA_MAX_AGE_CONFIG,
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG,
            ProducerConfig.LINGER_MS_CONFIG,
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG);

    private StallLimit() {}

    /** Returns the limit for a workload on brokers with the given properties. */
    public static Duration of(WorkloadSettings settings, Map<String, String> brokerProperties) {
        Map<String, Object> producer = settings.producerProperties();
        Map<String, Object> consumer = ClientDefaults.member("", "", settings.consumerOverrides());
        long timeoutMs = millis(producer, ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 0);
        if (settings.has(TxnWorkload.TRANSACTORS)) {
            Map<String, Object> transactor = settings.transactorProperties();
            timeoutMs = Math.max(
                    timeoutMs,
                    millis(transactor, ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, 0)
                            + millis(brokerProperties, ABORT_INTERVAL, DEFAULT_ABORT_INTERVAL_MS));
        }
        long sessionMs = switch (settings.kind().assignment()) {
            case ASSIGN -> 0;
            case SUBSCRIBE ->
                settings.groupProtocols().stream()
                        .mapToLong(protocol -> protocol == GroupProtocol.CLASSIC
                                ? millis(consumer, ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, DEFAULT_SESSION_TIMEOUT_MS)
                                : millis(
                                        brokerProperties,
                                        "group.consumer.session.timeout.ms",
                                        DEFAULT_SESSION_TIMEOUT_MS))
                        .max()
                        .orElseThrow();
            case SHARE ->
                Math.max(
                        SHARE_STATE_TIMEOUT_MS,
                        millis(brokerProperties, "group.share.session.timeout.ms", DEFAULT_SESSION_TIMEOUT_MS));
        };
        return Duration.ofMillis(Math.max(timeoutMs, sessionMs))
                .plusMillis(Math.max(retryMs(producer), retryMs(consumer)))
                .multipliedBy(2);
    }

    /** Returns the time within which a producer completes a send that it has accepted. */
    public static Duration deliveryTimeout(WorkloadSettings settings) {
        return Duration.ofMillis(millis(settings.producerProperties(), ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 0));
    }

    private static long retryMs(Map<String, Object> client) {
        // If the initial backoff exceeds the maximum, some releases use it anyway.
        return RETRY_DELAYS.stream().mapToLong(name -> millis(client, name, 0)).sum()
                + Math.max(
                        millis(client, CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, 0),
                        millis(client, CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, 0))
                + Math.max(
                        millis(client, CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, 0),
                        millis(client, CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, 0));
    }

    /** Returns a setting, capped so that sums cannot overflow. The client or broker reports an invalid value. */
    private static long millis(Map<String, ?> properties, String name, long defaultMs) {
        try {
            return Math.min(
                    Integer.MAX_VALUE,
                    Long.parseLong(String.valueOf(properties.get(name)).strip()));
        } catch (NumberFormatException e) {
            return defaultMs;
        }
    }
}
