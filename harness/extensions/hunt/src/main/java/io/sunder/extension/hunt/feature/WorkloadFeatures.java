package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.WORKLOAD;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROUPS;
import static io.sunder.extension.hunt.template.EpisodeProperty.PLAIN;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;

import io.sunder.harness.broker.Capability;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;

/** The workloads of a hunt, with their relative frequencies. */
final class WorkloadFeatures {
    /** Each partition has its own elections, so it is a separate experiment that costs far less than an episode. */
    private static final int MANY_PARTITIONS = 24;

    /** Groups and transactions wait for their slowest partition. */
    private static final int FEW_PARTITIONS = 6;

    static final List<Feature> ALL = List.of(
            Feature.of(WORKLOAD, "log", 22, (episode, draws) -> plain(episode, "log"))
                    .providing(PLAIN),
            Feature.of(WORKLOAD, "follower-read", 16, (episode, draws) -> followerReads(episode))
                    .providing(PLAIN),
            Feature.of(WORKLOAD, "group", 18, (episode, draws) -> group(episode))
                    .providing(COORDINATED, GROUPS)
                    .onlyOn(target -> target.has(Capability.CONSUMER_GROUPS)),
            Feature.of(WORKLOAD, "txn", 34, (episode, draws) -> transactions(episode))
                    .providing(COORDINATED, TXNS)
                    .onlyOn(target -> target.has(Capability.TRANSACTIONS)));

    private WorkloadFeatures() {}

    /** Lingering reduces the number of requests, which dominates the CPU time. */
    private static EpisodeBuilder plain(EpisodeBuilder episode, String workload) {
        return episode.startWorkload(workload, MANY_PARTITIONS).producer("linger.ms", 50);
    }

    /** The group is named after the topic, so that episodes on one cluster do not share it. */
    static EpisodeBuilder coordinated(EpisodeBuilder episode, String workload) {
        return episode.startWorkload(workload, FEW_PARTITIONS).consumer("group.id", episode.topicName());
    }

    private static void followerReads(EpisodeBuilder episode) {
        plain(episode, "follower-read").changeWorkload(load -> load.with(Workload.CONSUMERS, 3));
    }

    private static void group(EpisodeBuilder episode) {
        coordinated(episode, "group")
                .consumer("heartbeat.interval.ms", 100)
                .changeWorkload(
                        load -> load.with(Workload.CONSUMERS, 3).with(GroupWorkload.STAY, Duration.ofSeconds(3)));
    }

    private static void transactions(EpisodeBuilder episode) {
        coordinated(episode, "txn")
                .consumer("heartbeat.interval.ms", 100)
                .producer("transaction.timeout.ms", 6_000)
                .changeWorkload(load -> load.with(Workload.PRODUCERS, 1)
                        .with(Workload.RATE, 90)
                        .with(TxnWorkload.TRANSACTORS, 4)
                        .with(TxnWorkload.SENDS, 3)
                        .with(TxnWorkload.ABORT_PERCENT, 40));
    }
}
