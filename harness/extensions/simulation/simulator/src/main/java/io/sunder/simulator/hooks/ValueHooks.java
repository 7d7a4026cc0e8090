package io.sunder.simulator.hooks;

import io.sunder.simulator.hooks.Hook.Point;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Replaces the values that differ between runs and machines: clocks, random numbers, hash codes and host names. */
public final class ValueHooks {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private ValueHooks() {}

    public static boolean isSimulating() {
        return ThreadHooks.isSimulating();
    }

    public static boolean always() {
        return true;
    }

    @Hook("java/lang/System.nanoTime()J")
    public static long nanoTime() {
        Fiber fiber = Fiber.running();
        return fiber == null ? System.nanoTime() : fiber.nanoTime();
    }

    @Hook("java/lang/System.currentTimeMillis()J")
    public static long currentTimeMillis() {
        Fiber fiber = Fiber.running();
        return fiber == null ? System.currentTimeMillis() : fiber.epochNanos() / NANOS_PER_MILLI;
    }

    @Hook(value = "jdk/internal/misc/VM.getNanoTimeAdjustment(J)J", in = "java/time/")
    public static long nanoTimeAdjustment(long offsetSeconds) {
        Fiber fiber = Fiber.running();
        return fiber == null
                ? JdkInternals.nanoTimeAdjustment(offsetSeconds)
                : fiber.epochNanos() - offsetSeconds * NANOS_PER_SECOND;
    }

    /** A generator without a seed may be static, so it draws from the calling thread instead of its own state. */
    @Hook(value = "java/util/Random.<init>()V", at = Point.EXIT)
    public static void markUnseeded(Random random) {
        JdkInternals.setUnseeded(random, true);
    }

    @Hook(value = "java/util/Random.setSeed(J)V", at = Point.ENTRY)
    public static void markSeeded(Random random) {
        JdkInternals.setUnseeded(random, false);
    }

    public static boolean drawsFromThread(Random random) {
        return JdkInternals.isUnseeded(random) && isSimulating();
    }

    @Hook(value = "java/util/Random.next(I)I", at = Point.BODY, when = "drawsFromThread")
    public static int nextBits(Random random, int bits) {
        return (int) (nextSeed() >>> (Long.SIZE - bits));
    }

    @Hook(value = "java/util/concurrent/ThreadLocalRandom.nextSeed()J", at = Point.BODY, when = "isSimulating")
    public static long nextSeed() {
        return ThreadHooks.current().nextRandom();
    }

    /** The probe selects a thread's queue in a fork-join pool. */
    @Hook(value = "java/util/concurrent/ThreadLocalRandom.getProbe()I", at = Point.BODY, when = "isSimulating")
    public static int probe() {
        return 1;
    }

    @Hook(value = "java/util/SplittableRandom.defaultGen", in = "java/util/SplittableRandom")
    public static AtomicLong defaultSeeds(AtomicLong shared) {
        return isSimulating() ? new AtomicLong(nextSeed()) : shared;
    }

    @Hook(value = "java/security/SecureRandom.nextBytes([B)V", at = Point.BODY, when = "isSimulating")
    public static void nextBytes(SecureRandom random, byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) nextSeed();
        }
    }

    /** Fixes the iteration order of {@code Set.of} and {@code Map.of}, which the JDK varies in each JVM. */
    @Hook(value = "jdk/internal/misc/CDS.getRandomSeedForDumping()J", in = "java/util/ImmutableCollections")
    public static long iterationSalt() {
        return 1;
    }

    /** All identity hash codes are equal in the simulator's JVM, which would make maps of enums slow. */
    @Hook(value = "java/lang/Enum.hashCode()I", at = Point.BODY, when = "always")
    public static int hashEnum(Enum<?> constant) {
        return hashName(constant.name());
    }

    /** Becomes {@code Class.hashCode}. The name of a hidden class, such as a lambda's, contains an address. */
    public static int hashClass(Class<?> type) {
        return type.isHidden() ? 1 : hashName(type.getName());
    }

    /**
     * Returns {@code name.hashCode()}. The JDK hashes classes before {@code System.initPhase1} has set its shared
     * secrets. {@link String#hashCode} would then initialize {@code ArraysSupport}, which would keep a null secret.
     */
    @SuppressWarnings("LoopOverCharArray") // the bounds check of charAt would initialize another class early
    private static int hashName(String name) {
        if (JdkInternals.initLevel() > 0) {
            return name.hashCode();
        }
        int hash = 0;
        for (char character : name.toCharArray()) {
            hash = 31 * hash + character;
        }
        return hash;
    }

    public static boolean isInHostsTable(@Nullable String host) {
        return host != null && isSimulating() && ThreadHooks.current().resolve(host) != null;
    }

    @Hook(
            value = "java/net/InetAddress.getAllByName(Ljava/lang/String;)[Ljava/net/InetAddress;",
            at = Point.BODY,
            when = "isInHostsTable")
    public static InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress address = Objects.requireNonNull(ThreadHooks.current().resolve(host));
        return new InetAddress[] {InetAddress.getByAddress(host, address.getAddress())};
    }
}
