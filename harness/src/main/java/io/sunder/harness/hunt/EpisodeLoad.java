package io.sunder.harness.hunt;

import io.sunder.harness.nemesis.FaultDraw;
import io.sunder.harness.nemesis.FaultTemplate.Traffic;
import io.sunder.harness.nemesis.RandomDraws;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The client load of an episode: a workload and a few unusual settings. Each load has a different subset of these
 * settings, because one setting often hides what another reveals. For example, producers that retry for a long time
 * fill every gap with the same records (Groce et al., Swarm Testing, ISSTA 2012).
 */
record EpisodeLoad(Clients clients, Set<Variation> variations) {
    private static final double VARIATION_PROBABILITY = 1.0 / 3;

    /**
     * Clients never rebootstrap. A client that does trusts a deposed leader (scenario {@code kafka-rebootstrap}), and
     * every hunt would report that, whatever the broker does.
     */
    private static final Map<String, String> CLIENT_PROPERTIES = Map.of(
            "metadata.recovery.strategy", "none", "reconnect.backoff.max.ms", "100", "retry.backoff.max.ms", "100");

    /** The workloads, with their relative frequencies. */
    enum Clients {
        LOG("log", 3, Traffic.PLAIN),
        FOLLOWER_READS("follower-read", 2, Traffic.PLAIN),
        GROUP("group", 1, Traffic.GROUPS),
        TRANSACTIONS("txn", 2, Traffic.TXNS);

        private final String workload;
        private final int weight;
        private final Traffic traffic;

        Clients(String workload, int weight, Traffic traffic) {
            this.workload = workload;
            this.weight = weight;
            this.traffic = traffic;
        }

        private boolean provides(Traffic needed) {
            return needed == Traffic.ANY
                    || needed == traffic
                    || (needed == Traffic.COORDINATED && traffic != Traffic.PLAIN);
        }

        private static Clients draw(RandomDraws draws) {
            return draws.weighted(List.of(values()), clients -> clients.weight);
        }
    }

    /** The unusual settings. If two set the same property, the later one wins. */
    enum Variation {
        SMALL_ISR(Traffic.ANY),
        SHORT_SEGMENTS(Traffic.ANY),
        MANY_PRODUCERS(Traffic.ANY),
        MIXED_ACKS(Traffic.PLAIN),
        SINGLE_RECORD_BATCHES(Traffic.ANY),
        LONG_REQUEST_TIMEOUT(Traffic.ANY),
        SHORT_DELIVERY_TIMEOUT(Traffic.ANY),
        NO_RETRIES(Traffic.PLAIN),
        RESET_TO_EARLIEST(Traffic.PLAIN),
        /** Most faults outlast this timeout, so the coordinator aborts transactions that are being committed. */
        SHORT_TRANSACTIONS(Traffic.TXNS);

        private final Traffic needs;

        Variation(Traffic needs) {
            this.needs = needs;
        }

        private WorkloadSettings applyTo(WorkloadSettings load) {
            return switch (this) {
                case SMALL_ISR, SHORT_SEGMENTS -> load; // topic settings
                case MANY_PRODUCERS -> load.with(Workload.PRODUCERS, 6);
                case MIXED_ACKS -> load.with(Workload.PRODUCER_ACKS, List.of(Acks.ALL, Acks.LEADER));
                case SINGLE_RECORD_BATCHES -> producer(load, Map.of("batch.size", "1"));
                case LONG_REQUEST_TIMEOUT -> producer(load, Map.of("request.timeout.ms", "4000"));
                case SHORT_DELIVERY_TIMEOUT ->
                    producer(load, Map.of("request.timeout.ms", "1000", "delivery.timeout.ms", "1100"));
                case NO_RETRIES -> producer(load, Map.of("enable.idempotence", "false", "retries", "0"));
                case RESET_TO_EARLIEST -> consumer(load, Map.of("auto.offset.reset", "earliest"));
                case SHORT_TRANSACTIONS -> producer(load, Map.of("transaction.timeout.ms", "1000"));
            };
        }
    }

    /** Drops the variations that do not apply to the clients. */
    EpisodeLoad {
        Set<Variation> applicable = EnumSet.noneOf(Variation.class);
        variations.stream()
                .filter(variation -> clients.provides(variation.needs))
                .forEach(applicable::add);
        variations = Collections.unmodifiableSet(applicable);
    }

    static EpisodeLoad draw(RandomDraws draws) {
        Set<Variation> variations = EnumSet.allOf(Variation.class);
        variations.removeIf(variation -> !draws.happens(VARIATION_PROBABILITY));
        return new EpisodeLoad(Clients.draw(draws), variations);
    }

    /** Returns a load with newly drawn clients, or with one variation added or removed. */
    EpisodeLoad mutate(RandomDraws draws) {
        if (draws.happens(1.0 / 3)) {
            return new EpisodeLoad(Clients.draw(draws), variations);
        }
        Variation toggled = draws.oneOf(Variation.values());
        Set<Variation> changed = new HashSet<>(variations);
        if (!changed.remove(toggled)) {
            changed.add(toggled);
        }
        return new EpisodeLoad(clients, changed);
    }

    boolean provides(Traffic traffic) {
        return clients.provides(traffic);
    }

    /**
     * Returns the topic. Each partition has its own elections, so it is a separate experiment that costs far less than
     * an episode. Groups and transactions get fewer partitions, because they wait for the slowest one.
     */
    TopicSpec topic(String name) {
        int partitions = provides(Traffic.PLAIN) ? 24 : 6;
        List<List<Integer>> replicas = IntStream.range(0, partitions)
                .mapToObj(partition -> FaultDraw.BROKER_ORDERS.get(partition % FaultDraw.BROKER_ORDERS.size()))
                .toList();
        Map<String, String> config = new HashMap<>();
        config.put("min.insync.replicas", variations.contains(Variation.SMALL_ISR) ? "1" : "2");
        if (variations.contains(Variation.SHORT_SEGMENTS)) {
            config.put("segment.ms", "200");
        }
        return new TopicSpec(name, partitions, 3, replicas, config);
    }

    /** Returns the workload, which sends ten records per second and partition. A group is named after the topic. */
    WorkloadSettings workload(String topic) {
        Workload kind = Workload.all().stream()
                .filter(workload -> workload.name().equals(clients.workload))
                .findFirst()
                .orElseThrow();
        WorkloadSettings load = WorkloadSettings.of(kind)
                .with(Workload.PRODUCERS, 2)
                .with(Workload.CONSUMERS, 1)
                .with(Workload.IN_FLIGHT, 200)
                .with(Workload.RECORD_SIZE, 16)
                .with(Workload.RATE, 10 * topic(topic).partitions())
                .with(Workload.PRODUCER, merge(CLIENT_PROPERTIES, Map.of("request.timeout.ms", "1000")))
                .with(Workload.CONSUMER, CLIENT_PROPERTIES);
        // Lingering reduces the number of requests, which dominates the CPU time.
        load = provides(Traffic.PLAIN)
                ? producer(load, Map.of("linger.ms", "50"))
                : consumer(load, Map.of("group.id", topic, "heartbeat.interval.ms", "100"));
        load = switch (clients) {
            case LOG -> load;
            case FOLLOWER_READS -> load.with(Workload.CONSUMERS, 3);
            case GROUP -> load.with(Workload.CONSUMERS, 2).with(GroupWorkload.STAY, Duration.ofSeconds(3));
            case TRANSACTIONS ->
                load.with(TxnWorkload.TRANSACTORS, 2).with(TxnWorkload.SENDS, 3).with(TxnWorkload.ABORT_PERCENT, 30);
        };
        for (Variation variation : variations) {
            load = variation.applyTo(load);
        }
        return load;
    }

    private static WorkloadSettings producer(WorkloadSettings load, Map<String, String> properties) {
        return load.with(Workload.PRODUCER, merge(load.get(Workload.PRODUCER), properties));
    }

    private static WorkloadSettings consumer(WorkloadSettings load, Map<String, String> properties) {
        return load.with(Workload.CONSUMER, merge(load.get(Workload.CONSUMER), properties));
    }

    private static Map<String, String> merge(Map<String, String> base, Map<String, String> overrides) {
        Map<String, String> merged = new TreeMap<>(base);
        merged.putAll(overrides);
        return merged;
    }
}
