package io.sunder.harness.link;

import eu.rekawek.toxiproxy.model.ToxicDirection;
import io.sunder.harness.link.EngineSockets.SocketTable;
import io.sunder.harness.toxiproxy.EngineMetrics;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** An effect on a link, which this class applies, measures and heals. Thread-safe: the link's lock guards its state. */
public final class AppliedEffect implements AutoCloseable {
    /**
     * How often to poll after healing an engine that counts bytes only when connections close. A few polls usually
     * suffice.
     */
    private static final int MAX_POLLS_AFTER_HEAL = 50;

    private final Link link;
    private final LinkEffect effect;
    private final Direction direction;
    private final Consumer<AppliedEffect> whenHealed;
    private final Set<String> toxics = new LinkedHashSet<>();
    private EngineMetrics before = EngineMetrics.NONE;
    private EngineMetrics afterApply = EngineMetrics.NONE;
    private Optional<HeldBytes> heldBytes = Optional.empty();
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
                heldBytes = Optional.of(new HeldBytes(link, direction));
            }
            String prefix = effect.kind() + "-" + link.nextEffect() + "-";
            for (ToxicDirection stream : Link.streams(direction)) {
                // Record the name first: the engine may add the toxic even if its response is lost.
                String name = prefix + stream.name().toLowerCase(Locale.ROOT);
                toxics.add(name);
                link.add(name, stream, effect.toxic());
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

    public Direction direction() {
        return direction;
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
        for (int i = 0; i < MAX_POLLS_AFTER_HEAL && witnessAtHeal.isEmpty() && heldBytes.isEmpty(); i++) {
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

    /** Returns the bytes held according to the operating system, or 0 if the engine no longer has the toxics. */
    private long heldBytes() throws IOException {
        return heldBytes.isPresent() && link.hasAll(toxics) ? heldBytes.get().bytes() : 0;
    }

    private Impact impact(EngineMetrics now) throws IOException {
        return new Impact(
                toxicCounter(now, "entered_bytes_total") + heldBytes(),
                toxicCounter(now, "held_bytes"),
                toxicCounter(now, "affected_connections_total"),
                disabling ? link.connectionsCut(now) : 0,
                sent(now) - sent(afterApply),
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
        long received = received(now) - received(before);
        return new Impact.ClosedConnections(received, Math.max(0, received - (sent(now) - sent(before))));
    }

    private long toxicCounter(EngineMetrics now, String counter) {
        return toxics.stream()
                .mapToLong(toxic -> now.toxic(link.name(), toxic, counter))
                .sum();
    }

    private long received(EngineMetrics metrics) {
        return Link.streams(direction).stream()
                .mapToLong(stream -> metrics.received(link.name(), Link.name(stream)))
                .sum();
    }

    private long sent(EngineMetrics metrics) {
        return Link.streams(direction).stream()
                .mapToLong(stream -> metrics.sent(link.name(), Link.name(stream)))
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

    /**
     * Measures the bytes that an engine holds on a stalled link, from the operating system's socket counters: bytes
     * received while the effect is active, and not sent. Used for engines that count bytes only when a connection
     * closes.
     */
    private static final class HeldBytes {
        private final Link link;
        private final List<Direction> directions;
        private final Optional<SocketTable> before;
        private long cachedBytes;

        /** Must be called before the effect is applied. */
        HeldBytes(Link link, Direction direction) {
            this.link = link;
            directions =
                    direction == Direction.BOTH ? List.of(Direction.REQUEST, Direction.RESPONSE) : List.of(direction);
            before = link.sockets().read();
        }

        /**
         * Returns the bytes held. The first nonzero result is cached, because reading the counters is expensive. Valid
         * only while the effect is active: otherwise unsent bytes may simply be in transit.
         */
        long bytes() {
            if (cachedBytes == 0 && before.isPresent()) {
                SocketTable earlier = before.get();
                cachedBytes =
                        link.sockets().read().map(now -> held(earlier, now)).orElse(0L);
            }
            return cachedBytes;
        }

        private long held(SocketTable earlier, SocketTable now) {
            return directions.stream()
                    .mapToLong(direction -> Math.min(
                            now.of(link.endpoint(), direction).held(),
                            now.enteredSince(earlier, link.endpoint(), direction)))
                    .sum();
        }
    }
}
