package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.harness.fault.admin.SettingsChange;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.workloads.client.ReplicaConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Gives the log cleaner and retention work in a topic until the heal: segments roll often, and any dirty segment is
 * worth cleaning. The topic's own policy decides what they remove. The witness is a replica that has removed records.
 *
 * @param topic a topic of the scenario, or an internal topic
 * @param segment the topic's {@code segment.ms} during the fault
 * @param deleteRetention the topic's {@code delete.retention.ms} during the fault, if it changes
 */
public record CleanFault(String topic, Duration segment, Optional<Duration> deleteRetention) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "clean",
                    "makes compaction and retention work on a topic: topic, segment, delete-retention",
                    "{topic: orders, segment: 500ms}",
                    MappingSyntax.of(
                            key("topic", ScalarSyntax.TEXT, "A topic of the scenario, or an internal topic.")
                                    .required(),
                            key("segment", ScalarSyntax.DURATION, "The time after which a segment is rolled.")
                                    .orElse("500ms"),
                            key(
                                    "delete-retention",
                                    ScalarSyntax.DURATION,
                                    "The time for which tombstones and markers stay.")),
                    CleanFault::read)
            .worded("compaction and retention are sped up on {topic}", "the cleanup settings of {topic} are restored")
            .inFamily(ConfigFault.KIND.family())
            .withSynonyms("compact", "compaction", "retention")
            .excludedFromRandom("the topic and the brokers must be configured for it");

    private static final Duration FETCH_TIMEOUT = Duration.ofMillis(500);

    /** Bounds the requests of one poll for the witness. */
    private static final int MAX_WATCHED_PARTITIONS = 6;

    private static Fault read(Entries entries, ClusterNames names) {
        Duration segment = entries.duration("segment");
        if (segment.toMillis() < 1) {
            throw entries.required("segment").error("at least 1ms was expected");
        }
        return new CleanFault(
                names.observedTopic(entries.required("topic")),
                segment,
                entries.has("delete-retention") ? Optional.of(entries.duration("delete-retention")) : Optional.empty());
    }

    /** Returns the topic's settings during the fault. */
    public Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>(
                Map.of("segment.ms", Long.toString(segment.toMillis()), "min.cleanable.dirty.ratio", "0.01"));
        deleteRetention.ifPresent(time -> settings.put("delete.retention.ms", Long.toString(time.toMillis())));
        return settings;
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> yaml = YamlMapping.of("topic", topic, "segment", segment);
        deleteRetention.ifPresent(time -> yaml.put("delete-retention", DurationText.format(time)));
        return yaml;
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of().with(new PossibleEffects.Cleaning(topic)),
                new Requirement.Api(ApiKeys.INCREMENTAL_ALTER_CONFIGS));
    }

    /** An internal topic exists only after its first use. It is not among the run's topics. */
    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        List<String> partitions = context.roles().partitions().stream()
                .filter(partition -> PartitionName.topicOf(partition).equals(topic))
                .limit(MAX_WATCHED_PARTITIONS)
                .toList();
        if (context.roles().replicas(topic + "-0").isEmpty()) {
            return Optional.empty();
        }
        RemovedRecords removed = new RemovedRecords(
                partitions.isEmpty() ? List.of(topic + "-0") : partitions,
                context.roles().brokers(),
                broker -> new ReplicaConnection(context.cluster().directEndpoint(broker), "", FETCH_TIMEOUT));
        return Optional.of(new CleanInjection(context, removed));
    }

    private final class CleanInjection extends AdminInjection {
        private final RemovedRecords removed;
        private boolean active;

        CleanInjection(FaultContext context, RemovedRecords removed) {
            super(context, List.of(new SettingsOwner.Topic(topic).toString()), FaultEffects.NONE);
            this.removed = removed;
            changes.add(new SettingsChange(administrator, new SettingsOwner.Topic(topic), settings()));
        }

        @Override
        public void start() {
            settings().keySet().forEach(name -> lock(name + " of " + targets().get(0)));
            changes.forEach(SettingsChange::apply);
            active = true;
        }

        @Override
        public Optional<String> witness() {
            if (active && proof.isEmpty()) {
                proof = removed.poll();
            }
            return proof;
        }

        @Override
        public Optional<String> whyNoWitness() {
            return Optional.of(
                    "no replica removed a record. The topic needs compaction with repeated keys, or a retention"
                            + " limit; the brokers need a short log.cleaner.backoff.ms, or a short"
                            + " log.retention.check.interval.ms and log.initial.task.delay.ms");
        }

        @Override
        public void heal() {
            active = false;
            removed.close();
            super.heal();
        }
    }
}
