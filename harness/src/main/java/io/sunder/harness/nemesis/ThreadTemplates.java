package io.sunder.harness.nemesis;

import static io.sunder.harness.nemesis.Precondition.ANY;
import static io.sunder.harness.nemesis.Precondition.GROUPS;
import static io.sunder.harness.nemesis.Precondition.TXNS;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.PreemptFault;
import io.sunder.harness.fault.Selector;
import java.time.Duration;
import java.util.List;

/** The faults of a simulated hunt that slow one kind of Kafka's threads, so that the others overtake it. */
final class ThreadTemplates {
    private static final String METADATA = "*metadata-loader*";
    private static final String REQUESTS = "*request-handler*";
    private static final String FETCHERS = "ReplicaFetcherThread*";

    static final List<FaultTemplate> SIMULATED = List.of(
            FaultTemplate.hunt("slow-thread", 8, ANY, ThreadTemplates::slowAnywhere),
            FaultTemplate.chain("group-race", 45, GROUPS, d -> EventTemplates.failoverRace(d, "OffsetCommit")),
            FaultTemplate.chain(
                    "txn-race", 25, TXNS, d -> EventTemplates.failoverRace(d, d.oneOf("EndTxn", "TxnOffsetCommit"))));

    private ThreadTemplates() {}

    private static Fault slowAnywhere(FaultDraw d) {
        String threads = d.oneOf(METADATA, METADATA, REQUESTS, FETCHERS, "*scheduler*", "*channel-manager*");
        return new PreemptFault(d.broker, d.oneOf(3, 10, 30), Duration.ofMillis(d.oneOf(50, 200, 800)), threads, "*");
    }

    /** Holds a thread that calls a coordinator, or that belongs to one, in the coordinator's code. */
    static Fault slowInCoordinator(FaultDraw d, Selector broker) {
        String threads = d.oneOf(METADATA, METADATA, METADATA, REQUESTS, "*coordinator*");
        return new PreemptFault(broker, d.oneOf(50, 100), Duration.ofMillis(800), threads, "*.coordinator.*");
    }
}
