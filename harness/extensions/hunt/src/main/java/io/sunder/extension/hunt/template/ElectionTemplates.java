package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.ANY;
import static io.sunder.extension.hunt.template.EventTemplates.hold;
import static io.sunder.extension.hunt.template.EventTemplates.holdAll;
import static io.sunder.extension.hunt.template.EventTemplates.id;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.link.Direction;
import io.sunder.histories.trace.ProtocolEvent.Kind;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.util.List;

/**
 * The faults of a hunt that move the leadership of one partition away and back while a message is held. Its receiver
 * then finds the same leader as before, but in a later epoch. Random elections seldom come in that order and in time.
 */
final class ElectionTemplates {
    static final List<FaultTemplate> ALL = List.of(
            FaultTemplate.chain("leader-returns", 12, ANY, ElectionTemplates::leaderReturns),
            FaultTemplate.chain("leader-returns-at-truncation", 14, ANY, ElectionTemplates::returnAtTruncation));

    /** A partition without elections in the background, and its replicas by their roles at the start of the episode. */
    private record Replicas(String partition, Selector leader, Selector lagging, Selector caughtUp) {
        static Replicas draw(EpisodeDraw d) {
            int number = d.elementOf(EpisodeDraw.QUIET_PARTITIONS);
            List<Integer> order = EpisodeDraw.BROKER_ORDERS.get(number);
            int lagging = d.oneOf(1, 2);
            return new Replicas(
                    d.topic() + "-" + number,
                    new Selector.ById(order.get(0)),
                    new Selector.ById(order.get(lagging)),
                    new Selector.ById(order.get(3 - lagging)));
        }

        Fault lag() {
            return hold("Fetch", Direction.RESPONSE, lagging, leader);
        }

        Fault elect(Selector broker) {
            return new ElectFault(partition, broker);
        }
    }

    private ElectionTemplates() {}

    /** Elects a lagging follower and then the old leader again, while one of the replicas receives no metadata. */
    private static FaultChain leaderReturns(EpisodeDraw d) {
        Replicas replicas = Replicas.draw(d);
        Selector unaware = d.oneOf(replicas.leader, replicas.leader, replicas.caughtUp);
        return FaultChain.of(replicas.lag())
                .lasting(650)
                .and(hold("Fetch", Direction.RESPONSE, unaware, d.controller))
                .lasting(750)
                .and(hold("Fetch", Direction.REQUEST, replicas.caughtUp, replicas.leader))
                .delayed(250)
                .lasting(d.oneOf(400, 900, 900))
                .and(replicas.elect(replicas.lagging))
                .delayed(300)
                .lasting(100)
                .and(replicas.elect(replicas.leader))
                .delayed(550)
                .lasting(100);
    }

    /**
     * Elects a follower that has missed a write, and holds its instruction to truncate until the other follower has led
     * and committed that write. This needs a fetch by both other replicas, so the hold lasts almost as long as the
     * socket timeout permits. Writes to that follower wait, because it discards the response if its log has grown.
     */
    private static FaultChain returnAtTruncation(EpisodeDraw d) {
        Replicas replicas = Replicas.draw(d);
        EventFilter write =
                EventFilter.request("Produce").on(replicas.partition).with(Role.RECEIVER, id(replicas.leader));
        EventFilter truncation = EventFilter.of(Kind.TRUNCATION)
                .on(replicas.partition)
                .with(Role.LEADER, id(replicas.lagging))
                .with(Role.BROKER, id(replicas.caughtUp));
        return FaultChain.of(replicas.lag())
                .at(write)
                .lasting(700)
                .and(replicas.elect(replicas.lagging))
                .delayed(200)
                .lasting(100)
                .and(hold("Fetch", Direction.RESPONSE, replicas.caughtUp, replicas.lagging))
                .at(truncation)
                .lasting(1_750)
                .and(LinkFault.fromClients(holdAll("Produce"), Direction.REQUEST, replicas.caughtUp))
                .at(truncation)
                .lasting(1_750)
                .and(replicas.elect(replicas.caughtUp))
                .at(truncation)
                .delayed(50)
                .lasting(100)
                .and(replicas.elect(replicas.lagging))
                .at(truncation)
                .delayed(1_300)
                .lasting(100);
    }
}
