package io.sunder.harness.fault;

import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.Limit;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.Reset;
import io.sunder.harness.link.SlowClose;
import io.sunder.harness.link.SmallSegments;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses and writes the YAML settings of link effects. The effects themselves are in the package {@code link}. */
final class LinkEffects {
    private static final int MAX_BYTES = 1 << 30;

    /** The reader and writer of one effect's settings. */
    private record Type<E extends LinkEffect>(
            FaultKind kind,
            Class<E> effect,
            Set<String> keys,
            Function<Entries, E> reader,
            Function<E, Map<String, Object>> writer) {
        Type<E> excludedFromRandom(String reason) {
            return new Type<>(kind.excludedFromRandom(reason), effect, keys, reader, writer);
        }

        Map<String, Object> settings(LinkEffect one) {
            return writer.apply(effect.cast(one));
        }
    }

    private static final List<Type<?>> TYPES = List.of(
            withoutSettings("cut", Cut.class, Cut::new, "resets connections and refuses new ones")
                    .excludedFromRandom("random schedules isolate entire nodes instead"),
            withoutSettings(
                    "blackhole",
                    Blackhole.class,
                    Blackhole::new,
                    "discards bytes; connections stay open until the fault ends"),
            withoutSettings("stall", Stall.class, Stall::new, "holds bytes and delivers them when the fault ends"),
            new Type<>(
                    LinkFault.kind(
                            "delay",
                            "delays bytes: latency, jitter; with api, only chosen requests or responses",
                            "{link: 2-to-1, latency: 80ms, jitter: 40ms}"),
                    Delay.class,
                    Set.of("latency", "jitter"),
                    LinkEffects::delay,
                    delay -> YamlMapping.of("latency", delay.latency(), "jitter", delay.jitter())),
            new Type<>(
                    LinkFault.kind(
                            "throttle",
                            "limits the bandwidth: kilobytes-per-second",
                            "{link: 2-to-1, kilobytes-per-second: 20}"),
                    Throttle.class,
                    Set.of("kilobytes-per-second"),
                    entries -> new Throttle(
                            entries.required("kilobytes-per-second").number(1, MAX_BYTES)),
                    throttle -> YamlMapping.of("kilobytes-per-second", throttle.kilobytesPerSecond())),
            new Type<>(
                    LinkFault.kind(
                            "slice",
                            "splits traffic into small pieces: average-bytes, variation-bytes, pause",
                            "{link: 2-to-1, average-bytes: 64, variation-bytes: 8, pause: 2ms}"),
                    SmallSegments.class,
                    Set.of("average-bytes", "variation-bytes", "pause"),
                    LinkEffects::slice,
                    slice -> YamlMapping.of(
                            "average-bytes",
                            slice.averageBytes(),
                            "variation-bytes",
                            slice.variationBytes(),
                            "pause",
                            slice.pause())),
            new Type<>(
                    LinkFault.kind("slow-close", "delays the closing of connections: delay", "{link: 2-to-1, delay: 3s}")
                            .excludedFromRandom(
                                    "it rarely has an effect, since connections seldom close during a short fault"),
                    SlowClose.class,
                    Set.of("delay"),
                    entries -> new SlowClose(entries.required("delay").duration()),
                    slowClose -> YamlMapping.of("delay", slowClose.delay())),
            new Type<>(
                    LinkFault.kind(
                                    "limit",
                                    "closes a connection after a number of bytes: bytes",
                                    "{link: 2-to-1, bytes: 10000000000}")
                            .excludedFromRandom("resets already cover closed connections"),
                    Limit.class,
                    Set.of("bytes"),
                    entries -> new Limit(entries.required("bytes").number(0, Long.MAX_VALUE)),
                    limit -> YamlMapping.of("bytes", limit.bytes())),
            new Type<>(
                    LinkFault.kind(
                            "reset",
                            "resets connections some time after bytes arrive: after",
                            "{link: 2-to-1, after: 1s}"),
                    Reset.class,
                    Set.of("after"),
                    entries -> new Reset(entries.duration("after", Duration.ZERO)),
                    reset -> YamlMapping.of("after", reset.after())));

    static final List<FaultKind> KINDS = Stream.concat(TYPES.stream().map(Type::kind), FrameEffects.KINDS.stream())
            .toList();

    private LinkEffects() {}

    private static <E extends LinkEffect> Type<E> withoutSettings(
            String name, Class<E> effect, Supplier<E> make, String description) {
        return new Type<>(
                LinkFault.kind(name, description, "2-to-1"), effect, Set.of(), entries -> make.get(), one -> Map.of());
    }

    /** Returns the kind of fault that has this effect. */
    static FaultKind kindOf(LinkEffect effect) {
        return FaultKinds.find(effect.kind()).orElseThrow();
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

    /**
     * Reads an effect on the byte stream.
     *
     * @param settings the fault's entries other than those that select links; unknown keys are rejected
     */
    static LinkEffect read(String name, YamlValue owner, Map<String, YamlValue> settings) {
        Type<?> type = type(name);
        settings.forEach((key, value) -> {
            if (!type.keys().contains(key)) {
                throw value.error("unknown key '" + key + "' for " + name + "; " + Suggestion.of(key, type.keys())
                        + "known here: "
                        + Stream.concat(type.keys().stream(), LinkFault.KEYS.stream())
                                .sorted()
                                .collect(Collectors.joining(", ")));
            }
        });
        return type.reader().apply(new Entries(owner, settings));
    }

    static Delay delay(Entries entries) {
        YamlValue latency = entries.required("latency");
        if (latency.duration().toMillis() < 1) {
            throw latency.error("at least 1ms was expected");
        }
        Duration spread = entries.duration("jitter", Duration.ZERO);
        if (spread.compareTo(latency.duration()) > 0) {
            throw entries.required("jitter").error("must not exceed the latency");
        }
        return new Delay(latency.duration(), spread);
    }

    private static SmallSegments slice(Entries entries) {
        int average = entries.required("average-bytes").integer(1, MAX_BYTES);
        int variation = entries.integer("variation-bytes", 0, MAX_BYTES, 0);
        if (variation >= average) {
            throw entries.required("variation-bytes").error("must be less than average-bytes");
        }
        return new SmallSegments(average, variation, entries.duration("pause", Duration.ofMillis(1)));
    }

    /**
     * Reads the {@code effect} of a network partition. The default, {@code stall}, behaves like packet loss under TCP:
     * nothing arrives until the heal, and nothing is lost.
     */
    static LinkEffect partitionEffect(Entries entries) {
        return switch (entries.text("effect", "stall")) {
            case "cut" -> new Cut();
            case "blackhole" -> new Blackhole();
            case "stall" -> new Stall();
            default ->
                throw entries.required("effect")
                        .notOneOf(List.of("cut", "blackhole", "stall"), "cannot partition nodes");
        };
    }

    /** Rejects {@code cut} for faults that block only one direction. */
    static void requireOneWay(LinkEffect effect, Entries entries) {
        if (effect instanceof Cut) {
            throw entries.required("effect").error("cut blocks both directions; stall or blackhole was expected");
        }
    }
}
