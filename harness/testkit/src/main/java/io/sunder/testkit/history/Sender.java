package io.sunder.testkit.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.SimulatedCluster.SimulatedClient;
import io.sunder.testkit.history.SimulatedPartition.RecordWrite;
import java.util.List;
import java.util.Optional;

/**
 * A producer of single records. A send takes effect at some moment between its invocation and its completion, or later
 * if the outcome is unknown, or never; one that an election threw away is retried or times out.
 */
final class Sender extends SimulatedClient {
    private Optional<RecordWrite> open = Optional.empty();
    private Optional<RecordWrite> late = Optional.empty();
    private boolean everWritten;

    Sender(SimulatedCluster cluster) {
        super(cluster, cluster.journal().newProcess());
    }

    @Override
    void step() {
        if (late.isPresent() && random.nextInt(6) == 0) {
            landLate();
        } else if (open.isEmpty()) {
            RecordWrite write = new RecordWrite(cluster.anyKey(), journal.newValue(), false);
            open = Optional.of(write);
            everWritten = false;
            complete(EventType.INVOKE, write, false);
        } else {
            goOn(open.get());
        }
    }

    private void goOn(RecordWrite write) {
        int percent = random.nextInt(100);
        int trouble = cluster.faulty() ? 12 : 2;
        if (percent < trouble) {
            unknown(write);
        } else if (percent < trouble + 3 && !everWritten) {
            open = Optional.empty();
            complete(EventType.FAIL, write, false);
        } else if (cluster.acknowledges(write) && random.nextInt(4) > 0) {
            open = Optional.empty();
            complete(EventType.OK, write, cluster.tellsOffsets() && random.nextInt(25) > 0);
            late = shape.contract().acks() == Acks.NONE && random.nextBoolean()
                    ? Optional.of(write).filter(w -> !w.written())
                    : late;
        } else if (!write.written()) {
            everWritten = true;
            cluster.log(write.key()).append(write);
        } else if (!shape.contract().idempotence() && random.nextInt(12) == 0) {
            cluster.log(write.key()).append(write); // a retry of what had been written: a second copy
        }
    }

    private void unknown(RecordWrite write) {
        open = Optional.empty();
        complete(EventType.INFO, write, false);
        process = journal.newProcess();
        if (!write.written() && random.nextBoolean()) {
            late = Optional.of(write);
        }
    }

    private void landLate() {
        RecordWrite write = late.get();
        late = Optional.empty();
        if (!write.written()) {
            cluster.log(write.key()).append(write);
        }
    }

    private void complete(EventType type, RecordWrite write, boolean tellOffset) {
        MicroOp.Send send = new MicroOp.Send(write.key(), write.value());
        journal.records(
                process,
                type,
                OperationKind.SEND,
                List.of(type == EventType.OK && tellOffset && write.written() ? send.at(write.offset()) : send));
    }

    /** What is open is left as it is: its invocation stays without completion, or its effect unknown. */
    @Override
    void stop() {
        if (open.isPresent() && random.nextBoolean()) {
            unknown(open.get());
        }
        open = Optional.empty();
        late = Optional.empty();
    }
}
