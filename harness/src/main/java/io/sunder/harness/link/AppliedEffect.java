package io.sunder.harness.link;

import io.sunder.harness.link.EngineSockets.SocketTable;
import io.sunder.harness.toxiproxy.EngineMetrics;
import java.io.IOException;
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
    private Optional<SocketTable> socketsBefore = Optional.empty();
    private long heldInSockets;
    private boolean measuresSockets;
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
            if (effect.holdsAll() && !before.countsLive(link.name())) {
                measuresSockets = true;
                socketsBefore = link.sockets().read();
            }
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
                witnessAtHeal = witnessIn(link.metrics());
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
        if (disabling) {
            link.enable();
            disabling = false;
        }
        for (int i = 0; i < MAX_POLLS_AFTER_HEAL && witnessAtHeal.isEmpty() && !measuresSockets; i++) {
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
                return healed ? witnessAtHeal : witnessIn(link.metrics());
            } catch (IOException e) {
                throw new LinkException("cannot read the counters of " + this, e);
            }
        }
    }

    private Optional<String> witnessIn(EngineMetrics now) throws IOException {
        return effect.witness(impact(now), direction);
    }

    /**
     * Returns the bytes held on a stalled link according to the operating system, for engines that count bytes only
     * when a connection closes. Returns 0 once the toxics are gone, because unsent bytes may then simply be in transit.
     */
    private long heldBytes() throws IOException {
        if (!measuresSockets || !link.hasAll(toxics)) {
            return 0;
        }
        // Keep the first nonzero result, because reading the sockets is expensive.
        if (heldInSockets == 0 && socketsBefore.isPresent()) {
            heldInSockets = link.sockets()
                    .read()
                    .map(now -> now.heldSince(socketsBefore.get(), link.endpoint(), direction))
                    .orElse(0L);
        }
        return heldInSockets;
    }

    private Impact impact(EngineMetrics now) throws IOException {
        return new Impact(
                toxicCounter(now, "entered_bytes_total") + heldBytes(),
                toxicCounter(now, "held_bytes"),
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
        long received = linkCounter(now::received) - linkCounter(before::received);
        long sent = linkCounter(now::sent) - linkCounter(before::sent);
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
        return effect.kind() + " on " + link() + " (" + direction.name().toLowerCase(Locale.ROOT) + ")";
    }

    /** Same as {@link #heal()}. */
    @Override
    public void close() {
        heal();
    }
}
