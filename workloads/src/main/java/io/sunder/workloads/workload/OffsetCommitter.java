package io.sunder.workloads.workload;

import io.sunder.workloads.client.OffsetSession;
import io.sunder.workloads.client.RecordedClients;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the first offset of one new group after another in a transaction, and then watches it for a while. In half of
 * the groups, a plain commit races with the transaction. Either commit may win, but the result must not change.
 */
final class OffsetCommitter extends SendingWorker {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCommitter.class);

    private static final int FIRST_STREAM = 3_000_000;
    private static final long TRANSACTIONAL_OFFSET = 1;

    /** The plain commit is the later one in the coordinator's log. If it is undone, the offset decreases. */
    private static final long PLAIN_OFFSET = 2;

    private static final Duration INTERVAL = Duration.ofMillis(300);
    private static final int FETCHES = 4;

    private final RecordedClients clients;
    private final String transactionalId;

    /** {@code n} is the committer's index, counted from 0. */
    OffsetCommitter(Workload.Context run, int n) {
        super(run, FIRST_STREAM + n);
        this.clients = run.clients();
        this.transactionalId = transactionalId(n);
    }

    static String transactionalId(int n) {
        return "sunder-committer-" + n;
    }

    @Override
    void work() throws InterruptedException {
        while (awaitPermits(1, () -> false)) {
            try (OffsetSession session = clients.offsetSession(transactionalId)) {
                use(session);
            } catch (InterruptException e) {
                throw e;
            } catch (KafkaException | IllegalStateException e) {
                LOG.info("An offset committer continues with the next group", e);
                clock.sleep(REOPEN_BACKOFF.toNanos());
            }
        }
    }

    private void use(OffsetSession session) throws InterruptedException {
        session.start();
        session.commitInTransaction(TRANSACTIONAL_OFFSET, () -> {
            if (random.nextBoolean()) {
                session.commit(PLAIN_OFFSET);
            } else {
                clock.sleep(INTERVAL.toNanos());
            }
        });
        session.fetch();
        for (int i = 1; i < FETCHES && !stopping(); i++) {
            clock.sleep(INTERVAL.toNanos());
            session.fetch();
        }
    }
}
