package io.sunder.workloads.workload;

import io.sunder.histories.history.WorkloadWitness;
import io.sunder.workloads.client.ClientProgress;
import io.sunder.workloads.client.ProducerSession;
import io.sunder.workloads.client.RecordedConsumer;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * The basic workload. Producers append unique values to all partitions, consumers read all partitions from the
 * beginning, and other clients request end offsets. All other workloads have the same producers and end-offset readers.
 */
class LogWorkload extends Workload {
    LogWorkload() {
        this("log", "producers write, consumers read assigned partitions, and other clients request end offsets");
    }

    /** Creates a workload that extends this one. */
    LogWorkload(String name, String description, Setting<?>... additional) {
        super(name, description, additional);
    }

    @Override
    public Optional<WorkloadWitness> witness() {
        return Optional.empty();
    }

    @Override
    final ReaderWorker<?> consumer(Context run, int n) {
        return new ReaderWorker<>(
                () -> run.clients()
                        .consumer(
                                consumerRole(),
                                rack(run.racks(), n),
                                run.records().existing()),
                new FromBeginning(
                        run.progress()
                                .reader("consumer " + (n + 1), run.records().names()),
                        run.clock()),
                run.clock());
    }

    /** Assigns all partitions, seeks to their beginning, and polls. */
    static final class FromBeginning extends ReaderWorker.Polling<RecordedConsumer> {
        private final ClientProgress.Client progress;

        FromBeginning(ClientProgress.Client progress, Clock clock) {
            super(clock);
            this.progress = progress;
        }

        @Override
        public void start(RecordedConsumer consumer) {
            consumer.reportTo(progress);
            consumer.assignFromBeginning();
        }
    }

    /** Periodically requests the end offsets of all partitions. */
    static final class EndOffsetPolling implements ReaderWorker.Reading<RecordedConsumer> {
        private static final Duration INTERVAL = Duration.ofMillis(250);

        private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

        @Override
        public void start(RecordedConsumer consumer) {
            // Nothing to assign: an end-offset request names its partitions.
        }

        @Override
        public Duration read(RecordedConsumer consumer) {
            consumer.endOffsets(REQUEST_TIMEOUT);
            return consumer.pollRate().interval(INTERVAL);
        }
    }

    /**
     * Sends the workload's next value to a random partition, repeatedly. A broken session is replaced by a new one with
     * new processes.
     */
    static final class ProducerWorker extends SendingWorker {
        private static final Duration BROKEN_CLOSE_TIMEOUT = Duration.ofSeconds(1);

        /** Prevents records that are rejected immediately, such as oversized ones, from flooding the history. */
        private static final Duration REJECTION_BACKOFF = Duration.ofMillis(20);

        private final Supplier<ProducerSession> sessions;
        private final WorkloadRecords written;
        private final ClientProgress.Client progress;
        private final int sendsPerFlush;
        private long sends;
        private boolean prefersPending;

        /** {@code n} is the producer's index, counted from 0. */
        ProducerWorker(Workload.Context run, int n) {
            super(run, n);
            this.sendsPerFlush = run.get(Workload.SENDS_PER_FLUSH);
            this.written = run.settings().kind().written(run.records());
            this.sessions = () -> run.clients()
                    .producer(run.settings().acksOf(n), run.settings().maxInFlight(), written);

            this.progress = run.progress().writer("producer " + (n + 1), written.names());
        }

        @Override
        void work() throws InterruptedException {
            while (!stopping()) {
                ProducerSession session = sessions.get();
                session.reportTo(progress);
                try {
                    sendUntilBroken(session);
                } finally {
                    session.close(stopping() ? untilDeadline() : BROKEN_CLOSE_TIMEOUT);
                }
                if (!stopping()) {
                    clock.sleep(REOPEN_BACKOFF.toNanos());
                }
            }
        }

        private void sendUntilBroken(ProducerSession session) throws InterruptedException {
            while (!stopping() && !session.broken()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                OptionalInt process = session.takeIdle(STOP_CHECK_INTERVAL);
                if (process.isPresent()) {
                    sendWhenPermitted(session, process.getAsInt());
                }
            }
        }

        /**
         * Every other send goes to a partition in which the run awaits progress. The rest keep the other partitions in
         * use, whose acknowledgements prove that a stall is not the machine's.
         */
        private int nextPartition() {
            int drawn = written.drawExisting(random, 0);
            prefersPending = !prefersPending;
            return prefersPending ? progress.nextPending(drawn) : drawn;
        }

        private void sendWhenPermitted(ProducerSession session, int process) throws InterruptedException {
            OptionalInt probe = progress.nextProbe();
            OptionalInt partition = probe.isPresent() || awaitPermits(1, session::broken)
                    ? session.partitionWithCapacity(probe.orElseGet(this::nextPartition))
                    : OptionalInt.empty();
            if (partition.isEmpty()) {
                session.release(process);
            } else if (!session.send(
                    process, partition.getAsInt(), nextValues(1), probe.isPresent() ? 0 : lateNanos())) {
                clock.sleep(REJECTION_BACKOFF.toNanos());
            } else if (sendsPerFlush > 0 && ++sends % sendsPerFlush == 0) {
                session.flush();
            }
        }
    }
}
