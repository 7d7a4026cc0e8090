package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.ANY;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROUPS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;

import io.sunder.extension.simulation.fault.PreemptFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import java.time.Duration;
import java.util.List;

/** The faults of a simulated hunt that slow one kind of Kafka's threads, so that the others overtake it. */
public final class ThreadTemplates {
    private static final String METADATA = "*metadata-loader*";
    private static final String REQUESTS = "*request-handler*";
    private static final String FETCHERS = "ReplicaFetcherThread*";
    private static final String NETWORK = "*network-thread*";
    private static final String SCHEDULERS = "*scheduler*";
    private static final String CHANNELS = "*channel-manager*";
    private static final String TXN_LOADER = "transaction-log-manager*";

    /** The event processors of the group coordinator, and {@code group-metadata-manager} before Kafka 4.0. */
    private static final String GROUP_COORDINATOR = "group-*";

    private static final String COORDINATOR_CLASSES = "*.coordinator.*";

    /** The patterns of the thread names that these faults rely on. */
    public static final List<String> THREADS =
            List.of(METADATA, REQUESTS, FETCHERS, NETWORK, SCHEDULERS, CHANNELS, TXN_LOADER, GROUP_COORDINATOR);

    static final List<FaultTemplate> SIMULATED = List.of(
            FaultTemplate.hunt("slow-thread", 10, ANY, ThreadTemplates::slowAnywhere),
            FaultTemplate.hunt(
                    "slow-coordinator",
                    12,
                    COORDINATED,
                    d -> slowEverywhere(d, GROUP_COORDINATOR, COORDINATOR_CLASSES)),
            FaultTemplate.hunt("share-race", 30, SHARES, d -> slowEverywhere(d, "*", "*.share.*")),
            FaultTemplate.chain("group-race", 55, GROUPS, d -> EventTemplates.failoverRace(d, "OffsetCommit")),
            FaultTemplate.chain(
                    "txn-race", 30, TXNS, d -> EventTemplates.failoverRace(d, d.oneOf("EndTxn", "TxnOffsetCommit"))));

    private ThreadTemplates() {}

    private static Fault slowAnywhere(EpisodeDraw d) {
        String threads = d.oneOf(METADATA, METADATA, REQUESTS, FETCHERS, NETWORK, NETWORK, SCHEDULERS, CHANNELS);
        return new PreemptFault(d.broker, d.oneOf(3, 10, 30), Duration.ofMillis(d.oneOf(50, 200, 800)), threads, "*");
    }

    private static Fault slowEverywhere(EpisodeDraw d, String threads, String classes) {
        return new PreemptFault(
                FaultTemplates.BROKERS, d.oneOf(3, 10, 30), Duration.ofMillis(d.oneOf(50, 200, 800)), threads, classes);
    }

    /** Holds the thread with which a new coordinator reads its partition, so that the log changes meanwhile. */
    static Fault slowLoader(EpisodeDraw d, Selector broker, String partition) {
        String threads = partition.equals(EventTemplates.TXN_STATE) ? TXN_LOADER : SCHEDULERS;
        return new PreemptFault(broker, d.oneOf(50, 100), Duration.ofMillis(400), threads, COORDINATOR_CLASSES);
    }

    /** Holds a thread that calls a coordinator, or that belongs to one, in the coordinator's code. */
    static Fault slowInCoordinator(EpisodeDraw d, Selector broker) {
        String threads = d.oneOf(METADATA, METADATA, METADATA, REQUESTS, "*coordinator*");
        return new PreemptFault(broker, d.oneOf(50, 100, 100), Duration.ofMillis(300), threads, COORDINATOR_CLASSES);
    }
}
