package io.sunder.harness.run.observe;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import org.apache.kafka.common.Uuid;

/**
 * Assigns the observers' reports to the {@linkplain TopicIncarnations incarnations} of the topics that faults recreate.
 * The controller's reports have a topic id. All others have only a name, so they are dropped if they were requested
 * while brokers could have had either topic. Thread-safe.
 */
public final class ObservedIncarnations {
    /** A point in the run, as an event index and as nanoseconds since its start. A report has one or the other. */
    public record Moment(long event, long nanos) {}

    private static final Moment NEVER = new Moment(Long.MAX_VALUE, Long.MAX_VALUE);

    /** The ids of the deleted incarnations of each topic, in order. */
    private final Map<String, List<String>> deletedIds = new HashMap<>();

    /** For each topic that was created again, the moment by which every running broker had the new topic. */
    private final Map<String, Moment> settled = new HashMap<>();

    /** Records that a topic was deleted, and that another one of its name may exist from now on. Idempotent. */
    public synchronized void deleted(String topic, Uuid id) {
        List<String> ids = deletedIds.computeIfAbsent(topic, name -> new ArrayList<>());
        if (!ids.contains(id.toString())) {
            ids.add(id.toString());
            settled.put(topic, NEVER);
        }
    }

    /** Records that no running broker has the deleted topic any more. */
    public synchronized void settled(String topic, Moment now) {
        settled.put(topic, now);
    }

    /** Returns the reports under the names that their partitions have in the history. */
    synchronized Map<PartitionName, PartitionReport> rename(Map<PartitionName, PartitionReport> reports) {
        Map<PartitionName, PartitionReport> renamed = new LinkedHashMap<>();
        reports.forEach((partition, report) -> incarnation(partition.topic(), report)
                .ifPresent(number -> renamed.put(partition.inIncarnation(number), report)));
        return renamed;
    }

    private OptionalInt incarnation(String topic, PartitionReport report) {
        List<String> ids = deletedIds.getOrDefault(topic, List.of());
        if (report instanceof Leadership state && state.topicId().isPresent()) {
            int deleted = ids.indexOf(state.topicId().get());
            return OptionalInt.of((deleted < 0 ? ids.size() : deleted) + 1);
        }
        boolean latest = ids.isEmpty() || follows(report, Objects.requireNonNull(settled.get(topic)));
        return latest ? OptionalInt.of(ids.size() + 1) : OptionalInt.empty();
    }

    private static boolean follows(PartitionReport report, Moment moment) {
        return switch (report) {
            case Leadership state when state.asOf().isPresent() -> state.asOf().getAsLong() > moment.event;
            case PartitionReport.Polled polled
            when polled.asOf().isPresent() -> polled.asOf().getAsLong() > moment.event;
            case LoggedChange change -> change.time() > moment.nanos;
            case Leadership _, PartitionReport.Polled _, PartitionReport.Gone _ -> !moment.equals(NEVER);
        };
    }
}
