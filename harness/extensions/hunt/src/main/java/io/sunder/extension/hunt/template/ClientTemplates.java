package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.CONSUMER_PROTOCOL;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.LARGE_GROUP_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;
import static io.sunder.extension.hunt.template.EpisodeProperty.SMALL_SEND_BUFFERS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SPARE_BROKER;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;
import static io.sunder.extension.hunt.template.EpisodeProperty.UNCLEAN_ELECTIONS;
import static io.sunder.extension.hunt.template.FaultTemplate.background;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;
import static io.sunder.extension.hunt.template.FaultTemplates.BROKERS;
import static io.sunder.extension.hunt.template.FaultTemplates.CLIENT_LINKS;
import static io.sunder.extension.hunt.template.FaultTemplates.OFFSETS;
import static io.sunder.extension.hunt.template.FaultTemplates.between;
import static io.sunder.extension.hunt.template.FaultTemplates.eitherWay;
import static io.sunder.extension.hunt.template.FaultTemplates.failure;
import static io.sunder.extension.hunt.template.FaultTemplates.intercept;
import static io.sunder.extension.hunt.template.FaultTemplates.shuffle;

import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import io.sunder.harness.link.Throttle;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The faults of hunts that aim at groups, share groups, open transactions, slow requests and unclean elections. */
final class ClientTemplates {
    private static final String SHARE_STATE = "__share_group_state";

    /** The templates for unclean elections agree on the leader that first loses its followers, and then fails. */
    private static final Selector LONE_LEADER = new Selector.ById(1);

    static final List<FaultTemplate> ALL = List.of(
            hunt("rebalance", 12, COORDINATED, d -> blocked(d, "JoinGroup", "SyncGroup", "Heartbeat", "OffsetFetch")),
            hunt("group-heartbeat", 20, CONSUMER_PROTOCOL, d -> blocked(d, "ConsumerGroupHeartbeat")),
            hunt("fail-group-coordinator", 15, COORDINATED, d -> failure(d, leaderOf(OFFSETS))),
            // Ten of the group's records exceed this size before they are compressed (KAFKA-20845).
            background(
                    "small-offsets-batches",
                    90,
                    LARGE_GROUP_RECORDS,
                    d -> ConfigFault.ofTopic(OFFSETS, Map.of("max.message.bytes", "1500"))),
            background("late-end-txn", 40, TXNS, ClientTemplates::lateEndTxn),
            background("zombie-commits", 55, EpisodeProperty.SHORT_POLL_INTERVAL, ClientTemplates::zombieCommits),
            // The link passes less than half of what the producer sends to this broker.
            background(
                    "narrow-client-link",
                    100,
                    SMALL_SEND_BUFFERS,
                    d -> LinkFault.fromClients(new Throttle(140), Direction.REQUEST, d.broker)),
            background("share-elections", 45, SHARES, d -> shuffle(d.topic(), d.oneOf(400, 800)))
                    .excluding(FaultTemplates.MOVING_REPLICAS, SPARE_BROKER),
            hunt(
                    "share-requests",
                    20,
                    SHARES,
                    d -> blocked(d, "ShareFetch", "ShareAcknowledge", "ShareGroupHeartbeat")),
            hunt("share-state", 15, SHARES, ClientTemplates::blockedShareState),
            hunt(
                    "share-coordinator",
                    20,
                    SHARES,
                    d -> shuffle(d.oneOf(SHARE_STATE, SHARE_STATE, OFFSETS), d.oneOf(200, 500))),
            hunt("fail-share-coordinator", 10, SHARES, d -> failure(d, leaderOf(SHARE_STATE))),
            background(
                    "lone-leader",
                    70,
                    UNCLEAN_ELECTIONS,
                    d -> new LinkFault(new Cut(), Direction.BOTH, between(Selector.of(List.of(2, 3)), LONE_LEADER))),
            hunt("fail-lone-leader", 80, UNCLEAN_ELECTIONS, d -> failure(d, LONE_LEADER)));

    private ClientTemplates() {}

    private static Fault blocked(EpisodeDraw d, String... apis) {
        return eitherWay(d, intercept(d, d.oneOf(apis), d.oneOf(1, 3, 10)), CLIENT_LINKS);
    }

    private static Fault blockedShareState(EpisodeDraw d) {
        String api = d.oneOf("WriteShareGroupState", "WriteShareGroupState", "ReadShareGroupState");
        return eitherWay(d, intercept(d, api, d.oneOf(1, 3)), between(BROKERS, BROKERS));
    }

    /** The producer retries after the usual timeout of 1 s, and then opens its next transaction (KAFKA-17754). */
    private static Fault lateEndTxn(EpisodeDraw d) {
        FrameFilter some = new FrameFilter("EndTxn", 1, 0, "", "", "", d.oneOf(35, 50));
        Delay delay = new Delay(Duration.ofMillis(1_800), Duration.ofMillis(300));
        return new LinkFault(FrameEffect.delay(some, delay), Direction.REQUEST, CLIENT_LINKS);
    }

    /** Delays some commits until their member has left the group, and another one has taken over its partitions. */
    private static Fault zombieCommits(EpisodeDraw d) {
        FrameFilter some =
                new FrameFilter(d.has(TXNS) ? "TxnOffsetCommit" : "OffsetCommit", 1, 0, "", "", "", d.oneOf(30, 50));
        Delay delay = new Delay(Duration.ofMillis(1_500), Duration.ofMillis(400));
        return new LinkFault(FrameEffect.delay(some, delay), Direction.REQUEST, CLIENT_LINKS);
    }

    private static Selector leaderOf(String internalTopic) {
        return new Selector.ByPartitionRole(PartitionRole.LEADER, internalTopic + "-0");
    }
}
