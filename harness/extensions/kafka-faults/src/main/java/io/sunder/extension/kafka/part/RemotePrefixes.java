package io.sunder.extension.kafka.part;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_COMPACT;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.observe.ClusterView;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.ObserverConnection;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent.LocalStartOffsets;
import io.sunder.workloads.client.CurrentPartitions;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Records, before the final read, which prefix of each tiered partition is on no broker's disk. A record that is then
 * read from such a prefix proves that it was uploaded, deleted locally and served from the remote store.
 */
public final class RemotePrefixes {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** The offsets of a partition that are only remote: from its log start to the lowest local log start. */
    private record Prefix(long startOffset, long localStartOffset) {
        static final Prefix NONE = new Prefix(0, 0);

        boolean isEmpty() {
            return localStartOffset <= startOffset;
        }

        Prefix intersect(Prefix other) {
            return new Prefix(
                    Math.max(startOffset, other.startOffset), Math.min(localStartOffset, other.localStartOffset));
        }
    }

    private final RunContext run;
    private final Brokers brokers;
    private final Observer observer;
    private final List<TopicSpec> topics;

    /** Tiered storage as a part of a run. */
    public static final class Part implements RunPart {
        /** Only Sunder's own nodes are known to need {@link RemoteStore#ENABLE}. */
        @Override
        public List<Mismatch> validate(Scenario scenario, Capabilities cluster) {
            Target target = cluster.target();
            Map<String, String> properties = scenario.cluster().properties();
            List<TopicSpec> tiered =
                    scenario.topics().stream().filter(TopicSpec::isTiered).toList();
            List<Mismatch> problems = new ArrayList<>();
            boolean needsStore =
                    RemoteStore.isUsed(properties) || (!tiered.isEmpty() && !RemoteStore.isEnabled(properties));
            if (needsStore
                    && target.jvm().filter(jvm -> !jvm.supportsRemoteStore()).isPresent()) {
                return List.of(new Mismatch(
                        "it uses tiered storage, which needs a release of Apache Kafka, or a build with the tests of"
                                + " kafka-storage among its jars"));
            }
            if (properties.keySet().stream()
                    .anyMatch(key -> !key.equals(RemoteStore.ENABLE)
                            && ClusterSpec.name(key).equals(RemoteStore.ENABLE))) {
                problems.add(new Mismatch(RemoteStore.ENABLE + " must be set for all nodes"));
            }
            for (TopicSpec topic : tiered) {
                if (target.jvm().isPresent() && !RemoteStore.isEnabled(properties)) {
                    problems.add(new Mismatch("the topic " + topic.name() + " is tiered, so the 'properties' need '"
                            + RemoteStore.ENABLE + ": true'"));
                }
                if (topic.config().getOrDefault(CLEANUP_POLICY_CONFIG, "").contains(CLEANUP_POLICY_COMPACT)) {
                    problems.add(new Mismatch(
                            "the topic " + topic.name() + " is tiered, and Kafka does not compact such a topic"));
                }
            }
            for (FaultSpec spec : scenario.faults()) {
                if (spec.effects()
                        .details(PossibleEffects.Settings.class)
                        .anyMatch(settings -> settings.values().containsKey(REMOTE_LOG_STORAGE_ENABLE_CONFIG))) {
                    problems.add(new Mismatch(spec.describe() + " cannot change " + REMOTE_LOG_STORAGE_ENABLE_CONFIG
                            + ": turning it off deletes the remote records; change remote.log.copy.disable instead"));
                }
            }
            return problems;
        }

        @Override
        public void afterHeal(ActiveRun run) throws InterruptedException {
            new RemotePrefixes(run).record(run.journal(), run.partitions(), run.workload()::pauseSending);
        }
    }

    private RemotePrefixes(ActiveRun active) {
        this.run = active.context();
        this.brokers = active.bed().brokers();
        this.observer = active.observer();
        this.topics = run.workloadScenario().withInputTopics().topics().stream()
                .filter(TopicSpec::isTiered)
                .toList();
    }

    /**
     * Waits, for at most the recovery limit, until each tiered topic has a remote prefix. Then records all prefixes.
     *
     * @param pauseSending called while waiting, because brokers also move a last segment that has stopped growing
     */
    private void record(RunJournal journal, CurrentPartitions current, Runnable pauseSending)
            throws InterruptedException {
        if (topics.isEmpty()) {
            return;
        }
        run.console().progress("waiting for segments to move to the remote store");
        Clock clock = run.clock();
        long deadline = clock.nanoTime() + run.scenario().limits().recovery().toNanos();
        Map<String, Prefix> prefixes = poll();
        while (!coversEachTopic(prefixes)
                && deadline - clock.nanoTime() > 0
                && !run.stop().await(POLL_INTERVAL)) {
            pauseSending.run();
            prefixes = poll();
        }
        Map<String, Long> localStartOffsets = new TreeMap<>();
        prefixes.forEach((partition, prefix) ->
                localStartOffsets.put(current.historyName(partition), prefix.localStartOffset()));
        Map<PartitionName, Long> offsets = new LinkedHashMap<>();
        localStartOffsets.forEach((partition, offset) -> offsets.put(new PartitionName(partition), offset));
        journal.recorder().record(new LocalStartOffsets(offsets));
    }

    private boolean coversEachTopic(Map<String, Prefix> prefixes) {
        return topics.stream()
                .allMatch(topic -> prefixes.entrySet().stream()
                        .anyMatch(entry -> PartitionName.topicOf(entry.getKey()).equals(topic.name())
                                && !entry.getValue().isEmpty()));
    }

    /** A replica that does not respond may have every record on its disk. */
    private Map<String, Prefix> poll() {
        List<String> partitions =
                topics.stream().flatMap(TopicSpec::partitionNames).toList();
        ClusterView view = observer.view();
        Map<String, Prefix> prefixes = new HashMap<>();
        for (int broker : brokers.numbers()) {
            try (ObserverConnection connection = new ObserverConnection(brokers, broker, REQUEST_TIMEOUT)) {
                Map<String, Long> local =
                        connection.localOffsets(partitions, ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP);
                Map<String, Long> start = connection.localOffsets(partitions, ListOffsetsRequest.EARLIEST_TIMESTAMP);
                for (String partition : partitions) {
                    if (view.replicas(partition).contains(broker)) {
                        Prefix own = new Prefix(start.getOrDefault(partition, 0L), local.getOrDefault(partition, 0L));
                        prefixes.merge(partition, own, Prefix::intersect);
                    }
                }
            }
        }
        partitions.forEach(partition -> prefixes.putIfAbsent(partition, Prefix.NONE));
        return prefixes;
    }
}
