package io.sunder.broker.server;

import io.sunder.broker.log.DiskLogs;
import io.sunder.broker.log.LogDirectory;
import io.sunder.broker.network.CoreThread;
import io.sunder.broker.replica.BrokerNode;
import io.sunder.broker.replica.MetadataImage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.KafkaStorageException;

/** Drives a broker's state machine from the core thread. */
final class BrokerMachine implements CoreThread.Machine {
    private static final long TICK_MS = 10;

    private final LogDirectory directory;
    private final Runnable onReady;
    private final Consumer<Throwable> onFatalError;
    private final CountDownLatch shutdownAllowed = new CountDownLatch(1);
    private Optional<BrokerNode> node = Optional.empty();
    private Optional<DiskLogs> logs = Optional.empty();
    private List<Runnable> coordinators = List.of();
    private boolean served;
    private boolean failed;
    private long settingsOffset;

    /**
     * Creates an instance without a broker; {@link #attach} attaches one.
     *
     * @param onReady called once, when the broker can start serving requests
     * @param onFatalError called if the log directory fails
     */
    BrokerMachine(LogDirectory directory, Runnable onReady, Consumer<Throwable> onFatalError) {
        this.directory = directory;
        this.onReady = onReady;
        this.onFatalError = onFatalError;
    }

    void attach(BrokerNode broker, DiskLogs brokerLogs, List<Runnable> coordinatorTicks) {
        node = Optional.of(broker);
        logs = Optional.of(brokerLogs);
        coordinators = coordinatorTicks;
    }

    MetadataImage image() {
        return node.orElseThrow().image();
    }

    /** Waits until the controller allows the broker to shut down. Must not be called on the core thread. */
    void awaitShutdownAllowed(long timeoutMs) {
        try {
            shutdownAllowed.await(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void afterBatch() {
        long end = image().endOffset();
        if (end != settingsOffset) {
            settingsOffset = end;
            logs.orElseThrow().settingsChanged();
        }
        if (!served && !node.orElseThrow().fenced()) {
            served = true;
            onReady.run();
        }
    }

    @Override
    public void tick() {
        BrokerNode broker = node.orElseThrow();
        broker.tick();
        coordinators.forEach(Runnable::run);
        if (broker.shouldShutDown()) {
            shutdownAllowed.countDown();
        }
        if (!failed && directory.failure().isPresent()) {
            failed = true;
            onFatalError.accept(new KafkaStorageException(directory.failure().get()));
        }
    }

    @Override
    public long nanosToNextTick() {
        long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        long next = Math.min(TICK_MS, node.orElseThrow().replicas().nextDeadlineMs() - now);
        return TimeUnit.MILLISECONDS.toNanos(Math.max(1, next));
    }
}
