package io.sunder.extension.assess;

import static io.sunder.extension.assess.Settings.SOUND_COUNT;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.workload.Workload;
import java.util.Set;

/** A setting or a use of Kafka that the general failures miss. Each has a failure that aims at it. */
enum Weakness {
    /** The committed offsets have fewer replicas than Kafka's default. */
    FEW_OFFSET_REPLICAS("coordinator-disk-lost"),
    /** A producer uses transactions, or their log has fewer replicas than Kafka's default. */
    TRANSACTIONS("transaction-coordinator-crash"),
    /** The consumer's library commits its offsets. */
    AUTO_COMMIT("consumer-stalls"),
    /** A replica outside the ISR may become leader. */
    UNCLEAN_ELECTIONS("stale-replica-returns"),
    /** The producer waits for responses, but the broker cannot recognize its retries. */
    NO_IDEMPOTENCE("requests-retried");

    /** The most requests in flight with which the Java client stays idempotent. */
    private static final int MAX_IDEMPOTENT_REQUESTS = 5;

    final String failure;

    Weakness(String failure) {
        this.failure = failure;
    }

    /** Returns whether a configuration with a single topic has this weakness. */
    boolean isIn(Configuration configuration) {
        Scenario scenario = configuration.scenario();
        Settings settings = new Settings(scenario);
        return switch (this) {
            case FEW_OFFSET_REPLICAS -> settings.lowest(Settings.OFFSETS_REPLICAS) < SOUND_COUNT;
            case TRANSACTIONS -> configuration.has(Property.TRANSACTIONS) || hasSmallTransactionLog(settings);
            case AUTO_COMMIT -> ClientDefaults.autoCommits(scenario.workload().get(Workload.CONSUMER));
            case UNCLEAN_ELECTIONS -> scenario.topics().get(0).replicationFactor() > 1 && electsUncleanly(settings);
            case NO_IDEMPOTENCE -> !settings.ofProducer("acks").equals("0") && !isIdempotent(settings);
        };
    }

    /**
     * Returns whether the transaction log has few replicas, but can be used. Nobody uses a log that cannot be created,
     * or that cannot reach its minimum ISR.
     */
    private static boolean hasSmallTransactionLog(Settings settings) {
        long replicas = settings.lowest(Settings.TRANSACTION_REPLICAS);
        return replicas < SOUND_COUNT
                && replicas <= settings.scenario().cluster().brokers()
                && replicas >= settings.highest(Settings.TRANSACTION_MIN_ISR);
    }

    private static boolean electsUncleanly(Settings settings) {
        String ofTopic = settings.scenario().topics().get(0).config().get(Settings.UNCLEAN);
        return ofTopic != null
                ? Boolean.parseBoolean(ofTopic)
                : settings.ofNodes(Settings.UNCLEAN).stream().anyMatch(Boolean::parseBoolean);
    }

    private static boolean isIdempotent(Settings settings) {
        return Boolean.parseBoolean(settings.ofProducer("enable.idempotence"))
                && Set.of("all", "-1").contains(settings.ofProducer("acks"))
                && !settings.ofProducer("retries").equals("0")
                && Long.parseLong(settings.ofProducer("max.in.flight.requests.per.connection"))
                        <= MAX_IDEMPOTENT_REQUESTS;
    }
}
