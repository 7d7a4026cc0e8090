package io.sunder.harness.fault;

import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.Limit;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.OnFrames;
import io.sunder.harness.link.Reset;
import io.sunder.harness.link.SlowClose;
import io.sunder.harness.link.SmallSegments;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The effects that faults have on links, each with its settings in YAML; the effects themselves are in {@code link}. */
final class LinkEffects {
    private static final int MAX_BYTES = 1 << 30;

    /** One effect: how its settings are read and written. */
    private record Type<E extends LinkEffect>(
            FaultKind kind,
            Class<E> effect,
            Set<String> keys,
            Function<Settings, E> reader,
            Function<E, Map<String, Object>> writer) {
        Type<E> notAtRandom(String why) {
            return new Type<>(kind.notAtRandom(why), effect, keys, reader, writer);
        }

        Map<String, Object> settings(LinkEffect one) {
            return writer.apply(effect.cast(one));
        }
    }

    private static final List<Type<?>> TYPES = List.of(
            bare("cut", Cut.class, Cut::new, "resets connections and refuses new ones")
                    .notAtRandom("random faults cut off whole nodes"),
            bare(
                    "blackhole",
                    Blackhole.class,
                    Blackhole::new,
                    "discards bytes; connections stay open until the fault ends"),
            bare("stall", Stall.class, Stall::new, "holds bytes and delivers them when the fault ends"),
            new Type<>(
                    LinkFault.kind(
                            "delay",
                            "delays bytes: latency, jitter; with api, only chosen requests or responses",
                            "{link: 2>1, latency: 80ms, jitter: 40ms}"),
                    Delay.class,
                    Set.of("latency", "jitter"),
                    given -> delay(given.required("latency"), given.find("jitter")),
                    delay -> ordered("latency", text(delay.latency()), "jitter", text(delay.jitter()))),
            new Type<>(
                    LinkFault.kind(
                            "throttle",
                            "limits the bandwidth: kilobytes-per-second",
                            "{link: 2>1, kilobytes-per-second: 20}"),
                    Throttle.class,
                    Set.of("kilobytes-per-second"),
                    given -> new Throttle(given.required("kilobytes-per-second").number(1, MAX_BYTES)),
                    throttle -> ordered("kilobytes-per-second", throttle.kilobytesPerSecond())),
            new Type<>(
                    LinkFault.kind(
                            "slice",
                            "splits traffic into small pieces: average-bytes, variation-bytes, pause",
                            "{link: 2>1, average-bytes: 64, variation-bytes: 8, pause: 2ms}"),
                    SmallSegments.class,
                    Set.of("average-bytes", "variation-bytes", "pause"),
                    LinkEffects::slice,
                    slice -> ordered(
                            "average-bytes",
                            slice.averageBytes(),
                            "variation-bytes",
                            slice.variationBytes(),
                            "pause",
                            text(slice.pause()))),
            new Type<>(
                    LinkFault.kind("slow-close", "delays the closing of connections: delay", "{link: 2>1, delay: 3s}")
                            .notAtRandom("it hardly ever meets a connection that ends"),
                    SlowClose.class,
                    Set.of("delay"),
                    given -> new SlowClose(given.required("delay").duration()),
                    slowClose -> ordered("delay", text(slowClose.delay()))),
            new Type<>(
                    LinkFault.kind(
                                    "limit",
                                    "closes a connection after a number of bytes: bytes",
                                    "{link: 2>1, bytes: 10000000000}")
                            .notAtRandom("resets end connections already"),
                    Limit.class,
                    Set.of("bytes"),
                    given -> new Limit(given.required("bytes").number(0, Long.MAX_VALUE)),
                    limit -> ordered("bytes", limit.bytes())),
            new Type<>(
                    LinkFault.kind(
                            "reset",
                            "resets connections some time after bytes arrive: after",
                            "{link: 2>1, after: 1s}"),
                    Reset.class,
                    Set.of("after"),
                    given -> new Reset(
                            given.find("after").map(YamlValue::duration).orElse(Duration.ZERO)),
                    reset -> ordered("after", text(reset.after()))));

    static final List<FaultKind> KINDS = Stream.concat(TYPES.stream().map(Type::kind), FrameEffects.KINDS.stream())
            .toList();

    private LinkEffects() {}

    private static <E extends LinkEffect> Type<E> bare(String word, Class<E> effect, Supplier<E> make, String about) {
        return new Type<>(LinkFault.kind(word, about, "2>1"), effect, Set.of(), given -> make.get(), one -> Map.of());
    }

    /** The kind of fault that has this effect. */
    static FaultKind kindOf(LinkEffect effect) {
        return KINDS.stream()
                .filter(kind -> kind.word().equals(effect.kind()))
                .findFirst()
                .orElseThrow();
    }

    /** The effect's settings and its direction, to be written. */
    static Map<String, Object> settings(LinkEffect effect, Direction direction) {
        if (effect instanceof OnFrames onFrames) {
            return FrameEffects.settings(onFrames, direction);
        }
        Map<String, Object> settings = new LinkedHashMap<>();
        if (direction != Direction.BOTH) {
            settings.put("direction", YamlValue.word(direction));
        }
        settings.putAll(type(effect.kind()).settings(effect));
        return settings;
    }

    private static Type<?> type(String word) {
        return TYPES.stream()
                .filter(type -> type.kind().word().equals(word))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Reads an effect on bytes.
     *
     * @param settings what the fault tells besides its links; nothing that the effect doesn't know may be among it
     */
    static LinkEffect read(String word, YamlValue owner, Map<String, YamlValue> settings) {
        Type<?> type = type(word);
        settings.forEach((key, value) -> {
            if (!type.keys().contains(key)) {
                throw value.error("unknown key '" + key + "' for " + word + "; " + Suggestion.of(key, type.keys())
                        + "known here: "
                        + Stream.concat(type.keys().stream(), LinkFault.KEYS.stream())
                                .sorted()
                                .collect(Collectors.joining(", ")));
            }
        });
        return type.reader().apply(new Settings(word, owner, settings));
    }

    static Delay delay(YamlValue latency, Optional<YamlValue> jitter) {
        if (latency.duration().toMillis() < 1) {
            throw latency.error("at least 1ms was expected");
        }
        Duration spread = jitter.map(YamlValue::duration).orElse(Duration.ZERO);
        if (spread.compareTo(latency.duration()) > 0) {
            throw jitter.orElseThrow().error("more than the latency");
        }
        return new Delay(latency.duration(), spread);
    }

    private static SmallSegments slice(Settings given) {
        int average = given.required("average-bytes").integer(1, MAX_BYTES);
        int variation = given.find("variation-bytes")
                .map(bytes -> bytes.integer(0, MAX_BYTES))
                .orElse(0);
        if (variation >= average) {
            throw given.required("variation-bytes").error("not less than average-bytes");
        }
        return new SmallSegments(
                average, variation, given.find("pause").map(YamlValue::duration).orElse(Duration.ofMillis(1)));
    }

    /** The settings of one effect, by key. */
    private record Settings(String word, YamlValue owner, Map<String, YamlValue> given) {
        YamlValue required(String key) {
            return find(key).orElseThrow(() -> owner.error("the key '" + key + "' is missing; " + word + " needs it"));
        }

        Optional<YamlValue> find(String key) {
            return Optional.ofNullable(given.get(key));
        }
    }

    /**
     * The effect by which nodes are parted: {@code effect}, which needs no setting. If it isn't said, they are parted as by a
     * network that drops packets: nothing arrives until it heals, nothing is lost.
     */
    static LinkEffect parting(Entries entries) {
        return entries.find("effect")
                .<LinkEffect>map(name -> switch (name.text()) {
                    case "cut" -> new Cut();
                    case "blackhole" -> new Blackhole();
                    case "stall" -> new Stall();
                    default ->
                        throw name.error(
                                "'" + name.text() + "' can't part nodes; cut, blackhole or stall was expected");
                })
                .orElseGet(Stall::new);
    }

    /** For faults that let one way pass. */
    static void requireOneWay(LinkEffect effect, Entries entries) {
        if (effect instanceof Cut) {
            throw entries.required("effect")
                    .error("a connection that is cut carries nothing either way; stall or blackhole was expected");
        }
    }

    private static String text(Duration duration) {
        return DurationText.format(duration);
    }

    private static Map<String, Object> ordered(Object... keysAndValues) {
        Map<String, Object> settings = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return settings;
    }
}
