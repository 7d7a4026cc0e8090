package io.sunder.workloads.workload;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.client.TransactionSession;
import io.sunder.workloads.client.WorkloadRecords;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Transactors poll the first topic as members of a group, write to the other topics (to the first where it is the only one), commit
 * the group's offsets with it, and commit or abort. Producers without transactions feed the first topic.
 */
public final class TxnWorkload extends LogWorkload {
    public static final Setting<Integer> TRANSACTORS =
            Setting.number("transactors", 3, 1, 100, "clients that perform transactions");

    public static final Setting<Integer> SENDS =
            Setting.number("sends", 2, 1, 100, "records that a transaction writes");

    static final Setting<Integer> ABORT_PERCENT =
            Setting.number("abort-percent", 10, 0, 100, "how many of 100 transactions are aborted by choice");

    static final Setting<Optional<Mistake>> MISBEHAVE =
            GroupWorkload.mistakes("transactors", Mistake.PROCESS_TWICE, Mistake.SKIP_PROCESSING);

    private static final int FIRST_TRANSACTOR_STREAM = 2_000_000;

    TxnWorkload() {
        super(
                "txn",
                "like log, plus clients that consume and produce in transactions; read_committed",
                TRANSACTORS,
                SENDS,
                ABORT_PERCENT,
                MISBEHAVE);
    }

    @Override
    public Optional<String> feature() {
        return Optional.of("transactions");
    }

    @Override
    public List<String> coordinatorTopics() {
        return List.of("__consumer_offsets", "__transaction_state");
    }

    @Override
    public Optional<Mistake> mistake(WorkloadSettings given) {
        return given.get(MISBEHAVE);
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
        return IntStream.range(0, run.get(TRANSACTORS))
                .<SendingWorker>mapToObj(n -> new Transactor(run, n))
                .toList();
    }

    /**
     * Performs transactions over one session after another: which keys are written and whether it is committed is up to
     * chance. A session that broke may leave a transaction open, which nobody can read past; the next one of the same
     * transactional id ends it, even when the transactor stops.
     */
    private static final class Transactor extends SendingWorker {
        private final Supplier<TransactionSession> sessions;
        private final List<Integer> keys;
        private final int sends;
        private final int abortPercent;
        private boolean unsettled;

        Transactor(Context run, int n) {
            super(run, FIRST_TRANSACTOR_STREAM + n);
            WorkloadRecords input = run.records().ofFirstTopic();
            int all = run.records().count();
            this.sessions = () -> run.clients().transactor(n, input, run.get(MISBEHAVE));
            this.keys = IntStream.range(input.count() == all ? 0 : input.count(), all)
                    .boxed()
                    .toList();
            this.sends = run.get(SENDS);
            this.abortPercent = run.get(ABORT_PERCENT);
        }

        @Override
        void work() throws InterruptedException {
            while (!stopping() || (unsettled && timeLeft())) {
                TransactionSession session = sessions.get();
                try {
                    perform(session);
                } finally {
                    session.close();
                }
                if (!stopping() || unsettled) {
                    clock.sleep(REOPEN_PAUSE.toNanos());
                }
            }
        }

        private void perform(TransactionSession session) throws InterruptedException {
            if (!session.begin()) {
                return;
            }
            unsettled = false;
            while (awaitTurns(sends, () -> false)) {
                TransactionSession.Plan plan = new TransactionSession.Plan(
                        chance.ints(sends, 0, keys.size()).mapToObj(keys::get).toList(),
                        nextValues(sends),
                        chance.nextInt(100) >= abortPercent);
                if (!session.transact(plan, this::timeLeft)) {
                    unsettled = true;
                    return;
                }
            }
        }
    }
}
