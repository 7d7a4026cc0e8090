package io.sunder.testkit.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.SimulatedBrokers.SimulatedClient;
import io.sunder.testkit.history.SimulatedPartition.RecordWrite;
import java.util.List;
import java.util.Optional;

/**
 * A simulated producer of single records. A send takes effect between its invocation and completion or, if its outcome
 * is unknown, later or never. A send that an election truncates is retried or times out.
 */
final class SimulatedProducer extends SimulatedClient {
    private Optional<RecordWrite> open = Optional.empty();
    private Optional<RecordWrite> delayed = Optional.empty();
    private boolean everWritten;

    SimulatedProducer(SimulatedBrokers cluster) {
        super(cluster, cluster.journal().newProcess());
    }

    @Override
    void step() {
        if (delayed.isPresent() && random.nextInt(6) == 0) {
            appendDelayed();
        } else if (open.isEmpty()) {
            RecordWrite write = new RecordWrite(cluster.anyPartition(), journal.newValue(), false);
            open = Optional.of(write);
            everWritten = false;
            complete(EventType.INVOKE, write, false);
        } else {
            advance(open.get());
        }
    }

    private void advance(RecordWrite write) {
        int percent = random.nextInt(100);
        int failurePercent = cluster.faulty() ? 12 : 2;
        if (percent < failurePercent) {
            unknown(write);
        } else if (percent < failurePercent + 3 && !everWritten) {
            open = Optional.empty();
            complete(EventType.FAIL, write, false);
        } else if (cluster.acknowledges(write) && random.nextInt(4) > 0) {
            open = Optional.empty();
            complete(EventType.OK, write, cluster.returnsOffsets() && random.nextInt(25) > 0);
            delayed = shape.contract().acks() == Acks.NONE && random.nextBoolean()
                    ? Optional.of(write).filter(w -> !w.written())
                    : delayed;
        } else if (!write.written()) {
            everWritten = true;
            cluster.log(write.name()).append(write);
        } else if (!shape.contract().idempotence() && random.nextInt(12) == 0) {
            cluster.log(write.name()).append(write); // a retry of a written record creates a duplicate
        }
    }

    private void unknown(RecordWrite write) {
        open = Optional.empty();
        complete(EventType.INFO, write, false);
        process = journal.newProcess();
        if (!write.written() && random.nextBoolean()) {
            delayed = Optional.of(write);
        }
    }

    private void appendDelayed() {
        RecordWrite write = delayed.get();
        delayed = Optional.empty();
        if (!write.written()) {
            cluster.log(write.name()).append(write);
        }
    }

    private void complete(EventType type, RecordWrite write, boolean includeOffset) {
        MicroOp.Send send = new MicroOp.Send(write.name(), write.value());
        journal.records(
                process,
                type,
                OperationKind.SEND,
                List.of(type == EventType.OK && includeOffset && write.written() ? send.at(write.offset()) : send));
    }

    /** Leaves an open send without a completion, or completes it with an unknown outcome. */
    @Override
    void stop() {
        if (open.isPresent() && random.nextBoolean()) {
            unknown(open.get());
        }
        open = Optional.empty();
        delayed = Optional.empty();
    }
}
