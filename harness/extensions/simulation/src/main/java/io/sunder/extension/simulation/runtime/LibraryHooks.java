package io.sunder.extension.simulation.runtime;

import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.kernel.SimulatedThread;
import io.sunder.simulator.kernel.StaticFields;
import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the simulator must know about Kafka and Netty, mainly the static state that processes must not share. */
public final class LibraryHooks {
    /**
     * The static variables and counters that are restored before each simulation. Netty's other counters number static
     * fields, and must keep counting.
     */
    static final Predicate<String> RESTORED_FIELDS = Pattern.compile(
                    "(kafka|org\\.apache\\.kafka|io\\.sunder)\\..*|io\\.netty\\..*\\.(nextSequence|poolId)")
            .asMatchPredicate();

    /** The numbers of the native libraries that this JVM has unpacked. A plain counter would be restored. */
    private static final BitSet UNPACKED_LIBRARIES = new BitSet();

    private static final long LOCAL_FETCH_NANOS = 5_000_000;

    private LibraryHooks() {}

    /**
     * Each class loader unpacks the native code of zstd and LZ4 under a random name, and the JVM refuses to load one
     * name twice. All class initializers draw the same random numbers, so the names must differ in another way.
     */
    @Hook(
            value = "java/io/File.createTempFile(Ljava/lang/String;Ljava/lang/String;Ljava/io/File;)Ljava/io/File;",
            in = "com/github/luben/zstd/")
    public static File nativeLibraryIn(String prefix, String suffix, @Nullable File directory) throws IOException {
        return File.createTempFile(prefix + nextLibraryNumber() + "-", suffix, directory);
    }

    /** See {@link #nativeLibraryIn}. */
    @Hook(
            value = "java/io/File.createTempFile(Ljava/lang/String;Ljava/lang/String;)Ljava/io/File;",
            in = "net/jpountz/")
    public static File nativeLibrary(String prefix, String suffix) throws IOException {
        return nativeLibraryIn(prefix, suffix, null);
    }

    /** Snappy names its native library with a UUID; see {@link #nativeLibraryIn}. */
    @Hook(value = "java/util/UUID.randomUUID()Ljava/util/UUID;", in = "org/xerial/snappy/")
    public static UUID nativeLibraryId() {
        return new UUID(0, nextLibraryNumber());
    }

    private static int nextLibraryNumber() {
        int number = UNPACKED_LIBRARIES.length();
        UNPACKED_LIBRARIES.set(number);
        return number;
    }

    /** Singletons with threads or state that depends on time. */
    @Hook({
        "org/apache/kafka/server/metrics/KafkaYammerMetrics.INSTANCE",
        "org/apache/kafka/common/record/CompressionRatioEstimator.COMPRESSION_RATIO",
        "org/apache/kafka/common/record/internal/CompressionRatioEstimator.COMPRESSION_RATIO",
        "io/netty/util/concurrent/GlobalEventExecutor.INSTANCE"
    })
    public static Object perProcess(Object shared) {
        return StaticFields.perProcess(shared);
    }

    /**
     * Gives a duration to each fetch of the thread that moves replicas between log directories. That thread fetches
     * without a pause until the controller has accepted the move, which would take most of a simulation's CPU time.
     */
    @Hook(
            value = {
                "org/apache/kafka/server/storage/log/FetchIsolation.LOG_END",
                "org/apache/kafka/storage/internals/log/FetchIsolation.LOG_END"
            },
            in = "kafka/server/LocalLeaderEndPoint")
    public static Object localFetch(Object isolation) {
        SimulatedThread.current().delay(LOCAL_FETCH_NANOS);
        return isolation;
    }

    /**
     * The cache of remote indexes does its maintenance in the common pool, which all simulations of a JVM would share.
     * The simulator gives {@code CompletableFuture} a pool for each process.
     */
    @Hook(
            value = "java/util/concurrent/ForkJoinPool.commonPool()Ljava/util/concurrent/ForkJoinPool;",
            in = "com/github/benmanes/caffeine/")
    public static ForkJoinPool poolOfProcess() {
        return (ForkJoinPool) new CompletableFuture<>().defaultExecutor();
    }

    /**
     * The log cleaner clears a map of megabytes at each cleaning. The JDK's loop does that byte by byte, because
     * workers turn off the compiler's loop optimizations.
     */
    @Hook(value = "java/util/Arrays.fill([BIIB)V", in = "org/apache/kafka/storage/internals/log/SkimpyOffsetMap")
    public static void fill(byte[] array, int from, int to, byte value) {
        Arrays.fill(array, from, Math.min(to, from + 1), value);
        for (int filled = 1; filled < to - from; filled += Math.min(filled, to - from - filled)) {
            System.arraycopy(array, from, array, from + filled, Math.min(filled, to - from - filled));
        }
    }

    /** Signal handlers would belong to the whole JVM, and a simulated process has no JMX clients to report to. */
    @Hook({
        "org/apache/kafka/common/utils/LoggingSignalHandler.register()V",
        "org/apache/kafka/common/utils/internals/LoggingSignalHandler.register()V",
        "org/apache/kafka/server/metrics/FilteringJmxReporter.start()V"
    })
    public static void skip() {}

    /**
     * Metrics that only a JMX client could read take a tenth of a simulation's time. The sensors of quotas and
     * throttles affect behaviour, and are in other packages.
     */
    @Hook(
            value = {
                "org/apache/kafka/common/metrics/Sensor.record(DJ)V",
                "org/apache/kafka/common/metrics/Sensor.record(DJZ)V",
                "org/apache/kafka/common/metrics/Sensor.record(D)V",
                "org/apache/kafka/common/metrics/Sensor.record()V"
            },
            in = {"org/apache/kafka/common/network/", "org/apache/kafka/clients/"})
    public static void skipSensor() {}

    /** These meters are in static maps, so only a JVM's first simulation would create them and schedule their ticks. */
    @Hook({
        "kafka/server/DelayedProduceMetrics$.recordExpiration(Lorg/apache/kafka/common/TopicPartition;)V",
        "kafka/server/DelayedRemoteListOffsetsMetrics$.recordExpiration(Lorg/apache/kafka/common/TopicPartition;)V",
        "org/apache/kafka/server/purgatory/DelayedProduce.recordExpiration(Lorg/apache/kafka/common/TopicPartition;)V",
        "org/apache/kafka/server/purgatory/DelayedRemoteListOffsets.recordExpiration(Lorg/apache/kafka/common/TopicPartition;)V"
    })
    public static void skipExpirationMeter() {}

    @Hook({"com/yammer/metrics/core/Histogram.update(J)V", "com/yammer/metrics/core/Histogram.update(I)V"})
    public static void skipHistogram() {}

    @Hook(
            value = {
                "org/apache/kafka/common/metrics/MetricsReporter.metricChange(Lorg/apache/kafka/common/metrics/KafkaMetric;)V",
                "org/apache/kafka/common/metrics/MetricsReporter.metricRemoval(Lorg/apache/kafka/common/metrics/KafkaMetric;)V"
            },
            in = "org/apache/kafka/common/metrics/Metrics")
    public static void skipReporter() {}
}
