package io.sunder.harness.run;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.ObserverEvent.LocalStartOffsets;
import io.sunder.histories.history.PartitionName;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.CurrentPartitions;
import java.time.Duration;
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
final class RemotePrefixes {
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

    RemotePrefixes(RunContext run, Scenario scenario, Brokers brokers, Observer observer) {
        this.run = run;
        this.brokers = brokers;
        this.observer = observer;
        this.topics = scenario.topics().stream().filter(TopicSpec::isTiered).toList();
    }

    /**
     * Waits, for at most the recovery limit, until each tiered topic has a remote prefix. Then records all prefixes.
     *
     * @param pauseSending called while waiting, because brokers also move a last segment that has stopped growing
     */
    void record(RunJournal journal, CurrentPartitions current, Runnable pauseSending) throws InterruptedException {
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
