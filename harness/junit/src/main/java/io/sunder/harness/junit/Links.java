package io.sunder.harness.junit;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Injects faults on links, and on single requests and responses. Faults are recorded and healed as described for
 * {@link Nemesis}.
 *
 * <pre>{@code
 * links.cut(orders.followers().linkTo(orders.leader()));
 * links.fail(orders.leader().linkFromClients().requests(Api.PRODUCE).of(orders), ErrorCode.NOT_ENOUGH_REPLICAS);
 * }</pre>
 */
public final class Links {

    /** What shares a limit on bandwidth. */
    public enum Per {
        /** All connections of a link. */
        LINK,
        /** All affected links that begin or end at one node. */
        NODE,
        /** Nothing: each connection has the whole rate. */
        CONNECTION
    }

    private final Nemesis nemesis;

    Links(TestRun run) {
        this.nemesis = new Nemesis(run);
    }

    /** Resets the link's connections and refuses new ones. */
    public ActiveFault cut(Link link) {
        return nemesis.inject("cut", link.keys());
    }

    /** Discards all data, and leaves the connections open. */
    public ActiveFault blackhole(Link link) {
        return nemesis.inject("blackhole", link.keys());
    }

    /** Holds all data until the fault is healed. */
    public ActiveFault stall(Link link) {
        return nemesis.inject("stall", link.keys());
    }

    /** Adds latency in each direction of the link. */
    public ActiveFault delay(Link link, Duration latency) {
        return nemesis.inject("delay", link.keys().with("latency", latency));
    }

    /** Adds a latency that varies uniformly by up to {@code jitter}. */
    public ActiveFault delay(Link link, Duration latency, Duration jitter) {
        return nemesis.inject("delay", link.keys().with("latency", latency).with("jitter", jitter));
    }

    /** Loses a share of the packets, which TCP retransmits after a delay. */
    public ActiveFault losePackets(Link link, int percent) {
        return nemesis.inject("packet-loss", link.keys().with("percent", percent));
    }

    /** Limits the bandwidth of each link, which its connections share. */
    public ActiveFault throttle(Link link, int kilobytesPerSecond) {
        return throttle(link, kilobytesPerSecond, Per.LINK);
    }

    /** Limits the bandwidth of each link, node or connection. */
    public ActiveFault throttle(Link link, int kilobytesPerSecond, Per per) {
        ScenarioKeys keys = link.keys().with("kilobytes-per-second", kilobytesPerSecond);
        return nemesis.inject("throttle", keys.with("per", per.name().toLowerCase(Locale.ROOT)));
    }

    /** Resets each connection some time after bytes arrive on it. */
    public ActiveFault reset(Link link, Duration after) {
        return nemesis.inject("reset", link.keys().with("after", after));
    }

    /** Discards all data of the open connections, as a firewall that has forgotten them does. New ones work. */
    public ActiveFault silence(Link link) {
        return nemesis.inject("silence", link.withoutDirection());
    }

    /** Silences each connection once it has carried nothing for some time. */
    public ActiveFault silence(Link link, Duration idle) {
        return nemesis.inject("silence", link.withoutDirection().with("idle", idle));
    }

    /** Holds messages until the fault is healed. Later ones on their connections wait too. */
    public ActiveFault hold(Messages messages) {
        return nemesis.inject("hold", messages.keys());
    }

    /** Delays messages. */
    public ActiveFault delay(Messages messages, Duration latency) {
        return nemesis.inject("delay", messages.keys().with("latency", latency));
    }

    /** Discards messages, and all that follows them on their connections. */
    public ActiveFault drop(Messages messages) {
        return nemesis.inject("drop", messages.keys());
    }

    /** Closes the connection of each message, instead of delivering it. */
    public ActiveFault close(Messages messages) {
        return nemesis.inject("close", messages.keys());
    }

    /** Fails requests, or only the partition of {@link Messages#of}, with an error that a broker returns to them. */
    public ActiveFault fail(Messages requests, ErrorCode error) {
        Map<String, Object> keys = new LinkedHashMap<>(requests.keys().values());
        if (!keys.remove("message", "request")) {
            throw new IllegalArgumentException("only requests can fail, but these are responses: " + requests);
        }
        return nemesis.inject("error", new ScenarioKeys(keys).with("code", error.name()));
    }

    /** Heals all active faults, on both links and nodes. */
    public void heal() {
        nemesis.heal();
    }
}
