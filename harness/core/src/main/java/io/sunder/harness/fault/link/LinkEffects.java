package io.sunder.harness.fault.link;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.Limit;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.PacketLoss;
import io.sunder.harness.link.Reset;
import io.sunder.harness.link.Silence;
import io.sunder.harness.link.SlowClose;
import io.sunder.harness.link.SmallSegments;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import io.sunder.histories.history.event.FaultEvent.Wording;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parses and writes the YAML settings of link effects. The effects themselves are in the package {@code link}. */
public final class LinkEffects {
    private static final int MAX_BYTES = 1 << 30;

    private static final KeySyntax DIRECTION = key(
                    "direction",
                    ScalarSyntax.constants(Direction.class, "is not a direction"),
                    "The affected traffic: requests go from 'from' to 'to', and responses come back.")
            .orElse(Direction.BOTH);

    /** The settings of a delay, of bytes or of frames. */
    private static final List<KeySyntax> DELAY = List.of(
            key("latency", ScalarSyntax.DURATION, "The added delay.").required().withSynonyms("delay", "by"),
            key("jitter", ScalarSyntax.DURATION, "The maximum deviation from the latency.")
                    .orElse(Duration.ZERO));

    private static final KeySyntax IDLE = key(
                    "idle",
                    ScalarSyntax.DURATION,
                    "The time without bytes after which a connection goes silent. By default, all open ones do at once.")
            .orElse(Duration.ZERO);

    private static final KeySyntax PER = key(
                    "per",
                    ScalarSyntax.constants(Throttle.Scope.class, "cannot share a limit"),
                    "What shares the limit: the connections of a link, the links of a node, or nothing.")
            .orElse(Throttle.Scope.LINK);

    /** The {@code effect} of a network partition. */
    static final KeySyntax PARTITION_EFFECT = key(
                    "effect",
                    ScalarSyntax.keywords(List.of("cut", "blackhole", "stall"), "cannot partition nodes"),
                    "What happens to blocked traffic. With stall, it is delivered after the heal, as with TCP.")
            .orElse("stall");

    /** A kind of fault, and the writer of its effect's settings. */
    private record Type<E extends LinkEffect>(
            FaultKind kind, Class<E> effect, Function<E, Map<String, Object>> writer) {
        Map<String, Object> settings(LinkEffect one) {
            return writer.apply(effect.cast(one));
        }
    }

    private static final List<Type<?>> TYPES = List.of(
            new Type<>(
                    kind(
                                    "cut",
                                    "cut",
                                    "resets connections and refuses new ones",
                                    "2-to-1",
                                    List.of(),
                                    none -> new Cut())
                            .withSynonyms("disconnect"),
                    Cut.class,
                    cut -> Map.of()),
            new Type<>(
                    kind(
                                    "blackhole",
                                    "dropped",
                                    "discards bytes; connections stay open until the fault ends",
                                    "2-to-1",
                                    List.of(),
                                    none -> new Blackhole())
                            .withSynonyms("timeout"),
                    Blackhole.class,
                    blackhole -> Map.of()),
            new Type<>(
                    kind(
                            "stall",
                            "held back",
                            "holds bytes and delivers them when the fault ends",
                            "2-to-1",
                            List.of(),
                            none -> new Stall()),
                    Stall.class,
                    stall -> Map.of()),
            new Type<>(
                    FrameEffects.delay(
                                    kind(
                                            "delay",
                                            "delayed by {latency}",
                                            "delays bytes: latency, jitter; with api, only chosen requests or responses",
                                            "{link: 2-to-1, latency: 80ms, jitter: 40ms}",
                                            DELAY,
                                            LinkEffects::delay),
                                    DELAY)
                            .withSynonyms("latency", "lag", "slow", "jitter"),
                    Delay.class,
                    delay -> YamlMapping.of("latency", delay.latency(), "jitter", delay.jitter())),
            new Type<>(
                    kind(
                                    "packet-loss",
                                    "losing {percent} % of their packets",
                                    "loses packets, which TCP retransmits after a delay: percent",
                                    "{link: 2-to-1, percent: 5}",
                                    List.of(key("percent", ScalarSyntax.integer(1, 99), "The share of lost packets.")
                                            .required()),
                                    entries -> new PacketLoss(entries.integer("percent")))
                            .withSynonyms("loss", "packet_loss")
                            .excludedFromRandom("delays with jitter already cover it"),
                    PacketLoss.class,
                    loss -> YamlMapping.of("percent", loss.percent())),
            new Type<>(
                    kind(
                                    "throttle",
                                    "limited to {kilobytes-per-second} KB/s",
                                    "limits the bandwidth: kilobytes-per-second, per",
                                    "{link: 2-to-1, kilobytes-per-second: 20}",
                                    List.of(
                                            key(
                                                            "kilobytes-per-second",
                                                            ScalarSyntax.integer(0, MAX_BYTES),
                                                            "The limit in each direction. With 0, the fault is a stall.")
                                                    .required()
                                                    .withSynonyms("rate", "bandwidth"),
                                            PER),
                                    LinkEffects::throttle)
                            .withSynonyms("bandwidth"),
                    Throttle.class,
                    throttle -> YamlMapping.of(
                            "kilobytes-per-second",
                            throttle.kilobytesPerSecond(),
                            "per",
                            YamlMapping.unless(Throttle.Scope.LINK, throttle.per()))),
            new Type<>(
                    kind(
                            "slice",
                            "split into small packets",
                            "splits traffic into small pieces: average-bytes, variation-bytes, pause",
                            "{link: 2-to-1, average-bytes: 64, variation-bytes: 8, pause: 2ms}",
                            List.of(
                                    key("average-bytes", ScalarSyntax.integer(1, MAX_BYTES), "The size of a piece.")
                                            .required(),
                                    key("variation-bytes", ScalarSyntax.integer(0, MAX_BYTES), "Its variation.")
                                            .orElse(0),
                                    key("pause", ScalarSyntax.DURATION, "The pause after each piece.")
                                            .orElse("1ms")),
                            LinkEffects::slice),
                    SmallSegments.class,
                    slice -> YamlMapping.of(
                            "average-bytes", slice.averageBytes(),
                            "variation-bytes", slice.variationBytes(),
                            "pause", slice.pause())),
            new Type<>(
                    kind(
                                    "slow-close",
                                    "slow to close",
                                    "delays the closing of connections: delay",
                                    "{link: 2-to-1, delay: 3s}",
                                    List.of(key("delay", ScalarSyntax.DURATION, "The delay of each close.")
                                            .required()),
                                    entries -> new SlowClose(entries.duration("delay")))
                            .excludedFromRandom(
                                    "it rarely has an effect, since connections seldom close during a short fault"),
                    SlowClose.class,
                    slowClose -> YamlMapping.of("delay", slowClose.delay())),
            new Type<>(
                    kind(
                                    "limit",
                                    "cut after {bytes} bytes",
                                    "closes a connection after a number of bytes: bytes",
                                    "{link: 2-to-1, bytes: 10000000000}",
                                    List.of(key("bytes", ScalarSyntax.integer(0, Long.MAX_VALUE), "The bytes to pass.")
                                            .required()),
                                    entries -> new Limit(entries.number("bytes")))
                            .withSynonyms("limit_data")
                            .excludedFromRandom("resets already cover closed connections"),
                    Limit.class,
                    limit -> YamlMapping.of("bytes", limit.bytes())),
            new Type<>(
                    kind(
                                    "reset",
                                    "reset",
                                    "resets connections some time after bytes arrive: after",
                                    "{link: 2-to-1, after: 1s}",
                                    List.of(key("after", ScalarSyntax.DURATION, "The time until the reset.")
                                            .orElse(Duration.ZERO)),
                                    entries -> new Reset(entries.duration("after")))
                            .withSynonyms("reset_peer"),
                    Reset.class,
                    reset -> YamlMapping.of("after", reset.after())),
            new Type<>(
                    FaultKind.of(
                                    "silence",
                                    "discards the bytes of open or idle connections, while new ones work: idle",
                                    "{link: 2-to-1, idle: 5s}",
                                    LinkFault.LINKS.and(List.of(IDLE)),
                                    (entries, names) -> new LinkFault(
                                            new Silence(entries.duration("idle")),
                                            Direction.BOTH,
                                            LinkFault.links(entries, names)))
                            .worded(new Wording(
                                    "connections on {traffic} go silent",
                                    Optional.of("the silent connections on {traffic} are closed")))
                            .withSynonyms("firewall", "half-open"),
                    Silence.class,
                    silence -> YamlMapping.of("idle", YamlMapping.unless(Duration.ZERO, silence.idle()))));

    public static final List<FaultKind> KINDS = Stream.concat(
                    TYPES.stream().map(Type::kind), FrameEffects.KINDS.stream())
            .map(kind -> kind.inFamily(LinkInjection.FAMILY))
            .toList();

    private LinkEffects() {}

    /** Returns a kind of fault that applies an effect to the byte stream of links. */
    private static FaultKind kind(
            String name,
            String participle,
            String description,
            String example,
            List<KeySyntax> settings,
            Function<Entries, LinkEffect> reader) {
        return FaultKind.of(
                        name,
                        description,
                        example,
                        LinkFault.LINKS.and(List.of(DIRECTION)).and(settings),
                        (entries, names) -> new LinkFault(
                                reader.apply(entries),
                                entries.constant("direction", Direction.class),
                                LinkFault.links(entries, names)))
                .worded(LinkWording.of(participle));
    }

    /** Returns the kind of fault that has this effect. */
    static FaultKind kindOf(LinkEffect effect) {
        return KINDS.stream()
                .filter(kind -> kind.name().equals(effect.kind()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the effect's direction and settings, for writing. */
    static Map<String, Object> settings(LinkEffect effect, Direction direction) {
        if (effect instanceof FrameEffect onFrames) {
            return FrameEffects.settings(onFrames, direction);
        }
        Map<String, Object> settings = YamlMapping.of("direction", YamlMapping.unless(Direction.BOTH, direction));
        settings.putAll(type(effect.kind()).settings(effect));
        return settings;
    }

    private static Type<?> type(String name) {
        return TYPES.stream()
                .filter(type -> type.kind().name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    static Delay delay(Entries entries) {
        YamlValue latency = entries.required("latency");
        if (latency.duration().toMillis() < 1) {
            throw latency.error("at least 1ms was expected");
        }
        Duration spread = entries.duration("jitter");
        if (spread.compareTo(latency.duration()) > 0) {
            throw entries.required("jitter").error("must not exceed the latency");
        }
        return new Delay(latency.duration(), spread);
    }

    private static SmallSegments slice(Entries entries) {
        int average = entries.integer("average-bytes");
        int variation = entries.integer("variation-bytes");
        if (variation >= average) {
            throw entries.required("variation-bytes").error("must be less than average-bytes");
        }
        return new SmallSegments(average, variation, entries.duration("pause"));
    }

    /** Reads the key {@link #PARTITION_EFFECT}. */
    static LinkEffect partitionEffect(Entries entries) {
        return switch (entries.text("effect")) {
            case "cut" -> new Cut();
            case "blackhole" -> new Blackhole();
            default -> new Stall();
        };
    }

    /** Rejects {@code cut} for faults that block only one direction. */
    static void requireOneWay(LinkEffect effect, Entries entries) {
        if (effect instanceof Cut) {
            throw entries.required("effect").error("cut blocks both directions; stall or blackhole was expected");
        }
    }

    /** Toxiproxy's users stop a link with a bandwidth of 0. That toxic drops no bytes, and closes no connection. */
    private static LinkEffect throttle(Entries entries) {
        long rate = entries.number("kilobytes-per-second");
        return rate == 0 ? new Stall() : new Throttle(rate, entries.constant("per", Throttle.Scope.class));
    }
}
