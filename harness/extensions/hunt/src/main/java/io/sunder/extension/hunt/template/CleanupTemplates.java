package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.CLEANED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.FREQUENT_CLEANUP;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROUPS;
import static io.sunder.extension.hunt.template.EpisodeProperty.PLAIN;
import static io.sunder.extension.hunt.template.EpisodeProperty.RECREATED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHORT_BROKER_TIMEOUT;
import static io.sunder.extension.hunt.template.FaultTemplate.background;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;
import static io.sunder.extension.hunt.template.FaultTemplates.OFFSETS;
import static io.sunder.extension.hunt.template.FaultTemplates.TXN_STATE;

import io.sunder.extension.kafka.admin.CleanFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The faults of hunts that make brokers clean their logs, and that let a replica or a transaction marker fall behind.
 */
final class CleanupTemplates {
    private static final String NO_TRANSACTIONS = "These clients have no transactions.";

    static final List<FaultTemplate> ALL = List.of(
            background("clean-topic", 100, CLEANED_TOPIC, d -> clean(d, d.topic(), Optional.empty()))
                    .excluding(FaultTemplates.LOST_SETTINGS, RECREATED_TOPIC),
            background("clean-offsets", 70, FREQUENT_CLEANUP, d -> clean(d, OFFSETS, Optional.empty()))
                    .excluding("These clients have no group.", PLAIN),
            background(
                            "clean-txn-state",
                            60,
                            FREQUENT_CLEANUP,
                            d -> clean(d, TXN_STATE, Optional.of(Duration.ofMillis(100))))
                    .excluding(NO_TRANSACTIONS, PLAIN, GROUPS, SHARES),
            // The coordinator times out and resends a marker, which then overtakes the first one.
            background("late-markers", 70, SHORT_BROKER_TIMEOUT, d -> lateMarkers())
                    .excluding(NO_TRANSACTIONS, PLAIN, GROUPS, SHARES),
            hunt("replica-away", 35, CLEANED_TOPIC, CleanupTemplates::absentReplica));

    private CleanupTemplates() {}

    private static Fault clean(EpisodeDraw d, String topic, Optional<Duration> deleteRetention) {
        return new CleanFault(topic, Duration.ofMillis(d.oneOf(100, 300)), deleteRetention);
    }

    /** The delay exceeds the brokers' request timeout by about the time for which a slow transaction is open. */
    private static Fault lateMarkers() {
        return new LinkFault(
                FrameEffect.delay(
                        new FrameFilter("WriteTxnMarkers", 1, 0, "", "", "", 35),
                        new Delay(Duration.ofMillis(800), Duration.ofMillis(200))),
                Direction.REQUEST,
                new LinkFault.OfGroup(LinkGroup.FETCH, Optional.empty()));
    }

    /** The broker leaves every ISR, so that the high watermark, which bounds all cleanup, passes its log. */
    private static Fault absentReplica(EpisodeDraw d) {
        return d.oneOf(new StopFault(d.broker), NetworkPartitionFault.isolate(d.broker, new Cut(), false));
    }
}
