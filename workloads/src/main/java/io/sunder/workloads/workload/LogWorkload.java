package io.sunder.workloads.workload;

import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.ProducerSession;
import io.sunder.workloads.client.RecordedConsumer;
import io.sunder.workloads.client.WorkloadRecords;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Producers append unique values to all partitions, consumers assign themselves all partitions and read them from their beginning,
 * others ask for end offsets. The other workloads have these producers and askers as well.
 */
class LogWorkload extends Workload {
    LogWorkload() {
        this("log", "producers write, consumers read assigned partitions, and other clients ask for end offsets");
    }

    /** A workload with these consumers and something besides. */
    LogWorkload(String name, String about, Setting<?>... own) {
        super(name, about, own);
    }

    @Override
    final ReaderWorker<?> consumer(Context run, int n) {
        return new ReaderWorker<>(
                () -> run.clients().consumer("consumer", rack(run.racks(), n), run.records()),
                new FromBeginning(run.clock()),
                run.clock());
    }

    /** Assigns all keys from their beginning, then polls. */
    static final class FromBeginning extends ReaderWorker.Polling<RecordedConsumer> {
        FromBeginning(Clock clock) {
            super(clock);
        }

        @Override
        public void begin(RecordedConsumer consumer) {
            consumer.assignFromBeginning();
        }
    }

    /** Asks for the end offsets of all keys again and again. */
    static final class AskingForEnds implements ReaderWorker.Reading<RecordedConsumer> {
        private static final Duration INTERVAL = Duration.ofMillis(250);

        /** Longest that one question waits for its answers. */
        private static final Duration PATIENCE = Duration.ofSeconds(3);

        @Override
        public void begin(RecordedConsumer consumer) {
            // Nothing to assign: an end-offset question names its partitions.
        }

        @Override
        public Duration read(RecordedConsumer consumer) {
            consumer.endOffsets(PATIENCE);
            return INTERVAL;
        }
    }

    /**
     * Generates sends over one producer session after another: a key by chance, the next value of the workload. A session that
     * broke is closed and a new one opened, with new processes.
     */
    static final class ProducerWorker extends SendingWorker {
        private static final Duration CLOSE_BROKEN = Duration.ofSeconds(1);

        /** A producer that refuses records at once, say for their size, must not flood the history with failures. */
        private static final Duration REFUSED_PAUSE = Duration.ofMillis(20);

        private final Supplier<ProducerSession> sessions;
        private final int keys;

        /** @param n its number, from 0 */
        ProducerWorker(Workload.Context run, int n) {
            super(run, n);
            WorkloadRecords written = run.settings().kind().written(run.records());
            this.sessions =
                    () -> run.clients().producer(run.settings().acksOf(n), run.get(Workload.IN_FLIGHT), written);
            this.keys = written.count();
        }

        @Override
        void work() throws InterruptedException {
            while (!stopping()) {
                ProducerSession session = sessions.get();
                try {
                    sendUntilBroken(session);
                } finally {
                    session.close(stopping() ? untilDeadline() : CLOSE_BROKEN);
                }
                if (!stopping()) {
                    clock.sleep(REOPEN_PAUSE.toNanos());
                }
            }
        }

        private void sendUntilBroken(ProducerSession session) throws InterruptedException {
            while (!stopping() && !session.broken()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                OptionalInt process = session.takeIdle(ATTENTION);
                if (process.isPresent()) {
                    sendInTurn(session, process.getAsInt());
                }
            }
        }

        private void sendInTurn(ProducerSession session, int process) throws InterruptedException {
            OptionalInt key =
                    awaitTurns(1, session::broken) ? session.keyWithShare(chance.nextInt(keys)) : OptionalInt.empty();
            if (key.isEmpty()) {
                session.giveBack(process);
            } else if (!session.send(process, key.getAsInt(), nextValues(1))) {
                clock.sleep(REFUSED_PAUSE.toNanos());
            }
        }
    }
}
