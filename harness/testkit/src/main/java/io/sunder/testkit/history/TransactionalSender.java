package io.sunder.testkit.history;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.SimulatedCluster.SimulatedClient;
import io.sunder.testkit.history.SimulatedPartition.RecordWrite;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A producer of transactions of one to three sends, some of which read first, and may commit what they read. Each takes the steps of Kafka's: write the
 * records, decide, write a marker to each partition, tell the client. Readers wait for the markers.
 */
final class TransactionalSender extends SimulatedClient {
    private static final int MOST_SENDS = 3;

    private enum State {
        IDLE,
        WRITING,
        MARKING,
        TELLING
    }

    private final Consumer input;
    /** Whose source its input is, if it processes exactly once. */
    private final Optional<String> group;

    private final List<RecordWrite> writes = new ArrayList<>();
    private List<MicroOp.Send> sent = List.of();
    private final Set<String> unmarked = new HashSet<>();
    private State state = State.IDLE;
    private boolean polls;
    private MicroOp.Poll polled = new MicroOp.Poll();
    private boolean abort;
    private boolean told;

    TransactionalSender(SimulatedCluster cluster) {
        super(cluster, cluster.journal().newProcess());
        this.input = Consumer.alone(cluster, process);
        boolean alone = shape.contract().assignment() == Assignment.ASSIGN;
        this.group = alone && random.nextBoolean() ? Optional.of("processor-" + process) : Optional.empty();
    }

    @Override
    void step() {
        switch (state) {
            case IDLE -> begin();
            case WRITING -> write();
            case MARKING -> mark();
            case TELLING -> {
                tell(abort ? EventType.FAIL : EventType.OK);
                state = State.IDLE;
            }
        }
    }

    private void begin() {
        writes.clear();
        for (int i = 1 + random.nextInt(MOST_SENDS); i > 0; i--) {
            writes.add(new RecordWrite(cluster.anyKey(), journal.newValue(), true));
        }
        sent = List.of();
        polls = random.nextInt(3) == 0 || group.isPresent();
        polled = new MicroOp.Poll();
        told = false;
        record(EventType.INVOKE);
        if (polls) {
            polled = input.fetch();
        }
        state = State.WRITING;
    }

    private void write() {
        for (RecordWrite write : writes) {
            if (!write.written()) {
                cluster.log(write.key()).append(write);
                unmarked.add(write.key());
                return;
            }
        }
        boolean replicated =
                writes.stream().allMatch(write -> cluster.log(write.key()).committed(write));
        int trouble = cluster.faulty() ? 15 : 3;
        if (random.nextInt(100) < trouble) {
            decide(random.nextBoolean());
            tell(EventType.INFO);
        } else if (random.nextInt(8) == 0) {
            decide(true);
        } else if (replicated) {
            decide(false);
        }
    }

    private void decide(boolean aborted) {
        abort = aborted;
        writes.forEach(write -> cluster.log(write.key()).replicate(write.offset() + 1)); // markers follow what is safe
        sent = writes.stream()
                .map(write -> new MicroOp.Send(write.key(), write.value()).at(write.offset()))
                .toList();
        state = State.MARKING;
    }

    private void mark() {
        if (unmarked.isEmpty()) {
            state = told ? State.IDLE : State.TELLING;
            return;
        }
        String key = unmarked.iterator().next();
        unmarked.remove(key);
        cluster.log(key).mark();
        writes.stream().filter(write -> write.key().equals(key)).forEach(write -> write.decide(abort));
    }

    private void tell(EventType type) {
        record(type);
        told = true;
        boolean processed = polls && group.isPresent();
        if (processed ? abort : type == EventType.FAIL && polls && random.nextBoolean()) {
            input.takeBack();
        }
        if (type == EventType.INFO) {
            process = journal.newProcess();
            if (group.isPresent()) {
                input.goOnAs(process);
            } else {
                input.successor(process);
            }
        }
    }

    private void record(EventType type) {
        List<MicroOp> ops = new ArrayList<>();
        if (polls) {
            ops.add(type == EventType.INVOKE ? new MicroOp.Poll() : polled);
        }
        for (int i = 0; i < writes.size(); i++) {
            MicroOp.Send send =
                    new MicroOp.Send(writes.get(i).key(), writes.get(i).value());
            ops.add(type == EventType.OK && i < sent.size() ? sent.get(i) : send);
        }
        boolean processed =
                polls && type != EventType.INVOKE && !polled.records().isEmpty();
        journal.records(
                process,
                type,
                OperationKind.TXN,
                ops,
                group.filter(name -> processed).map(name -> input.consumed(name, polled)));
    }

    /** A transaction is never left open: the coordinator would abort it, and its readers wait for that. */
    @Override
    void stop() {
        while (state == State.WRITING) {
            cluster.keys()
                    .forEach(key -> cluster.log(key).replicate(cluster.log(key).end()));
            write();
        }
        while (state != State.IDLE) {
            step();
        }
    }
}
