package io.sunder.harness.link;

import io.sunder.harness.proxy.flow.EngineMetrics;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;

/** An effect on a link, which this class applies, measures and heals. Thread-safe: the link's lock guards its state. */
public final class AppliedEffect implements AutoCloseable {
    private final ProxiedLink link;
    final LinkEffect effect;
    final Direction direction;
    private final Consumer<AppliedEffect> whenHealed;

    /** The real Toxiproxy, if it injects this effect. The engine then has an observer under the name of each toxic. */
    private final Optional<RealToxiproxy.Hop> toxiproxy;

    private final Set<String> toxics = new LinkedHashSet<>();

    /** The toxics that act on connection attempts. They are always the engine's, and count no bytes. */
    private final Set<String> synToxics = new LinkedHashSet<>();

    private String prefix = "";
    private EngineMetrics afterApply = EngineMetrics.NONE;

    private boolean disabling;
    private boolean resettingAttempts;
    private boolean healed;
    private Optional<String> witnessAtHeal = Optional.empty();

    AppliedEffect(ProxiedLink link, LinkEffect effect, Direction direction, Consumer<AppliedEffect> whenHealed) {
        this.link = link;
        this.effect = effect;
        this.direction = direction;
        this.whenHealed = whenHealed;
        this.toxiproxy =
                link.toxiproxy().filter(hop -> effect.observer(direction).isPresent());
    }

    /** Applies the effect. If this fails, {@link #heal} undoes the completed part. */
    void apply() throws IOException {
        synchronized (link) {
            EngineMetrics before = link.metrics();
            prefix = effect.kind() + "-" + link.nextEffect() + "-";
            for (String stream : direction.streams()) {
                // Record the name first: the engine may add the toxic even if its response is lost.
                toxics.add(prefix + stream);
                if (toxiproxy.isPresent()) {
                    link.add(prefix + stream, stream, effect.observer(direction).orElseThrow());
                    toxiproxy.get().add(prefix + stream, stream, effect.toxic());
                } else {
                    link.add(prefix + stream, stream, effect.toxic());
                }
            }
            if (effect.disablesProxy(direction)) {
                disabling = true;
                link.disable(before);
            }
            if (effect.forwardsNothing() && direction != Direction.RESPONSE) {
                dropSyns();
            }
            afterApply = link.metrics();
            requireReadable();
        }
    }

    private void dropSyns() throws IOException {
        addSynToxic(new LinkEffect.LinkToxic("drop_syn", Map.of("after", prefix)));
    }

    private void addSynToxic(LinkEffect.LinkToxic toxic) throws IOException {
        if (synToxics.add(prefix + toxic.type())) {
            link.add(prefix + toxic.type(), "upstream", toxic);
        }
    }

    /**
     * Makes connection attempts hang even if the effect blocks only responses, as when all packets in that direction
     * are lost. Otherwise, requests keep arriving on new connections.
     */
    public void blockHandshakes() {
        synchronized (link) {
            try {
                if (effect.forwardsNothing()) {
                    dropSyns();
                }
            } catch (IOException e) {
                throw new LinkException("cannot apply " + this, e);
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

    /**
     * Lets a cut that has closed no connection accept new ones, which its toxics reset before any byte passes. The
     * operating system refuses the connections to a disabled proxy, so no engine could count those as a witness.
     */
    public void observeConnectionAttempts() {
        synchronized (link) {
            if (disabling && witness().isEmpty()) {
                try {
                    addSynToxic(new LinkEffect.LinkToxic("answer_syn", Map.of()));
                    link.enable();
                } catch (IOException e) {
                    throw new LinkException("cannot apply " + this, e);
                }
                disabling = false;
                resettingAttempts = true;
            }
        }
    }

    public LinkId link() {
        return link.endpoint().id();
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
        // First, because clients reconnect at once if the removal of a toxic closes their connections.
        link.remove(synToxics);
        if (toxiproxy.isPresent()) {
            toxiproxy.get().remove(toxics);
        }
        link.remove(toxics);

        if (disabling) {
            link.enable();
            disabling = false;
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
        EngineMetrics now = link.metrics();
        long hung = synToxics.stream()
                .mapToLong(toxic -> now.toxic(link.name(), toxic, "affected_connections_total"))
                .sum();
        Optional<String> witness = Stream.of(
                        effect.witness(impact(now), direction),
                        Impact.ifAny(
                                hung, hung + (hung == 1 ? " connection attempt" : " connection attempts") + " hung"))
                .flatMap(Optional::stream)
                .reduce((bytes, attempts) -> bytes + ", " + attempts);
        // Someone may have removed the toxics through Toxiproxy's API.
        return witness.isPresent() && toxiproxy.isPresent() && !toxiproxy.get().hasAll(toxics)
                ? Optional.empty()
                : witness;
    }

    private Impact impact(EngineMetrics now) {
        return new Impact(
                enteredBytes(now),
                toxicCounter(now, "held_bytes"),
                affectedConnections(now),
                disabling ? link.connectionsCut(now) : 0,
                linkCounter(now::sent) - linkCounter(afterApply::sent),
                new Impact.Frames(
                        toxicCounter(now, "frames_affected_total"),
                        toxicCounter(now, "frames_abandoned_total"),
                        toxicCounter(now, "frame_longest_wait_milliseconds")));
    }

    /** Of overlapping cuts, only the first one's toxic sees an attempt, so they share the counter of the link. */
    private long affectedConnections(EngineMetrics now) {
        return resettingAttempts
                ? now.connections(link.name(), "reset_total") - afterApply.connections(link.name(), "reset_total")
                : toxicCounter(now, "affected_connections_total");
    }

    /** An observer precedes its toxic, so the first bytes that it has counted may have passed unaffected. */
    private long enteredBytes(EngineMetrics now) {
        long entered = toxicCounter(now, "entered_bytes_total");
        if (toxiproxy.isEmpty()) {
            return entered;
        }
        long passedBefore = toxicCounter(afterApply, "entered_bytes_total") - toxicCounter(afterApply, "held_bytes");
        return effect.forwardsNothing() ? toxicCounter(now, "held_bytes") : entered - passedBefore;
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
