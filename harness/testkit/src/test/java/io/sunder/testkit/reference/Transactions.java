package io.sunder.testkit.reference;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.DrawnHistory;
import io.sunder.testkit.history.MicroOp;
import io.sunder.testkit.history.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What belongs together in a history, whatever the key. */
final class Transactions {
    private Transactions() {}

    /** Values of transactions of which any value was read after the transaction had begun, and not before. */
    static Set<Long> matesSeen(DrawnHistory history) {
        Set<Long> early = readBeforeSent(history);
        Set<Long> found = new HashSet<>();
        Set<Long> readLater = new HashSet<>();
        for (int i = history.rows().size() - 1; i >= 0; i--) {
            if (history.rows().get(i) instanceof Row.Records row) {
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

    private static Set<Long> readBeforeSent(DrawnHistory history) {
        Set<Long> read = new HashSet<>();
        Set<Long> early = new HashSet<>();
        for (Row any : history.rows()) {
            if (any instanceof Row.Records row) {
                if (row.type() == EventType.INVOKE) {
                    sent(row).stream().filter(read::contains).forEach(early::add);
                }
                read(row, read);
            }
        }
        return early;
    }

    /** Values that were read in other keys than one, and never sent there. */
    static Set<Long> strangers(DrawnHistory history, String but) {
        Set<String> sent = new HashSet<>();
        Set<String> read = new HashSet<>();
        Set<Long> strangers = new HashSet<>();
        for (Row row : history.rows()) {
            for (MicroOp op : row instanceof Row.Records records ? records.ops() : List.<MicroOp>of()) {
                if (op instanceof MicroOp.Send send) {
                    sent.add(send.key() + "=" + send.value());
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

    private static List<Long> sent(Row.Records row) {
        return row.ops().stream()
                .filter(MicroOp.Send.class::isInstance)
                .map(op -> ((MicroOp.Send) op).value())
                .toList();
    }

    private static void read(Row.Records row, Set<Long> values) {
        for (MicroOp op : row.ops()) {
            if (op instanceof MicroOp.Poll poll) {
                poll.records().values().forEach(all -> all.forEach(record -> values.add(record.value())));
            }
        }
    }
}
