package io.sunder.testkit.history;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.SimulatedBrokers.SimulatedClient;
import io.sunder.testkit.history.SimulatedPartition.RecordWrite;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A simulated transactional producer. A transaction has one to three sends, and may first poll and commit the consumed
 * offsets. It follows Kafka's protocol: write the records, decide the outcome, write a marker to each partition, and
 * respond to the client. Consumers wait for the markers.
 */
final class SimulatedTransactionalProducer extends SimulatedClient {
    private static final int MAX_SENDS = 3;

    private enum State {
        IDLE,
        WRITING,
        MARKING,
        RESPONDING
    }

    private final SimulatedConsumer input;
    /** The consumer group of the input, if this producer does exactly-once processing. */
    private final Optional<String> group;

    private final List<RecordWrite> writes = new ArrayList<>();
    private List<MicroOp.Send> sent = List.of();
    private final Set<String> unmarked = new HashSet<>();
    private State state = State.IDLE;
    private boolean polls;
    private MicroOp.Poll polled = new MicroOp.Poll();
    private boolean abort;
    private boolean responded;

    SimulatedTransactionalProducer(SimulatedBrokers cluster) {
        super(cluster, cluster.journal().newProcess());
        this.input = SimulatedConsumer.standalone(cluster, process);
        boolean alone = shape.contract().assignment() == Assignment.ASSIGN;
        this.group = alone && random.nextBoolean() ? Optional.of("processor-" + process) : Optional.empty();
    }

    @Override
    void step() {
        switch (state) {
            case IDLE -> begin();
            case WRITING -> write();
            case MARKING -> mark();
            case RESPONDING -> {
                respond(abort ? EventType.FAIL : EventType.OK);
                state = State.IDLE;
            }
        }
    }

    private void begin() {
        writes.clear();
        for (int i = 1 + random.nextInt(MAX_SENDS); i > 0; i--) {
            writes.add(new RecordWrite(cluster.anyPartition(), journal.newValue(), true));
        }
        sent = List.of();
        polls = random.nextInt(3) == 0 || group.isPresent();
        polled = new MicroOp.Poll();
        responded = false;
        record(EventType.INVOKE);
        if (polls) {
            polled = input.fetch();
        }
        state = State.WRITING;
    }

    private void write() {
        for (RecordWrite write : writes) {
            if (!write.written()) {
                cluster.log(write.name()).append(write);
                unmarked.add(write.name());
                return;
            }
        }
        boolean replicated =
                writes.stream().allMatch(write -> cluster.log(write.name()).committed(write));
        int failurePercent = cluster.faulty() ? 15 : 3;
        if (random.nextInt(100) < failurePercent) {
            decide(random.nextBoolean());
            respond(EventType.INFO);
        } else if (random.nextInt(8) == 0) {
            decide(true);
        } else if (replicated) {
            decide(false);
        }
    }

    private void decide(boolean aborted) {
        abort = aborted;
        // markers are written only after the records are replicated
        writes.forEach(write -> cluster.log(write.name()).replicate(write.offset() + 1));
        sent = writes.stream()
                .map(write -> new MicroOp.Send(write.name(), write.value()).at(write.offset()))
                .toList();
        state = State.MARKING;
    }

    private void mark() {
        if (unmarked.isEmpty()) {
            state = responded ? State.IDLE : State.RESPONDING;
            return;
        }
        String partition = unmarked.iterator().next();
        unmarked.remove(partition);
        cluster.log(partition).mark();
        writes.stream().filter(write -> write.name().equals(partition)).forEach(write -> write.decide(abort));
    }

    private void respond(EventType type) {
        record(type);
        responded = true;
        boolean processed = polls && group.isPresent();
        if (processed ? abort : type == EventType.FAIL && polls && random.nextBoolean()) {
            input.rewind();
        }
        if (type == EventType.INFO) {
            process = journal.newProcess();
            if (group.isPresent()) {
                input.continueAs(process);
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
                    new MicroOp.Send(writes.get(i).name(), writes.get(i).value());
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

    /** Completes any open transaction. In Kafka the coordinator would abort it, and consumers would wait for that. */
    @Override
    void stop() {
        while (state == State.WRITING) {
            cluster.partitions()
                    .forEach(partition -> cluster.log(partition)
                            .replicate(cluster.log(partition).end()));
            write();
        }
        while (state != State.IDLE) {
            step();
        }
    }
}
