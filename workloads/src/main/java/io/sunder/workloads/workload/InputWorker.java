package io.sunder.workloads.workload;

import io.sunder.workloads.application.InputRecords;
import io.sunder.workloads.application.InputRecords.Numbered;
import io.sunder.workloads.client.ProducerSession;
import io.sunder.workloads.client.WorkloadRecords;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** Sends the input of an application in the order of its numbers, until it ends. No record is sent twice. */
final class InputWorker extends SendingWorker {
    private static final Duration BROKEN_CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final Workload.Context run;
    private final WorkloadRecords records;
    private final InputRecords input;
    private long nextNumber = 1;

    InputWorker(Workload.Context run) {
        super(run, 0);
        this.run = run;
        this.records = run.records();
        // Keys keep their partitions even if a fault adds some.
        WorkloadRecords initial = records.existing();
        this.input = new InputRecords(
                run.settings().application().orElseThrow(),
                topic -> (int) initial.partitions().stream()
                        .filter(partition -> partition.topic().equals(topic))
                        .count(),
                run.seed());
    }

    @Override
    void work() throws InterruptedException {
        while (!stopping()) {
            ProducerSession session = run.clients().producer(Optional.empty(), run.get(Workload.IN_FLIGHT), records);
            try {
                while (!stopping() && !session.broken()) {
                    sendNext(session);
                }
            } finally {
                session.close(stopping() ? untilDeadline() : BROKEN_CLOSE_TIMEOUT);
            }
            if (!stopping()) {
                clock.sleep(REOPEN_BACKOFF.toNanos());
            }
        }
    }

    private void sendNext(ProducerSession session) throws InterruptedException {
        Optional<Numbered> next = input.next(nextNumber);
        if (next.isEmpty()) {
            clock.sleep(STOP_CHECK_INTERVAL.toNanos());
            return;
        }
        OptionalInt process = session.takeIdle(STOP_CHECK_INTERVAL);
        if (process.isPresent() && awaitPermits(1, session::broken)) {
            Numbered record = next.get();
            nextNumber = record.number() + 1;
            int partition = records.partitions().indexOf(record.partition());
            if (!session.send(process.getAsInt(), partition, record.number(), record.message())) {
                clock.sleep(STOP_CHECK_INTERVAL.toNanos());
            }
        }
    }
}
