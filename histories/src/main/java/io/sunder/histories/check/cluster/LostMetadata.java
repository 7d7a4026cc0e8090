package io.sunder.histories.check.cluster;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.QuorumEvent;
import io.sunder.histories.history.event.QuorumEvent.MetadataRead;
import io.sunder.histories.history.event.QuorumEvent.MetadataWrite;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the changes of the metadata workload that a broker lacks. A broker's metadata may be arbitrarily old, but it is
 * the result of a prefix of the committed metadata log (KIP-631). A write that was committed before another one was
 * invoked precedes it in that log. So a broker that has the later write must have the earlier one.
 *
 * <p>A write is known to be committed once it is acknowledged, or once a broker has a key that it created.
 */
final class LostMetadata {
    /** The event that invoked the creation of each key. */
    private final Map<Integer, Long> invoked = new HashMap<>();

    /** The first event that proves a committed creation, for each key whose deletion was not invoked. */
    private final Map<Integer, Long> required = new TreeMap<>();

    private final Set<Integer> possiblyDeleted = new HashSet<>();

    /** The first event that acknowledged the deletion of each key. */
    private final Map<Integer, Long> deleted = new HashMap<>();

    private final Map<Integer, Anomaly> firstByBroker = new TreeMap<>();

    private LostMetadata() {}

    /** Returns the first violation of each broker. Later reads would repeat it. */
    static List<Anomaly> check(Map<Long, QuorumEvent> events) {
        LostMetadata check = new LostMetadata();
        events.forEach((index, event) -> {
            if (event instanceof MetadataWrite write) {
                check.onWrite(index, write);
            } else if (event instanceof MetadataRead read) {
                check.onRead(index, read);
            }
        });
        return List.copyOf(check.firstByBroker.values());
    }

    private void onWrite(long event, MetadataWrite write) {
        if (write.type() == EventType.INVOKE) {
            write.created().forEach(key -> invoked.put(key, event));
            possiblyDeleted.addAll(write.deleted());
            write.deleted().forEach(required::remove);
        } else if (write.type() == EventType.OK) {
            write.created().forEach(key -> onCommitted(key, event));
            write.deleted().forEach(key -> deleted.putIfAbsent(key, event));
        }
    }

    private void onCommitted(int key, long event) {
        if (!possiblyDeleted.contains(key)) {
            required.putIfAbsent(key, event);
        }
    }

    private void onRead(long event, MetadataRead read) {
        read.keys().stream()
                .filter(invoked::containsKey)
                .max(Comparator.comparing(invoked::get))
                .flatMap(newest -> violation(event, read, newest))
                .ifPresent(finding -> firstByBroker.putIfAbsent(read.broker(), finding));
        read.keys().forEach(key -> onCommitted(key, event));
    }

    private Optional<Anomaly> violation(long event, MetadataRead read, int newest) {
        long newestEvent = invoked.getOrDefault(newest, event);
        Set<Integer> keys = Set.copyOf(read.keys());
        List<Integer> missing = required.entrySet().stream()
                .filter(entry -> !keys.contains(entry.getKey()) && entry.getValue() < newestEvent)
                .map(Map.Entry::getKey)
                .toList();
        List<Integer> restored = read.keys().stream()
                .filter(key -> deleted.getOrDefault(key, Long.MAX_VALUE) < newestEvent)
                .toList();
        if (missing.isEmpty() && restored.isEmpty()) {
            return Optional.empty();
        }
        String node = "broker-" + read.broker();
        String problem = missing.isEmpty()
                ? "still has the keys " + restored + ", whose deletion"
                : "lacks the keys " + missing + ", whose creation";
        long committedEvent =
                Objects.requireNonNull(missing.isEmpty() ? deleted.get(restored.get(0)) : required.get(missing.get(0)));
        return Optional.of(Anomaly.violation(
                AnomalyKind.LOST_METADATA,
                node,
                node + " has the key " + newest + ", but " + problem + " was committed before that key was written",
                committedEvent,
                newestEvent,
                event));
    }
}
