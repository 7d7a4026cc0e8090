package io.sunder.harness.junit;

import io.sunder.harness.link.LinkId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Injects faults on single links. The link {@code 2-to-1} carries the connections that broker 2 opens to broker 1, and
 * {@code client-to-1} those that clients open to it. Either end may be a role, as in
 * {@code follower(orders-0)-to-leader(orders-0)}. Faults are recorded and healed as described for {@link Nemesis}.
 */
public final class Links {
    /** The direction of data on a link, seen from the end that opened the connection. */
    public enum Direction {
        /** From the end that connects to the end that accepts. */
        REQUEST,
        /** From the end that accepts to the end that connects. */
        RESPONSE,
        /** Both directions. */
        BOTH
    }

    private final TestRun run;
    private final Nemesis nemesis;

    Links(TestRun run) {
        this.run = run;
        this.nemesis = new Nemesis(run);
    }

    /** Returns all links of the cluster in the notation of histories, such as {@code 2>1}, which is accepted too. */
    public List<String> all() throws InterruptedException {
        return run.liveOrEnded().links().stream().sorted().map(LinkId::toString).toList();
    }

    /** Resets the link's connections and refuses new ones. */
    public ActiveFault cut(String link) throws InterruptedException {
        return inject("cut", link, Direction.BOTH, "");
    }

    /** Discards all data in both directions. */
    public ActiveFault blackhole(String link) throws InterruptedException {
        return blackhole(link, Direction.BOTH);
    }

    /** Discards all data in the given direction. */
    public ActiveFault blackhole(String link, Direction direction) throws InterruptedException {
        return inject("blackhole", link, direction, "");
    }

    /** Holds all data in both directions until the fault is healed. */
    public ActiveFault stall(String link) throws InterruptedException {
        return stall(link, Direction.BOTH);
    }

    /** Holds all data in the given direction until the fault is healed. */
    public ActiveFault stall(String link, Direction direction) throws InterruptedException {
        return inject("stall", link, direction, "");
    }

    /** Adds latency in both directions. */
    public ActiveFault delay(String link, Duration latency) throws InterruptedException {
        return inject("delay", link, Direction.BOTH, ", latency: " + latency.toMillis() + "ms");
    }

    private ActiveFault inject(String kind, String link, Direction direction, String options)
            throws InterruptedException {
        return nemesis.inject(kind + ": {link: " + Nemesis.quoted(link) + ", direction: "
                + direction.name().toLowerCase(Locale.ROOT) + options + "}");
    }

    /** Heals all active faults, on both links and nodes. */
    public void heal() throws InterruptedException {
        nemesis.heal();
    }
}
