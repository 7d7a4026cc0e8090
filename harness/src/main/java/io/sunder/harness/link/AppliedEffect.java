package io.sunder.harness.link;

import io.sunder.harness.link.SocketTable.Traffic;
import io.sunder.harness.toxiproxy.EngineMetrics;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;

/** An effect on a link, which this class applies, measures and heals. Thread-safe: the link's lock guards its state. */
public final class AppliedEffect implements AutoCloseable {
    /** Limits polling after a heal if the engine counts bytes only when connections close. A few polls usually do. */
    private static final int MAX_POLLS_AFTER_HEAL = 50;

    private final Link link;
    private final LinkEffect effect;
    private final Direction direction;
    private final Consumer<AppliedEffect> whenHealed;
    private final Set<String> toxics = new LinkedHashSet<>();
    private EngineMetrics before = EngineMetrics.NONE;
    private EngineMetrics afterApply = EngineMetrics.NONE;
    private Optional<SocketMeter> meter = Optional.empty();
    private Traffic socketTraffic = Traffic.NONE;
    private boolean disabling;
    private boolean healed;
    private Optional<String> witnessAtHeal = Optional.empty();

    AppliedEffect(Link link, LinkEffect effect, Direction direction, Consumer<AppliedEffect> whenHealed) {
        this.link = link;
        this.effect = effect;
        this.direction = direction;
        this.whenHealed = whenHealed;
    }

    /** Applies the effect. If this fails, {@link #heal} undoes the completed part. */
    void apply() throws IOException {
        synchronized (link) {
            before = link.metrics();
            link.activate(this);
            String prefix = effect.kind() + "-" + link.nextEffect() + "-";
            for (String stream : direction.streams()) {
                // Record the name first: the engine may add the toxic even if its response is lost.
                toxics.add(prefix + stream);
                link.add(prefix + stream, stream, effect.toxic());
            }
            if (effect.disablesProxy(direction)) {
                disabling = true;
                link.disable(before);
            }
            afterApply = link.metrics();
            requireReadable();
            if (!afterApply.countsLive(link.name()) && (effect.needsLiveCounters() || effect.forwardsNothing())) {
                meter = Optional.of(new SocketMeter(link.sockets(), link.endpoint(), direction));
            }
        }
    }

    /** Fails early if a frame effect can have no impact, for example because all connections are encrypted. */
    private void requireReadable() throws IOException {
        long open = afterApply.connections(link.name(), "open");
        long unreadable = toxicCounter(afterApply, "unreadable_connections_total");
        if (effect instanceof FrameEffect && unreadable > 0 && unreadable >= open) {
            throw new IOException("the link's " + Impact.connections(unreadable)
                    + " carry no readable Kafka frames: TLS, raw SASL tokens, or another protocol");
        }
    }

    public LinkId link() {
        return link.endpoint().id();
    }

    public LinkEffect effect() {
        return effect;
    }

    /** Undoes the effect. Idempotent. Throws {@link LinkException} if the engine fails. */
    public void heal() {
        synchronized (link) {
            if (healed) {
                return;
            }
            LinkException failure = new LinkException("cannot heal " + this);
            try {
                witnessAtHeal = currentWitness();
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
            try {
                undo();
            } catch (IOException e) {
                failure.addSuppressed(e);
                throw failure;
            }
            healed = true;
        }
        whenHealed.accept(this);
    }

    private void undo() throws IOException {
        link.remove(toxics);
        link.deactivate(this);
        if (disabling) {
            link.enable();
            disabling = false;
        }
        for (int i = 0; i < MAX_POLLS_AFTER_HEAL && witnessAtHeal.isEmpty() && effect.closesConnections(); i++) {
            EngineMetrics after = link.metrics();
            if (after.isEmpty() || after.countsLive(link.name())) {
                break;
            }
            witnessAtHeal = witnessIn(after);
        }
    }

    /**
     * Returns evidence that the effect has affected traffic, such as {@code "81234 bytes dropped"}; empty if there is
     * none yet. The result does not change after healing.
     */
    public Optional<String> witness() {
        synchronized (link) {
            try {
                return healed ? witnessAtHeal : currentWitness();
            } catch (IOException e) {
                throw new LinkException("cannot read the counters of " + this, e);
            }
        }
    }

    private Optional<String> currentWitness() throws IOException {
        measureSockets();
        // Skip the request if only the sockets can provide the witness.
        return witnessIn(meter.isPresent() && effect.needsLiveCounters() ? afterApply : link.metrics());
    }

    private Optional<String> witnessIn(EngineMetrics now) {
        return effect.witness(impact(now), direction);
    }

    /**
     * Reads the operating system's counters until they show traffic, for engines that count bytes only when a connection
     * closes. They are ignored if the toxics were removed by hand, or if an earlier effect keeps bytes from reaching them.
     */
    private void measureSockets() throws IOException {
        if (socketTraffic.equals(Traffic.NONE) && meter.isPresent() && !link.isBlockedBefore(this)) {
            Traffic traffic = meter.get().poll();
            boolean leaked = effect.forwardsNothing() && traffic.passed() > 0;
            if (!traffic.equals(Traffic.NONE) && !leaked && link.hasAll(toxics)) {
                socketTraffic = traffic;
            }
        }
    }

    /** Returns whether no byte passes this effect in some direction of another effect. */
    boolean blocks(AppliedEffect other) {
        return effect.forwardsNothing() && !Collections.disjoint(direction.streams(), other.direction.streams());
    }

    private Impact impact(EngineMetrics now) {
        return new Impact(
                toxicCounter(now, "entered_bytes_total") + socketTraffic.passed() + socketTraffic.held(),
                toxicCounter(now, "held_bytes") + socketTraffic.held(),
                toxicCounter(now, "affected_connections_total"),
                disabling ? link.connectionsCut(now) : 0,
                linkCounter(now::sent) - linkCounter(afterApply::sent),
                closedConnections(now),
                new Impact.Frames(
                        toxicCounter(now, "frames_affected_total"),
                        toxicCounter(now, "frames_abandoned_total"),
                        toxicCounter(now, "frame_longest_wait_milliseconds")));
    }

    private Impact.ClosedConnections closedConnections(EngineMetrics now) {
        if (now.countsLive(link.name())) {
            return Impact.ClosedConnections.NONE;
        }
        // An effect may close connections while it is still being applied.
        EngineMetrics start = effect.closesConnections() ? before : afterApply;
        long received = linkCounter(now::received) - linkCounter(start::received);
        long sent = linkCounter(now::sent) - linkCounter(start::sent);
        return new Impact.ClosedConnections(received, Math.max(0, received - sent));
    }

    private long toxicCounter(EngineMetrics now, String counter) {
        return toxics.stream()
                .mapToLong(toxic -> now.toxic(link.name(), toxic, counter))
                .sum();
    }

    /** Sums a counter, which is looked up by proxy and stream, over the effect's directions. */
    private long linkCounter(ToLongBiFunction<String, String> counter) {
        return direction.streams().stream()
                .mapToLong(stream -> counter.applyAsLong(link.name(), stream))
                .sum();
    }

    @Override
    public String toString() {
        return effect.kind() + " on " + link().printed() + " ("
                + direction.name().toLowerCase(Locale.ROOT) + ")";
    }

    /** Same as {@link #heal()}. */
    @Override
    public void close() {
        heal();
    }
}
