package io.sunder.testkit.reference;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.history.MicroOp;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Queries that span all partitions of a history. */
final class Transactions {
    private Transactions() {}

    /** Returns the values of transactions of which some value was read after the transaction began, and none before. */
    static Set<Long> matesSeen(GeneratedHistory history) {
        Set<Long> early = readBeforeSent(history);
        Set<Long> found = new HashSet<>();
        Set<Long> readLater = new HashSet<>();
        for (int i = history.events().size() - 1; i >= 0; i--) {
            if (history.events().get(i) instanceof GeneratedEvent.Records row) {
                if (row.kind() == OperationKind.TXN && row.type() == EventType.INVOKE) {
                    List<Long> sent = sent(row);
                    if (sent.stream().anyMatch(value -> readLater.contains(value) && !early.contains(value))) {
                        found.addAll(sent);
                    }
                }
                read(row, readLater);
            }
        }
        return found;
    }

    private static Set<Long> readBeforeSent(GeneratedHistory history) {
        Set<Long> read = new HashSet<>();
        Set<Long> early = new HashSet<>();
        for (GeneratedEvent any : history.events()) {
            if (any instanceof GeneratedEvent.Records row) {
                if (row.type() == EventType.INVOKE) {
                    sent(row).stream().filter(read::contains).forEach(early::add);
                }
                read(row, read);
            }
        }
        return early;
    }

    /** Returns the values that were read from other partitions, to which they were never sent. */
    static Set<Long> strangers(GeneratedHistory history, String but) {
        Set<String> sent = new HashSet<>();
        Set<String> read = new HashSet<>();
        Set<Long> strangers = new HashSet<>();
        for (GeneratedEvent row : history.events()) {
            for (MicroOp op : row instanceof GeneratedEvent.Records records ? records.ops() : List.<MicroOp>of()) {
                if (op instanceof MicroOp.Send send) {
                    sent.add(send.partition() + "=" + send.value());
                } else if (op instanceof MicroOp.Poll poll) {
                    poll.records().forEach((key, all) -> all.forEach(record -> read.add(key + "=" + record.value())));
                }
            }
        }
        read.removeAll(sent);
        read.stream()
                .filter(place -> !place.startsWith(but + "="))
                .forEach(place -> strangers.add(Long.parseLong(place.substring(place.indexOf('=') + 1))));
        return strangers;
    }

    private static List<Long> sent(GeneratedEvent.Records row) {
        return row.ops().stream()
                .filter(MicroOp.Send.class::isInstance)
                .map(op -> ((MicroOp.Send) op).value())
                .toList();
    }

    private static void read(GeneratedEvent.Records row, Set<Long> values) {
        for (MicroOp op : row.ops()) {
            if (op instanceof MicroOp.Poll poll) {
                poll.records().values().forEach(all -> all.forEach(record -> values.add(record.value())));
            }
        }
    }
}
