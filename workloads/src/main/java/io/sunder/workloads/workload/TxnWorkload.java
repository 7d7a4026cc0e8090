package io.sunder.workloads.workload;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.WorkloadWitness;
import io.sunder.workloads.client.ClientProgress;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.client.TransactionSession;
import io.sunder.workloads.client.TransactionSession.Ending;
import io.sunder.workloads.client.WorkloadRecords;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A consume-transform-produce workload. Transactors poll the first topic as a group, write to the other topics (or to
 * the first, if it is the only one), add the group's offsets to the transaction, and commit or abort. Non-transactional
 * producers write to the first topic.
 */
public final class TxnWorkload extends LogWorkload {
    public static final Setting<Integer> TRANSACTORS =
            Setting.number("transactors", 3, 1, 100, "clients that perform transactions");

    public static final Setting<Integer> SENDS =
            Setting.number("sends", 2, 1, 100, "records that a transaction writes");

    public static final Setting<Integer> ABORT_PERCENT = Setting.number(
            "abort-percent",
            10,
            0,
            100,
            "percentage of transactions that are aborted deliberately, until the final recovery");

    public static final Setting<Duration> PROCESSING_TIME = Setting.duration(
            "processing-time", Duration.ZERO, "time for which a transaction stays open after its writes");

    public static final Setting<Integer> COMMITS_PER_ID = Setting.numberOrNone(
            "commits-per-id", 1_000_000, "commits after which a transactor restarts with a new transactional id");

    public static final Setting<Integer> CRASH_PERCENT = Setting.numberOrNone(
            "crash-percent",
            100,
            "percentage of transactions that a transactor leaves open and restarts, until the final recovery");

    public static final Setting<Integer> EPOCHS_LEFT = Setting.numberOrNone(
            "epochs-left",
            Short.MAX_VALUE - 1,
            "producer epochs that the first 20 transactional ids of each transactor have left at the start; default: all");

    public static final Setting<Integer> OFFSET_COMMITTERS = Setting.numberOrNone(
            "offset-committers",
            100,
            "clients that commit offsets for new groups without members, both in transactions and outside them");

    static final Setting<Optional<Mistake>> MISBEHAVE =
            GroupWorkload.mistakes("transactors", Mistake.PROCESS_TWICE, Mistake.SKIP_PROCESSING);

    private static final int FIRST_TRANSACTOR_STREAM = 2_000_000;
    private static final int AGED_IDS_PER_TRANSACTOR = 20;

    TxnWorkload() {
        super(
                "txn",
                "like log, plus clients that consume and produce in transactions; read_committed",
                TRANSACTORS,
                SENDS,
                ABORT_PERCENT,
                PROCESSING_TIME,
                COMMITS_PER_ID,
                CRASH_PERCENT,
                EPOCHS_LEFT,
                OFFSET_COMMITTERS,
                GroupWorkload.PROTOCOLS,
                MISBEHAVE);
    }

    /** Returns the transactional ids that must be aged before a run whose first topic has this name. */
    public static List<String> agedIds(WorkloadSettings settings, String topic) {
        int transactors = settings.get(EPOCHS_LEFT) == 0 ? 0 : settings.get(TRANSACTORS);
        int generations = settings.get(COMMITS_PER_ID) == 0 ? 1 : AGED_IDS_PER_TRANSACTOR;
        return IntStream.range(0, transactors * generations)
                .mapToObj(i -> transactionalId(name(settings, topic, i / generations), i % generations))
                .toList();
    }

    /** Aged ids must be unused, also on a cluster that earlier runs have used with other topics. */
    static String name(WorkloadSettings settings, String topic, int transactor) {
        return "sunder-transactor-" + transactor + (settings.get(EPOCHS_LEFT) == 0 ? "" : "-" + topic);
    }

    private static String transactionalId(String name, int abandonedIds) {
        return abandonedIds == 0 ? name : name + "-" + abandonedIds;
    }

    @Override
    public Optional<WorkloadWitness> witness() {
        return Optional.of(WorkloadWitness.COMMITTED_TRANSACTIONS);
    }

    @Override
    public Optional<ApiKeys> requiredApi() {
        return Optional.of(ApiKeys.END_TXN);
    }

    @Override
    public List<String> coordinatorTopics() {
        return List.of("__consumer_offsets", "__transaction_state");
    }

    @Override
    public Optional<Mistake> mistake(WorkloadSettings configured) {
        return configured.get(MISBEHAVE);
    }

    @Override
    boolean rewindsAfterAbort(WorkloadSettings configured) {
        return !mistake(configured).equals(Optional.of(Mistake.SKIP_PROCESSING));
    }

    @Override
    Assignment assignment() {
        return Assignment.SUBSCRIBE;
    }

    @Override
    WorkloadRecords written(WorkloadRecords all) {
        return all.ofFirstTopic();
    }

    @Override
    List<SendingWorker> transactors(Context run) {
        return Stream.<SendingWorker>concat(
                        IntStream.range(0, run.get(TRANSACTORS))
                                .mapToObj(n -> new Transactor(run.of(TRANSACTORS, n), n)),
                        IntStream.range(0, run.get(OFFSET_COMMITTERS)).mapToObj(n -> new OffsetCommitter(run, n)))
                .toList();
    }

    /**
     * Performs transactions with random partitions and a random choice of commit or abort. A broken session may leave a
     * transaction open, which blocks read_committed consumers. A new session with the same transactional id is
     * therefore started to complete it, even while the transactor is stopping.
     */
    private static final class Transactor extends SendingWorker {
        private final Supplier<TransactionSession> sessions;
        private final WorkloadRecords records;
        private final int firstOutput;
        private final int sends;
        private final int abortPercent;
        private final int crashPercent;
        private final ClientProgress progress;
        private final ClientProgress.Client commits;
        private final String name;
        private final Duration processingTime;
        private final int commitsPerId;
        private int abandonedIds;
        private boolean mayHaveOpenTransaction;

        Transactor(Context run, int n) {
            super(run, FIRST_TRANSACTOR_STREAM + n);
            WorkloadRecords input = run.records().ofFirstTopic();
            this.name = run.settings()
                    .names()
                    .of(name(run.settings(), input.partition(0).topic(), n));
            this.sessions = () -> run.clients()
                    .transactor(
                            transactionalId(name, abandonedIds),
                            GroupWorkload.identity(run, n, random),
                            input,
                            run.get(MISBEHAVE));
            this.processingTime = run.get(PROCESSING_TIME);
            this.commitsPerId = run.get(COMMITS_PER_ID);
            this.records = run.records();
            this.firstOutput = input.count() == records.count() ? 0 : input.count();
            this.sends = run.get(SENDS);
            this.abortPercent = run.get(ABORT_PERCENT);
            this.crashPercent = run.get(CRASH_PERCENT);
            this.progress = run.progress();
            this.commits = progress.writer("transactor " + (n + 1), List.of(name));
        }

        /** After recovery, a deliberate abort or crash could not be distinguished from a stall. */
        private Ending drawEnding() {
            boolean aborts = random.nextInt(100) < abortPercent;
            boolean crashes = crashPercent > 0 && random.nextInt(100) < crashPercent;
            if (progress.isTracking() || !(aborts || crashes)) {
                return Ending.COMMIT;
            }
            return crashes ? Ending.CRASH : Ending.ABORT;
        }

        @Override
        void work() throws InterruptedException {
            while (!stopping() || (mayHaveOpenTransaction && timeLeft())) {
                TransactionSession session = sessions.get();
                session.onCommit(() -> commits.advanced(name));
                session.keepOpenFor(processingTime, clock);
                try {
                    perform(session);
                } finally {
                    session.close();
                }
                if (!stopping() || mayHaveOpenTransaction) {
                    clock.sleep(REOPEN_BACKOFF.toNanos());
                }
            }
        }

        private void perform(TransactionSession session) throws InterruptedException {
            if (!session.start()) {
                return;
            }
            mayHaveOpenTransaction = false;
            while (awaitPermits(sends, () -> false)) {
                TransactionSession.Plan plan = new TransactionSession.Plan(
                        IntStream.range(0, sends)
                                .mapToObj(send -> records.drawExisting(random, firstOutput))
                                .toList(),
                        nextValues(sends),
                        drawEnding(),
                        lateNanos());
                if (!session.transact(plan, this::timeLeft)) {
                    mayHaveOpenTransaction = true;
                    return;
                }
                // A later marker of the same id would end a transaction that hangs, and so hide it.
                if (commitsPerId > 0 && session.commits() == commitsPerId && !progress.isTracking()) {
                    abandonedIds++;
                    return;
                }
            }
        }
    }
}
