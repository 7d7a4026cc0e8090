package io.sunder.extension.hunt.feature;

import io.sunder.extension.hunt.template.EpisodeDraw;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The cluster, the topic and the workload of an episode, which its {@link Feature}s change in turn. */
public final class EpisodeBuilder {
    /**
     * Three racks, and failover within a second. For each timeout, some faults are shorter and some are longer. The
     * longest one also determines how long a stalled episode must run before the stall counts.
     */
    private static final Map<String, String> NODE_PROPERTIES = Map.ofEntries(
            Map.entry("broker.session.timeout.ms", "900"),
            Map.entry("broker.heartbeat.interval.ms", "100"),
            Map.entry("replica.lag.time.max.ms", "1000"),
            Map.entry("replica.socket.timeout.ms", "2000"),
            Map.entry("request.timeout.ms", "2000"),
            Map.entry("controller.socket.timeout.ms", "1000"),
            Map.entry("socket.connection.setup.timeout.ms", "1000"),
            Map.entry("socket.connection.setup.timeout.max.ms", "2000"),
            Map.entry("replica.fetch.wait.max.ms", "200"),
            Map.entry("log.segment.delete.delay.ms", "1000"),
            Map.entry("transaction.abort.timed.out.transaction.cleanup.interval.ms", "200"),
            Map.entry("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"),
            Map.entry("broker.rack@1", "a"),
            Map.entry("broker.rack@2", "b"),
            Map.entry("broker.rack@3", "c"));

    /** Lets clients retry within the length of a fault. */
    private static final Map<String, String> CLIENT_PROPERTIES = Map.of(
            "reconnect.backoff.max.ms",
            "100",
            "retry.backoff.max.ms",
            "100",
            "socket.connection.setup.timeout.max.ms",
            "1000");

    static final List<String> RACKS = List.of("a", "b", "c");
    private static final int RECORDS_PER_SECOND_AND_PARTITION = 10;
    private static final int SECOND_TOPIC_PARTITIONS = 4;

    private final String topic;
    private final Map<String, String> clientProperties;
    private final Map<String, String> topicConfig = new HashMap<>(Map.of("min.insync.replicas", "2"));
    private ClusterSettings cluster = new ClusterSettings(3, 1, NODE_PROPERTIES, Map.of());
    private WorkloadSettings workload = WorkloadSettings.of(Workload.byDefault());
    private int partitions = EpisodeDraw.BROKER_ORDERS.size();
    private int maxPartitions = Integer.MAX_VALUE;

    /** The replication factor of the second topic; 0 if there is none. */
    private int secondTopicReplicas;

    private boolean twoBrokersPerRack;

    EpisodeBuilder(String topic, boolean clientsCanRebootstrap) {
        this.topic = topic;
        clientProperties = new HashMap<>(CLIENT_PROPERTIES);
        if (clientsCanRebootstrap) {
            // Disables rebootstrapping. A client that rebootstraps can trust a deposed leader (the known bug
            // kafka-rebootstrap), and every hunt would report that.
            clientProperties.put("metadata.recovery.strategy", "none");
        }
    }

    /** Returns the cluster: three brokers and one controller, unless a feature has changed that. */
    public ClusterSettings cluster() {
        return cluster;
    }

    /** Returns the topic. Its first partitions have their replicas on the brokers 1 to 3, in every order. */
    public TopicSpec topic() {
        List<List<Integer>> replicas =
                IntStream.range(0, partitions).mapToObj(this::replicas).toList();
        return new TopicSpec(topic, partitions, 3, replicas, topicConfig);
    }

    /**
     * Faults are aimed at the first partitions by their brokers. In each later round, one replica is on its rack's
     * other broker.
     */
    private List<Integer> replicas(int partition) {
        int round = partition / EpisodeDraw.BROKER_ORDERS.size();
        return EpisodeDraw.BROKER_ORDERS.get(partition % EpisodeDraw.BROKER_ORDERS.size()).stream()
                .map(broker -> twoBrokersPerRack && broker == round ? broker + RACKS.size() : broker)
                .toList();
    }

    /** Returns the topic, followed by the second one if there is one. Faults are aimed at the first. */
    public List<TopicSpec> topics() {
        return secondTopicReplicas == 0 ? List.of(topic()) : List.of(topic(), secondTopic());
    }

    private TopicSpec secondTopic() {
        Map<String, String> config = new HashMap<>(topicConfig);
        if (secondTopicReplicas == 1) {
            config.put("min.insync.replicas", "1");
        }
        List<List<Integer>> replicas = EpisodeDraw.BROKER_ORDERS.stream()
                .skip(1) // so that every broker leads a partition
                .limit(SECOND_TOPIC_PARTITIONS)
                .map(order -> order.subList(0, secondTopicReplicas))
                .toList();
        return new TopicSpec(topic + "-copy", SECOND_TOPIC_PARTITIONS, secondTopicReplicas, replicas, config);
    }

    /** Returns the workload. */
    public WorkloadSettings workload() {
        return workload;
    }

    /** Returns the nodes and the partitions at which faults are aimed. */
    public ClusterNames names() {
        return new ClusterNames(
                topic().partitionNames().toList(),
                cluster.internalTopics(workload.kind()),
                cluster.brokers(),
                cluster.controllers());
    }

    String topicName() {
        return topic;
    }

    /**
     * Adds a topic with the same settings. Transactions write their output to it, and other workloads use both alike.
     */
    EpisodeBuilder addSecondTopic(int replicationFactor) {
        secondTopicReplicas = replicationFactor;
        return this;
    }

    EpisodeBuilder addSecondBrokerToEachRack() {
        twoBrokersPerRack = true;
        cluster = cluster.withBrokers(2 * RACKS.size());
        RACKS.forEach(rack -> nodeProperty("broker.rack@" + (RACKS.size() + 1 + RACKS.indexOf(rack)), rack));
        return this;
    }

    EpisodeBuilder changeCluster(UnaryOperator<ClusterSettings> change) {
        cluster = change.apply(cluster);
        return this;
    }

    EpisodeBuilder nodeProperty(String name, Object value) {
        cluster = cluster.overriding(Map.of(name, value.toString()));
        return this;
    }

    EpisodeBuilder topicConfig(String name, Object value) {
        topicConfig.put(name, value.toString());
        return this;
    }

    /** Changes the number of partitions, and keeps the rate of the workload. */
    EpisodeBuilder partitions(int count) {
        partitions = count;
        return this;
    }

    /** Limits the partitions of the workload that is started later, for a feature that makes each of them expensive. */
    EpisodeBuilder limitPartitions(int count) {
        maxPartitions = Math.min(maxPartitions, count);
        return this;
    }

    /** Starts the episode's workload with two producers, one consumer and small records. */
    EpisodeBuilder startWorkload(String name, int partitionCount) {
        Workload kind = Workload.all().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow();
        partitions = Math.min(partitionCount, maxPartitions);
        workload = WorkloadSettings.of(kind)
                .with(Workload.PRODUCERS, 2)
                .with(Workload.CONSUMERS, 1)
                .with(Workload.IN_FLIGHT, 200)
                .with(Workload.RECORD_SIZE, 16)
                .with(Workload.RATE, RECORDS_PER_SECOND_AND_PARTITION * partitions)
                .with(Workload.PRODUCER, clientProperties)
                .with(Workload.CONSUMER, clientProperties);
        return producer("request.timeout.ms", 1_000).producer("delivery.timeout.ms", 5_000);
    }

    EpisodeBuilder changeWorkload(UnaryOperator<WorkloadSettings> change) {
        workload = change.apply(workload);
        return this;
    }

    EpisodeBuilder producer(String name, Object value) {
        return changeWorkload(load -> load.with(Workload.PRODUCER, with(load.get(Workload.PRODUCER), name, value)));
    }

    EpisodeBuilder consumer(String name, Object value) {
        return changeWorkload(load -> load.with(Workload.CONSUMER, with(load.get(Workload.CONSUMER), name, value)));
    }

    private static Map<String, String> with(Map<String, String> properties, String name, Object value) {
        Map<String, String> changed = new TreeMap<>(properties);
        changed.put(name, value.toString());
        return changed;
    }
}
