package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Feature.Scope.CLUSTER;
import static io.sunder.extension.hunt.feature.Feature.Scope.WORKLOAD;
import static io.sunder.extension.hunt.feature.Features.kafkaSince;
import static io.sunder.extension.hunt.template.EpisodeProperty.AUTO_COMMIT;
import static io.sunder.extension.hunt.template.EpisodeProperty.COMPRESSED_OFFSETS;
import static io.sunder.extension.hunt.template.EpisodeProperty.CONSUMER_PROTOCOL;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROUPS;
import static io.sunder.extension.hunt.template.EpisodeProperty.LARGE_GROUP_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.OLD_METADATA;
import static io.sunder.extension.hunt.template.EpisodeProperty.RECREATED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHORT_BROKER_SESSIONS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SLOW_TXNS;
import static io.sunder.workloads.client.GroupProtocol.CLASSIC;
import static io.sunder.workloads.client.GroupProtocol.CONSUMER;

import io.sunder.extension.hunt.template.EpisodeProperty;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.workloads.client.GroupProtocol;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;

/** The protocols, assignors and commits of an episode's consumer group, and share groups. */
final class GroupFeatures {
    /** Some faults outlast this session timeout, so that the group evicts members. */
    private static final int SESSION_TIMEOUT_MS = 2_000;

    private static final int HEARTBEAT_INTERVAL_MS = 100;

    /** A tenth of the commits exceed the default of {@code offset.metadata.max.bytes}, which is 4,096. */
    private static final int MAX_METADATA_BYTES = 4_550;

    private static final int GZIP_CODEC = 1;

    /** Every key in the offsets topic has the group id. */
    private static final int GROUP_ID_PADDING = 150;

    static final List<Feature> ALL = List.of(
            Feature.of(CLUSTER, "short-broker-sessions", 85, (episode, draws) -> shortBrokerSessions(episode))
                    .onlyOn(kafkaSince("4.0.0"))
                    .providing(SHORT_BROKER_SESSIONS),
            Feature.of(
                            CLUSTER,
                            "compressed-offsets",
                            25,
                            (episode, draws) -> episode.nodeProperty("offsets.topic.compression.codec", GZIP_CODEC))
                    .onlyOn(kafkaSince("4.0.0"))
                    .providing(COMPRESSED_OFFSETS),
            Feature.of(WORKLOAD, "share", 12, GroupFeatures::shareGroup)
                    .onlyOn(kafkaSince("4.2.0"))
                    .needing(SHORT_BROKER_SESSIONS)
                    .excluding("These metadata versions have no share groups.", OLD_METADATA)
                    .providing(SHARES),
            Feature.of(CLIENTS, "consumer-protocol", 55, GroupFeatures::consumerProtocol)
                    .needing(COORDINATED, SHORT_BROKER_SESSIONS)
                    .excluding("These metadata versions have only classic groups.", OLD_METADATA)
                    .providing(CONSUMER_PROTOCOL),
            Feature.of(CLIENTS, "classic-assignor", 50, GroupFeatures::classicAssignor)
                    .needing(COORDINATED),
            Feature.of(
                            CLIENTS,
                            "short-member-sessions",
                            50,
                            (episode, draws) -> episode.consumer("session.timeout.ms", SESSION_TIMEOUT_MS))
                    .needing(COORDINATED, SHORT_BROKER_SESSIONS),
            Feature.of(
                            CLIENTS,
                            "static-members",
                            30,
                            (episode, draws) -> episode.consumer("group.instance.id", "member"))
                    .needing(COORDINATED)
                    .excluding(
                            "The clients of a recreated topic would reuse instance ids that their predecessors still hold.",
                            RECREATED_TOPIC),
            Feature.of(CLIENTS, "members-read-followers", 20, GroupFeatures::readFollowers)
                    .needing(COORDINATED),
            // A member whose commit is delayed for this long has left the group when the commit arrives.
            Feature.of(
                            CLIENTS,
                            "short-poll-interval",
                            50,
                            (episode, draws) -> episode.consumer("max.poll.interval.ms", 700))
                    .needing(COORDINATED)
                    .excluding(
                            "A slow transaction would use up most of the poll interval, so that few could commit.",
                            SLOW_TXNS)
                    .providing(EpisodeProperty.SHORT_POLL_INTERVAL),
            Feature.of(CLIENTS, "frequent-rebalances", 50, (episode, draws) -> frequentRebalances(episode))
                    .needing(GROUPS),
            Feature.of(CLIENTS, "auto-commit", 35, GroupFeatures::autoCommit)
                    .needing(GROUPS)
                    .providing(AUTO_COMMIT),
            Feature.of(
                            CLIENTS,
                            "commit-metadata",
                            35,
                            (episode, draws) -> episode.changeWorkload(
                                    load -> load.with(GroupWorkload.COMMIT_METADATA, MAX_METADATA_BYTES)))
                    .needing(GROUPS)
                    .excluding("An automatic commit has no metadata.", AUTO_COMMIT),
            Feature.of(
                            CLIENTS,
                            "long-group-id",
                            90,
                            (episode, draws) ->
                                    episode.consumer("group.id", episode.topicName() + "-".repeat(GROUP_ID_PADDING)))
                    .needing(COORDINATED, COMPRESSED_OFFSETS)
                    .providing(LARGE_GROUP_RECORDS));

    private GroupFeatures() {}

    /** A release ignores the properties that it does not know. */
    private static void shortBrokerSessions(EpisodeBuilder episode) {
        episode.nodeProperty("group.min.session.timeout.ms", SESSION_TIMEOUT_MS);
        for (String prefix : List.of("group.consumer.", "group.share.")) {
            episode.nodeProperty(prefix + "min.session.timeout.ms", SESSION_TIMEOUT_MS)
                    .nodeProperty(prefix + "session.timeout.ms", SESSION_TIMEOUT_MS)
                    .nodeProperty(prefix + "min.heartbeat.interval.ms", HEARTBEAT_INTERVAL_MS)
                    .nodeProperty(prefix + "heartbeat.interval.ms", HEARTBEAT_INTERVAL_MS)
                    .nodeProperty(prefix + "assignment.interval.ms", HEARTBEAT_INTERVAL_MS);
        }
        episode.nodeProperty("group.share.initialize.retry.interval.ms", 5_000);
    }

    /**
     * A member keeps its read replica for {@code metadata.max.age.ms}. If that ends after one fetch, each redirection
     * puts the partition behind the others again, and a backlog in those can starve it.
     */
    private static void readFollowers(EpisodeBuilder episode, RandomDraws draws) {
        episode.consumer("client.rack", draws.elementOf(EpisodeBuilder.RACKS)).consumer("metadata.max.age.ms", 5_000);
    }

    private static void shareGroup(EpisodeBuilder episode, RandomDraws draws) {
        Duration stay = Duration.ofMillis(draws.oneOf(1_500, 4_000));
        WorkloadFeatures.coordinated(episode, "share")
                .changeWorkload(load -> load.with(Workload.CONSUMERS, 3).with(GroupWorkload.STAY, stay))
                .consumer("share.acquire.mode", draws.oneOf("batch_optimized", "record_limit"))
                .consumer("max.poll.records", draws.oneOf(2, 50))
                .producer("linger.ms", draws.oneOf(5, 80));
    }

    /** A group with both protocols is converted whenever the first such member joins, or the last one leaves. */
    private static void consumerProtocol(EpisodeBuilder episode, RandomDraws draws) {
        List<GroupProtocol> protocols = draws.happens(0.5) ? List.of(CONSUMER) : List.of(CLASSIC, CONSUMER);
        episode.changeWorkload(load -> load.with(GroupWorkload.PROTOCOLS, protocols))
                .consumer("group.remote.assignor", draws.oneOf("uniform", "range"));
    }

    private static void classicAssignor(EpisodeBuilder episode, RandomDraws draws) {
        Class<?> assignor = draws.happens(0.6)
                ? CooperativeStickyAssignor.class
                : draws.happens(0.5) ? RoundRobinAssignor.class : StickyAssignor.class;
        episode.consumer("partition.assignment.strategy", assignor.getName());
    }

    private static void frequentRebalances(EpisodeBuilder episode) {
        episode.changeWorkload(load -> load.with(GroupWorkload.STAY, Duration.ofSeconds(1)));
    }

    /** With few records per poll, the consumer often has records that it has fetched and not yet returned. */
    private static void autoCommit(EpisodeBuilder episode, RandomDraws draws) {
        episode.consumer("enable.auto.commit", true)
                .consumer("auto.commit.interval.ms", draws.oneOf(50, 200, 1_000))
                .consumer("max.poll.records", draws.oneOf(1, 50));
    }
}
