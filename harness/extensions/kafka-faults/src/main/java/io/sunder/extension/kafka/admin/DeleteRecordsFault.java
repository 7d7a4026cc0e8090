package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.RunningTopics;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.FaultEffects;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Deletes the oldest records of a partition, or of every partition of a topic (KIP-107). The witness is that every log
 * start offset has moved, so the checker takes it as the end of the deletion. Nothing is left to heal.
 *
 * @param target the name of a topic if {@code wholeTopic}, and otherwise that of a partition
 * @param keep the number of offsets below the high watermark that are not deleted
 */
public record DeleteRecordsFault(String target, boolean wholeTopic, int keep) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "delete-records",
                    "deletes the oldest records, as kafka-delete-records does: topic or partition, keep",
                    "{partition: orders-0, keep: 10}",
                    MappingSyntax.of(
                                    key("topic", ScalarSyntax.TEXT, "The topic whose partitions lose records."),
                                    key("partition", NameSyntax.PARTITION, "The partition that loses records."),
                                    key(
                                                    "keep",
                                                    ScalarSyntax.integer(0, Integer.MAX_VALUE),
                                                    "The number of offsets below the high watermark that remain.")
                                            .orElse(0))
                            .exactlyOne("topic", "partition"),
                    DeleteRecordsFault::read)
            .worded("all but {keep} records of {targets} are deleted")
            .excludedFromRandom("it cannot be undone");

    private static Fault read(Entries entries, ClusterNames names) {
        boolean wholeTopic = entries.has("topic");
        String target =
                wholeTopic ? names.topic(entries.required("topic")) : names.partition(entries.required("partition"));
        return new DeleteRecordsFault(target, wholeTopic, entries.integer("keep"));
    }

    /** Returns the topic that loses records. */
    public String topic() {
        return wholeTopic ? target : PartitionName.topicOf(target);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(wholeTopic ? "topic" : "partition", target, "keep", keep);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of().with(new PossibleEffects.Deletion(topic())),
                new Requirement.Api(ApiKeys.DELETE_RECORDS));
    }

    /** Waits for a partition that has a leader and records to delete. The offsets are part of the fault's effects. */
    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        List<String> partitions = wholeTopic ? context.topics().partitions(target) : List.of(target);
        Map<String, Long> starts = context.administrator().logStartOffsets(partitions);
        Map<String, Long> offsets = new TreeMap<>();
        context.administrator().highWatermarks(partitions).forEach((partition, highWatermark) -> {
            if (highWatermark - keep > starts.getOrDefault(partition, Long.MAX_VALUE)) {
                offsets.put(partition, highWatermark - keep);
            }
        });
        return offsets.isEmpty() || AdminInjection.areTopicsLocked(context)
                ? Optional.empty()
                : Optional.of(new DeletionInjection(context, offsets));
    }

    private static Map<String, Long> inHistory(RunningTopics topics, Map<String, Long> offsets) {
        return offsets.keySet().stream().collect(Collectors.toMap(topics::historyName, offsets::get));
    }

    private final class DeletionInjection extends AdminInjection {
        private final RunningTopics topics;
        private final Map<String, Long> offsets;

        private boolean requested;

        DeletionInjection(FaultContext context, Map<String, Long> offsets) {
            super(context, List.of(target), FaultEffects.deletingBefore(inHistory(context.topics(), offsets)));
            this.topics = context.topics();
            this.offsets = offsets;
        }

        @Override
        public void start() {
            lockTopics();
            try {
                if (offsets.keySet().stream()
                        .anyMatch(partition -> effects().deletedBefore(topics.historyName(partition)) == 0)) {
                    throw new FaultException("the topic " + topic() + " was recreated in the meantime");
                }
                requested = true;
                administrator.deleteRecords(offsets);
            } finally {
                unlockAll();
            }
        }

        @Override
        public Optional<String> witness() {
            if (requested && proof.isEmpty()) {
                Map<String, Long> starts = new TreeMap<>(administrator.logStartOffsets(offsets.keySet()));
                starts.entrySet()
                        .removeIf(start -> start.getValue() < Objects.requireNonNull(offsets.get(start.getKey())));
                proof = starts.entrySet().stream()
                        .findFirst()
                        .filter(_ -> starts.size() == offsets.size())
                        .map(start -> "the log of " + start.getKey()
                                + " started at offset " + start.getValue()
                                + (starts.size() > 1 ? ", and " + (starts.size() - 1) + " more had lost records" : ""));
            }
            return proof;
        }
    }
}
