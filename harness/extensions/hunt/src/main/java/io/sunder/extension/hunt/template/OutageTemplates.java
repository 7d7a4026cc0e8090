package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.ANY;
import static io.sunder.extension.hunt.template.EpisodeProperty.COMBINED;
import static io.sunder.extension.hunt.template.EpisodeProperty.LOG_DIRS;
import static io.sunder.extension.hunt.template.EpisodeProperty.QUORUM;
import static io.sunder.extension.hunt.template.EpisodeProperty.RECREATED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.STATIC_QUORUM;
import static io.sunder.extension.hunt.template.FaultTemplate.last;

import io.sunder.extension.kafka.admin.RecreateTopicFault;
import io.sunder.extension.kafka.admin.RemoveVoterFault;
import io.sunder.extension.kafka.disk.FailLogDirFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.link.NetworkPartitionFault.Flow;
import io.sunder.harness.fault.link.NetworkPartitionFault.Shape;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.Stall;
import java.util.List;

/**
 * The faults of a hunt that stay active until the rest of the cluster has recovered around them. They follow all other
 * faults, because the heals of many need every node.
 */
final class OutageTemplates {
    /** The time in which a broker notices a failed log directory, at its next checkpoint. */
    private static final int DETECTION_MS = 600;

    static final List<FaultTemplate> ALL = List.of(
            last("broker-outage", 7, ANY, OutageTemplates::brokerOutage),
            last("log-dir-outage", 30, LOG_DIRS, OutageTemplates::logDirOutage),
            last("voter-outage", 10, QUORUM, OutageTemplates::voterOutage)
                    .excluding(QuorumTemplates.FIXED_VOTERS, STATIC_QUORUM),
            last("controller-cut-off", 25, QUORUM, OutageTemplates::controllerCutOff)
                    .excluding("The failed broker would be a second voter, which leaves no majority.", COMBINED),
            last("broker-cut-off", 7, ANY, OutageTemplates::brokerCutOff));

    private OutageTemplates() {}

    /**
     * In half of the chains, only the controller's successor can fence the broker. On combined nodes, it may be the
     * broker's own.
     */
    private static FaultChain brokerOutage(EpisodeDraw d) {
        boolean failover = !d.has(COMBINED) && d.happens(0.5);
        FaultChain outage = FaultChain.of(
                        failover || d.happens(0.7) ? new KillFault(d.broker) : new StopFault(d.broker))
                .lasting(100)
                .untilRecovered();
        return failover
                ? outage.and(new KillFault(d.controller))
                        .delayed(d.oneOf(0, 400))
                        .lasting(d.has(QUORUM) ? 1_200 : 100)
                : outage;
    }

    /** Its clients are blocked too, since Kafka promises nothing to those that reach a fenced broker. */
    private static FaultChain brokerCutOff(EpisodeDraw d) {
        FaultChain outage = FaultChain.of(cutOff(d, d.broker, true, LinkGroup.NODES))
                .lasting(100)
                .untilRecovered();
        return d.happens(0.5) ? withPassingFault(outage, d) : outage;
    }

    /**
     * Cuts a controller off, and also kills or isolates a broker. The cluster recovers from that second fault only if
     * the brokers follow the other voters, even while they can still reach the old leader.
     */
    private static FaultChain controllerCutOff(EpisodeDraw d) {
        FaultChain outage = FaultChain.of(cutOff(d, d.controller, false, d.oneOf(LinkGroup.QUORUM, LinkGroup.NODES)))
                .lasting(100)
                .untilRecovered();
        return outage.and(d.happens(0.5) ? new KillFault(d.broker) : cutOff(d, d.broker, true, LinkGroup.NODES))
                .delayed(d.oneOf(0, 400, 1_500))
                .lasting(100)
                .untilRecovered();
    }

    /** Isolates a node, either in both directions or only for what it sends. A cut always closes both directions. */
    private static Fault cutOff(EpisodeDraw d, Selector node, boolean clients, LinkGroup links) {
        LinkEffect effect = d.oneOf(new Cut(), new Stall(), new Blackhole());
        Flow flow = effect.forwardsNothing() && d.happens(0.3) ? Flow.OUT : Flow.BOTH;
        return new NetworkPartitionFault(Shape.ISOLATE, node, effect, clients, flow, links);
    }

    /** Adds a fault on the rest of the cluster. It is healed before the recovery is due, so the promise still holds. */
    private static FaultChain withPassingFault(FaultChain outage, EpisodeDraw d) {
        Selector node = d.has(COMBINED) ? d.follower : d.oneOf(d.follower, d.controller);
        Fault fault = d.oneOf(
                new KillFault(node),
                new PauseFault(node),
                NetworkPartitionFault.isolate(node, d.oneOf(new Cut(), new Stall()), false));
        return outage.and(fault).delayed(d.oneOf(0, 400, 1_500)).lasting(d.oneOf(100, 1_200));
    }

    /** The broker must put the replicas of a recreated topic into its other directory. */
    private static FaultChain logDirOutage(EpisodeDraw d) {
        FailLogDirFault.Location directory = new FailLogDirFault.Named(d.elementOf(DiskTemplates.LOG_DIR_NAMES));
        FaultChain outage = FaultChain.of(new FailLogDirFault(d.broker, directory, false))
                .lasting(DETECTION_MS)
                .untilRecovered();
        return d.has(RECREATED_TOPIC)
                ? outage.and(new RecreateTopicFault(d.topic()))
                        .delayed(DETECTION_MS)
                        .lasting(100)
                : outage;
    }

    /** The controller misses its own removal. No leader contacts it again, so it must find the leader by itself. */
    private static FaultChain voterOutage(EpisodeDraw d) {
        Selector voter = new Selector.ById(d.oneOf(101, 102, 103));
        return FaultChain.of(NetworkPartitionFault.isolate(voter, new Cut(), false))
                .lasting(1_500)
                .and(new RemoveVoterFault(voter))
                .lasting(1_500)
                .untilRecovered();
    }
}
