package io.sunder.broker.server;

import io.sunder.broker.log.LogDirectory;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.replica.LocalPartition;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a broker's periodic disk tasks: flushes, high watermark checkpoints, retention and compaction. */
final class Housekeeping implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

    private final LogDirectory directory;
    private final BrokerCore core;
    private final ServerSettings settings;
    private final Consumer<Throwable> onFatalError;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(Threads.named("housekeeping"));

    Housekeeping(LogDirectory directory, BrokerCore core, ServerSettings settings, Consumer<Throwable> onFatalError) {
        this.directory = directory;
        this.core = core;
        this.settings = settings;
        this.onFatalError = onFatalError;
    }

    void start() {
        every(1000, directory::housekeep);
        every(period("replica.high.watermark.checkpoint.interval.ms", 5000), this::checkpoint);
        every(period("log.retention.check.interval.ms", 300_000), this::enforceRetention);
        every(period("log.cleaner.backoff.ms", 15_000), this::compact);
    }

    private long period(String key, long defaultMs) {
        return Math.max(1, settings.duration(key, defaultMs));
    }

    private void every(long periodMs, Runnable task) {
        ScheduledFuture<?> unused = executor.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (KafkaStorageException e) {
                        if (directory.failure().isPresent()) {
                            onFatalError.accept(e);
                        }
                    } catch (RuntimeException e) {
                        LOG.error("housekeeping failed", e);
                    }
                },
                periodMs,
                periodMs,
                TimeUnit.MILLISECONDS);
    }

    void checkpoint() {
        Map<TopicPartition, Long> highWatermarks = highWatermarks();
        if (!highWatermarks.isEmpty()) {
            directory.checkpointHighWatermarks(highWatermarks);
        }
    }

    private Map<TopicPartition, Long> highWatermarks() {
        try {
            return core.thread()
                    .submit(() -> core.replicas().partitions().stream()
                            .collect(Collectors.toMap(LocalPartition::id, LocalPartition::highWatermark)))
                    .toCompletableFuture()
                    .get(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("Failed to read the high watermarks: {}", e.toString());
            return Map.of();
        }
    }

    private void enforceRetention() {
        highWatermarks().forEach((id, offset) -> directory.log(id).ifPresent(log -> log.enforceRetention(offset)));
    }

    private void compact() {
        highWatermarks().forEach((id, offset) -> directory.log(id).ifPresent(log -> log.compact(offset)));
    }

    @Override
    public void close() {
        Threads.shutdown(executor);
    }
}
