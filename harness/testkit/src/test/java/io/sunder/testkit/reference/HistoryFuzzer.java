package io.sunder.testkit.reference;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.history.MicroOp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;

/** Makes a given number of random changes to a history. The result is well-formed and may contain any anomalies. */
public final class HistoryFuzzer {
    private final Random random;
    private final List<GeneratedEvent> rows;

    private HistoryFuzzer(GeneratedHistory history, Random random) {
        this.random = random;
        this.rows = new ArrayList<>(history.events());
    }

    public static GeneratedHistory damage(GeneratedHistory history, int places, Random random) {
        HistoryFuzzer vandal = new HistoryFuzzer(history, random);
        for (int i = 0; i < places; i++) {
            vandal.somewhere();
        }
        if (places > 0 && random.nextInt(3) == 0) {
            vandal.exchange();
        }
        if (places > 0 && random.nextBoolean()) {
            vandal.rows.replaceAll(vandal::consumed);
        }
        return new GeneratedHistory(history.header(), vandal.rows);
    }

    /** Swaps two acknowledged records in all events. */
    private void exchange() {
        List<MicroOp.Send> reported = rows.stream()
                .filter(row -> row instanceof GeneratedEvent.Records r && r.type() == EventType.OK)
                .flatMap(row -> ((GeneratedEvent.Records) row).ops().stream())
                .filter(op -> op instanceof MicroOp.Send send && send.offset().isPresent())
                .map(op -> (MicroOp.Send) op)
                .toList();
        if (reported.isEmpty()) {
            return;
        }
        MicroOp.Send one = reported.get(random.nextInt(reported.size()));
        List<MicroOp.Send> sameKey = reported.stream()
                .filter(send -> send.partition().equals(one.partition()))
                .toList();
        MicroOp.Send two = sameKey.get(random.nextInt(sameKey.size()));
        rows.replaceAll(row -> row instanceof GeneratedEvent.Records r
                ? r.with(r.ops().stream().map(op -> exchanged(op, one, two)).toList())
                : row);
    }

    private static MicroOp exchanged(MicroOp op, MicroOp.Send one, MicroOp.Send two) {
        if (op instanceof MicroOp.Send send) {
            boolean reported =
                    send.partition().equals(one.partition()) && send.offset().isPresent();
            boolean first = reported && send.value() == one.value();
            boolean second = reported && send.value() == two.value();
            return first
                    ? new MicroOp.Send(send.partition(), two.offset(), send.value())
                    : second ? new MicroOp.Send(send.partition(), one.offset(), send.value()) : send;
        }
        Map<String, List<MicroOp.Polled>> changed = new LinkedHashMap<>(((MicroOp.Poll) op).records());
        changed.computeIfPresent(
                one.partition(),
                (key, all) -> all.stream()
                        .map(r -> new MicroOp.Polled(
                                r.offset(),
                                r.value() == one.value()
                                        ? two.value()
                                        : r.value() == two.value() ? one.value() : r.value()))
                        .toList());
        return new MicroOp.Poll(changed);
    }

    private void somewhere() {
        int at = random.nextInt(rows.size());
        GeneratedEvent row = rows.get(at);
        if (row instanceof GeneratedEvent.Records records && records.type() == EventType.OK) {
            rows.set(at, records(records));
        } else if (row instanceof GeneratedEvent.EndOffsets answer && answer.type() == EventType.OK) {
            String key =
                    answer.partitions().get(random.nextInt(answer.partitions().size()));
            rows.set(at, answer.withEndOffset(key, random.nextInt(12)));
        } else if (row instanceof GeneratedEvent.Rebalance given) {
            rows.set(
                    at,
                    new GeneratedEvent.Rebalance(
                            given.time(), given.process(), elsewhere(given.assigned()), given.revoked()));
        } else if (row instanceof GeneratedEvent.Commit commit && commit.type() == EventType.INVOKE) {
            Map<String, Long> offsets = elsewhere(commit.offsets());
            GeneratedEvent.Commit outcome = (GeneratedEvent.Commit) rows.get(at + 1);
            rows.set(at, new GeneratedEvent.Commit(commit.time(), commit.process(), commit.type(), offsets));
            rows.set(at + 1, new GeneratedEvent.Commit(outcome.time(), outcome.process(), outcome.type(), offsets));
        }
    }

    /** Changes the consumed offset ranges of some transactions. */
    private GeneratedEvent consumed(GeneratedEvent row) {
        if (!(row instanceof GeneratedEvent.Records records)
                || records.consumed().isEmpty()
                || random.nextInt(3) > 0) {
            return row;
        }
        GeneratedEvent.Consumed reported = records.consumed().get();
        Map<String, Long> from = elsewhere(reported.from());
        Map<String, Long> to = elsewhere(reported.to());
        from.forEach((key, start) -> to.merge(key, start, Math::max));
        return records.with(new GeneratedEvent.Consumed(reported.group(), from, to));
    }

    private Map<String, Long> elsewhere(Map<String, Long> positions) {
        Map<String, Long> changed = new LinkedHashMap<>(positions);
        changed.replaceAll((key, position) -> Math.max(0, position + random.nextInt(7) - 3));
        return changed;
    }

    private GeneratedEvent records(GeneratedEvent.Records row) {
        if (row.kind() == OperationKind.SEND && random.nextInt(3) == 0) {
            return row.with(EventType.FAIL, row.ops());
        }
        return row.with(row.ops().stream().map(this::op).toList());
    }

    private MicroOp op(MicroOp op) {
        if (op instanceof MicroOp.Send send) {
            long offset = random.nextInt(12);
            return new MicroOp.Send(
                    send.partition(),
                    random.nextInt(5) == 0 ? OptionalLong.empty() : OptionalLong.of(offset),
                    send.value());
        }
        Map<String, List<MicroOp.Polled>> changed = new LinkedHashMap<>();
        if (op instanceof MicroOp.Poll poll) {
            poll.records().forEach((key, all) -> {
                List<MicroOp.Polled> records = records(all);
                if (!records.isEmpty()) {
                    changed.put(key, records);
                }
            });
        }
        return new MicroOp.Poll(changed);
    }

    private List<MicroOp.Polled> records(List<MicroOp.Polled> all) {
        List<MicroOp.Polled> records = new ArrayList<>(all);
        int at = random.nextInt(records.size());
        MicroOp.Polled one = records.get(at);
        switch (random.nextInt(6)) {
            case 0, 1 -> records.remove(at);
            case 2 -> records.set(at, new MicroOp.Polled(random.nextInt(12), one.value()));
            case 3 -> records.set(at, new MicroOp.Polled(one.offset(), 1 + random.nextInt(12)));
            case 4 -> records.add(one);
            default -> Collections.shuffle(records, random);
        }
        return records;
    }
}
