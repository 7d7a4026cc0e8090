package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ApplicationTimeline.Incarnation;
import io.sunder.extension.application.check.ApplicationTrace.Transaction;
import io.sunder.extension.application.check.ApplicationTrace.Write;
import io.sunder.extension.application.event.ApplicationResult.Position;
import io.sunder.histories.check.index.ProducedBatch.Identity;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The writes of the instances that the output may lack. Of several attempts to write a batch, only the last counts. */
final class MissingWrites {
    /** What the instance learned about a write. */
    enum Fate {
        /** The broker acknowledged it, and the commit of its transaction. */
        ACKNOWLEDGED,
        /** The instance received an error. */
        REJECTED,
        /** It had no response, or its transaction was not committed. */
        UNCONFIRMED
    }

    private record Key(Incarnation sender, Fate fate) {}

    private record Batch(String partition, Identity identity) {
        static Batch of(Write write) {
            return new Batch(write.partition(), Identity.of(write.batch()));
        }
    }

    private final Map<Key, NavigableMap<Long, Write>> bySequence = new HashMap<>();

    /** Takes the writes to an output, and the positions of its actual results. */
    MissingWrites(ApplicationTrace trace, List<Write> writes, Set<Position> output) {
        Set<Batch> sentLater = new HashSet<>();
        for (int i = writes.size() - 1; i >= 0; i--) {
            Write write = writes.get(i);
            boolean lastAttempt = sentLater.add(Batch.of(write));
            if (write.acks() == 0 || (lastAttempt && !isIn(output, write, trace))) {
                bySequence
                        .computeIfAbsent(new Key(write.exchange().sender(), fateOf(write)), any -> new TreeMap<>())
                        .put(write.exchange().sequence(), write);
            }
        }
    }

    private static boolean isIn(Set<Position> output, Write write, ApplicationTrace trace) {
        return write.baseOffset().stream()
                .mapToObj(offset -> new Position(write.partition(), offset))
                .filter(output::contains)
                .anyMatch(position -> trace.writerOf(position).map(Batch::of).equals(Optional.of(Batch.of(write))));
    }

    private static Fate fateOf(Write write) {
        if (write.baseOffset().isPresent() && write.transaction().stream().allMatch(Transaction::isCommitted)) {
            return Fate.ACKNOWLEDGED;
        }
        return write.exchange().wasAnswered()
                        && write.exchange().error(write.partition()).isPresent()
                ? Fate.REJECTED
                : Fate.UNCONFIRMED;
    }

    /** Returns the first write with a fate that an instance sent after one message, and not after another. */
    Optional<Write> first(Incarnation sender, Fate fate, long after, long until) {
        return Optional.ofNullable(bySequence
                        .getOrDefault(new Key(sender, fate), Collections.emptyNavigableMap())
                        .higherEntry(after))
                .filter(entry -> entry.getKey() <= until)
                .map(Map.Entry::getValue);
    }
}
