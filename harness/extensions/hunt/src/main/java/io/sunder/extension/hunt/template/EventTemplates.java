package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.ANY;
import static io.sunder.extension.hunt.template.EpisodeProperty.COMBINED;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROUPS;
import static io.sunder.extension.hunt.template.EpisodeProperty.PLAIN;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;
import static io.sunder.extension.hunt.template.EpisodeProperty.UNREPLICATED_TOPIC;
import static io.sunder.extension.hunt.template.FaultTemplates.BROKERS;
import static io.sunder.extension.hunt.template.FaultTemplates.failure;
import static io.sunder.histories.trace.ProtocolEvent.Role.BROKER;
import static io.sunder.histories.trace.ProtocolEvent.Role.LEADER;
import static io.sunder.histories.trace.ProtocolEvent.Role.RECEIVER;
import static io.sunder.histories.trace.ProtocolEvent.Role.SENDER;

import io.sunder.extension.kafka.disk.DataLossFault;
import io.sunder.harness.fault.EventSelector;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import io.sunder.histories.trace.ProtocolEvent.Kind;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The faults of a hunt that wait for protocol events. A step of the protocol takes milliseconds, so a fault at a random
 * time seldom meets one.
 */
public final class EventTemplates {
    static final String OFFSETS = "__consumer_offsets-0";
    static final String TXN_STATE = "__transaction_state-0";

    static final List<FaultTemplate> ALL = List.of(
            FaultTemplate.chain("late-truncation", 20, ANY, EventTemplates::lateTruncation),
            FaultTemplate.chain("late-isr-expansion", 16, ANY, EventTemplates::lateIsrExpansion)
                    .excluding(FaultTemplates.VOTER_DISK, COMBINED),
            FaultTemplate.chain("election-after-shrink", 14, ANY, EventTemplates::electionAfterShrink),
            FaultTemplate.chain("second-failure", 6, ANY, EventTemplates::secondFailure),
            FaultTemplate.chain("failure-at-restart", 3, ANY, EventTemplates::failureAtRestart),
            FaultTemplate.chain("leaderless-commit", 120, UNREPLICATED_TOPIC, EventTemplates::leaderlessCommit)
                    .excluding("These clients commit no offsets.", PLAIN, SHARES),
            FaultTemplate.chain("group-failover", 25, GROUPS, d -> failover(d, "OffsetCommit", OFFSETS)),
            FaultTemplate.chain(
                    "txn-failover",
                    25,
                    TXNS,
                    d -> d.happens(0.5) ? failover(d, "EndTxn", TXN_STATE) : failover(d, "TxnOffsetCommit", OFFSETS)),
            FaultTemplate.chain("txn-coordinator-returns", 15, TXNS, EventTemplates::coordinatorReturns));

    private EventTemplates() {}

    /** Makes every second plain fault wait for an event in which its main target takes part. */
    public static FaultChain maybeAtEvent(FaultChain chain, EpisodeDraw d, Set<EpisodeProperty> episode) {
        if (!chain.isPlain() || d.happens(0.5)) {
            return chain;
        }
        int broker = id(d.broker);
        List<EventFilter> events = new ArrayList<>(List.of(
                EventFilter.of(Kind.ELECTION).with(LEADER, broker),
                EventFilter.of(Kind.ELECTION).with(BROKER, broker),
                EventFilter.of(Kind.TRUNCATION).with(d.oneOf(LEADER, BROKER), broker),
                EventFilter.request("AlterPartition").with(SENDER, broker),
                EventFilter.of(d.oneOf(Kind.ISR_SHRINK, Kind.ISR_EXPAND)).with(d.oneOf(LEADER, BROKER), broker),
                EventFilter.of(d.oneOf(Kind.FENCING, Kind.UNFENCING)),
                EventFilter.response("Produce", d.oneOf("NONE", "NOT_LEADER_OR_FOLLOWER"))
                        .with(SENDER, broker)));
        if (episode.contains(GROUPS)) {
            events.add(EventFilter.request("OffsetCommit"));
        }
        if (episode.contains(TXNS)) {
            events.addAll(List.of(EventFilter.request("EndTxn"), EventFilter.request("WriteTxnMarkers")));
        }
        return chain.at(d.elementOf(events));
    }

    /**
     * Delays the instruction to truncate, so that the elections in the background overtake it. Writes mostly wait too,
     * because a follower discards the response if its log has grown meanwhile.
     */
    private static FaultChain lateTruncation(EpisodeDraw d) {
        int millis = d.oneOf(700, 1_200, 1_700);
        FaultChain held = FaultChain.of(hold("Fetch", Direction.RESPONSE, event(BROKER), event(LEADER)))
                .at(EventFilter.of(Kind.TRUNCATION))
                .lasting(millis);
        return d.happens(0.2)
                ? held
                : held.and(LinkFault.fromClients(holdAll("Produce"), Direction.REQUEST, BROKERS))
                        .lasting(millis);
    }

    /**
     * Takes a follower out of the ISR, and fails it again while the request that adds it is on its way. Most holds
     * outlast a restart. The follower often fetches nothing until the request has arrived.
     */
    private static FaultChain lateIsrExpansion(EpisodeDraw d) {
        EventFilter expansion = EventFilter.of(Kind.ISR_EXPAND_REQUEST).with(BROKER, id(d.follower));
        Direction direction = d.happens(0.75) ? Direction.REQUEST : Direction.RESPONSE;
        Fault stop = new StopFault(d.follower);
        Fault wipe = new DataLossFault(DataLossFault.Scope.EVERYTHING, d.follower);
        int holdMs = d.oneOf(500, 1_800, 2_500);
        FaultChain removal = d.happens(0.5)
                ? FaultChain.of(stop).lasting(300)
                : FaultChain.of(hold("Fetch", Direction.RESPONSE, d.follower, BROKERS))
                        .lasting(1_600);
        FaultChain chain = removal.and(hold("AlterPartition", direction, event(LEADER), d.controller))
                .at(expansion)
                .lasting(holdMs)
                .and(d.oneOf(stop, wipe, failure(d, d.follower)))
                .at(expansion)
                .lasting(d.oneOf(100, 100, 1_000));
        return d.happens(0.3)
                ? chain
                : chain.and(hold("Fetch", Direction.REQUEST, d.follower, BROKERS))
                        .at(expansion)
                        .lasting(holdMs + 300);
    }

    /**
     * Stops a leader just after a shrinking ISR has committed the waiting records. Its successor has these records, but
     * has not learned that they are committed, and the removed follower lacks them.
     */
    private static FaultChain electionAfterShrink(EpisodeDraw d) {
        Selector successor = new Selector.ById(d.followers.ids().stream()
                .filter(broker -> broker != id(d.follower))
                .findFirst()
                .orElseThrow());
        return FaultChain.of(hold("Fetch", Direction.RESPONSE, d.follower, d.leader))
                .lasting(2_000)
                .and(hold("Fetch", Direction.RESPONSE, successor, d.leader))
                .at(EventFilter.of(Kind.ISR_SHRINK_REQUEST).with(LEADER, id(d.leader)))
                .lasting(700)
                .and(d.<Fault>oneOf(new StopFault(d.leader), new KillFault(d.leader)))
                .at(EventFilter.of(Kind.ISR_SHRINK).with(LEADER, id(d.leader)))
                .delayed(d.oneOf(30, 100))
                .lasting(1_500);
    }

    /** Fails a broker, and then its successor: at its election, or at its first change of an ISR. */
    private static FaultChain secondFailure(EpisodeDraw d) {
        FaultChain both = FaultChain.of(failure(d, d.broker))
                .lasting(d.oneOf(1_100, 1_500))
                .and(failure(d, event(LEADER)))
                .lasting(d.oneOf(300, 1_200));
        return both.at(EventFilter.of(d.oneOf(Kind.ELECTION, Kind.TRUNCATION, Kind.ISR_EXPAND_REQUEST)));
    }

    /** Restarts a broker, and fails another at one of the steps by which the first returns. */
    private static FaultChain failureAtRestart(EpisodeDraw d) {
        Kind step = d.oneOf(Kind.REGISTRATION, Kind.UNFENCING, Kind.ISR_EXPAND);
        return FaultChain.of(d.<Fault>oneOf(new KillFault(d.follower), new StopFault(d.follower)))
                .lasting(1_000)
                .and(failure(d, d.leader))
                .at(EventFilter.of(step).with(BROKER, id(d.follower)))
                .lasting(d.oneOf(300, 1_200));
    }

    /** Holds the commits until a broker has stopped, so that some of their partitions have no leader. */
    private static FaultChain leaderlessCommit(EpisodeDraw d) {
        String api = d.has(TXNS) ? "EndTxn" : "OffsetCommit";
        return FaultChain.of(LinkFault.fromClients(holdAll(api), Direction.REQUEST, BROKERS))
                .at(EventFilter.request(api))
                .lasting(600)
                .and(new StopFault(d.broker))
                .delayed(300)
                .lasting(d.oneOf(600, 1_200));
    }

    /**
     * Deposes a coordinator while it waits for the replication of a request's record. Later requests of that API are
     * held until after the election, and fetches of offsets fail, so that the other clients move on to the successor.
     */
    private static FaultChain failover(EpisodeDraw d, String api, String partition) {
        Selector successor = new Selector.ByPartitionRole(Selector.PartitionRole.ISR_FOLLOWER, partition);
        FrameEffect close =
                new FrameEffect(FrameEffect.Action.CLOSE, new FrameFilter("OffsetFetch", 1, 0, "", ""), Duration.ZERO);
        return FaultChain.of(hold("Fetch", Direction.RESPONSE, BROKERS, event(RECEIVER)))
                .at(EventFilter.request(api))
                .lasting(d.oneOf(200, 600))
                .and(new ElectFault(partition, successor))
                .lasting(100)
                .and(LinkFault.fromClients(holdAll(api), Direction.REQUEST, event(RECEIVER)))
                .at(EventFilter.request(api))
                .lasting(150)
                .and(LinkFault.fromClients(
                        close,
                        Direction.REQUEST,
                        new Selector.ByPartitionRole(Selector.PartitionRole.LEADER, partition)))
                .lasting(1_000);
    }

    /**
     * Moves the transaction coordinator away and back while its markers are held. It does so only once, because a
     * further move would load the state again, and repair it.
     */
    private static FaultChain coordinatorReturns(EpisodeDraw d) {
        Selector successor = new Selector.ByPartitionRole(Selector.PartitionRole.ISR_FOLLOWER, TXN_STATE);
        return FaultChain.of(hold("WriteTxnMarkers", d.oneOf(Direction.REQUEST, Direction.RESPONSE), BROKERS, BROKERS))
                .at(EventFilter.request("WriteTxnMarkers"))
                .lasting(d.oneOf(900, 1_500))
                .and(new ElectFault(TXN_STATE, successor))
                .lasting(100)
                .and(new ElectFault(TXN_STATE, event(BROKER)))
                .at(EventFilter.of(Kind.ELECTION).on(TXN_STATE))
                .delayed(d.oneOf(150, 400))
                .lasting(100);
    }

    /** Adds a slow thread to {@link #failover}: mostly on the deposed coordinator, or else the successor's loader. */
    static FaultChain failoverRace(EpisodeDraw d, String api) {
        String partition = api.equals("EndTxn") ? TXN_STATE : OFFSETS;
        return failover(d, api, partition)
                .and(
                        d.happens(0.2)
                                ? ThreadTemplates.slowLoader(d, event(LEADER), partition)
                                : ThreadTemplates.slowInCoordinator(d, event(d.oneOf(BROKER, BROKER, BROKER, LEADER))))
                .at(EventFilter.of(Kind.ELECTION).on(partition))
                .lasting(1_500);
    }

    static Fault hold(String api, Direction direction, Selector from, Selector to) {
        return LinkFault.between(holdAll(api), direction, from, to);
    }

    static FrameEffect holdAll(String api) {
        return new FrameEffect(FrameEffect.Action.HOLD, new FrameFilter(api, 1, 0, "", ""), Duration.ZERO);
    }

    static Selector event(Role role) {
        return new EventSelector(role);
    }

    static int id(Selector broker) {
        return broker.ids().get(0);
    }
}
