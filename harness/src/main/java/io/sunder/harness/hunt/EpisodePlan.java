package io.sunder.harness.hunt;

import io.sunder.harness.run.TargetFit;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.yaml.ScenarioException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one episode does: a small load and one to four faults. Plans are drawn, and made of one another, by chance alone.
 *
 * @param strikes by time
 */
record EpisodePlan(EpisodeLoad load, List<Strike> strikes) {
    static final int MOST_STRIKES = 4;

    private static final int LATEST_MS = 2_500;
    private static final int SHORTEST_MS = 100;
    private static final int END_MS = 4_000;

    private static final String SCENARIO = """
            name: hunt
            topics:
              - {name: $T, partitions: 6, replicas: [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]], config: {%s}}
            workload: {name: %s, producers: 2, in-flight: 100, rate: 60, record-size: 16, %s,
                       producer: {request.timeout.ms: 1000, reconnect.backoff.max.ms: 100, retry.backoff.max.ms: 100%s},
                       consumer: {reconnect.backoff.max.ms: 100, retry.backoff.max.ms: 100%s}}
            time-limit: 12s
            recovery-limit: 45s
            min-acknowledged: 10
            faults: [%s]
            """;

    /** What the clients do. Each episode's group has a name of its own. */
    enum EpisodeLoad {
        LOG("min.insync.replicas: 2", "log", "consumers: 1", ""),
        SHORT_SEGMENTS("min.insync.replicas: 2, segment.ms: 400", "log", "consumers: 1", ""),
        SMALL_ISR("min.insync.replicas: 1", "log", "consumers: 1", ""),
        MIXED_ACKS("min.insync.replicas: 2", "log", "consumers: 1, producer-acks: [all, 1]", ""),
        FOLLOWER_READS("min.insync.replicas: 2", "follower-read", "consumers: 3", ""),
        GROUP(
                "min.insync.replicas: 2",
                "group",
                "consumers: 2, stay: 3s",
                ", group.id: $T, heartbeat.interval.ms: 100"),
        TRANSACTIONS(
                "min.insync.replicas: 2",
                "txn",
                "consumers: 1, transactors: 2, sends: 3, abort-percent: 30",
                ", group.id: $T, heartbeat.interval.ms: 100"),
        /** Most faults outlast these, so that the coordinator aborts what the producer still tries to commit. */
        SHORT_TRANSACTIONS(TRANSACTIONS, ", transaction.timeout.ms: 1000");

        private final String topic;
        private final String workload;
        private final String settings;
        private final String producer;
        private final String consumer;

        EpisodeLoad(String topic, String workload, String settings, String consumer) {
            this.topic = topic;
            this.workload = workload;
            this.settings = settings;
            this.producer = "";
            this.consumer = consumer;
        }

        EpisodeLoad(EpisodeLoad like, String producer) {
            this.topic = like.topic;
            this.workload = like.workload;
            this.settings = like.settings;
            this.producer = producer;
            this.consumer = like.consumer;
        }
    }

    /**
     * One fault.
     *
     * @param atMs after the load has begun to be served
     * @param pattern the one of the {@link FaultPatterns} that it was drawn from
     * @param fault as a scenario writes it, with {@code $T} for the topic
     */
    record Strike(int atMs, int forMs, String pattern, String fault) {
        Strike {
            atMs = Math.max(0, Math.min(LATEST_MS, atMs));
            forMs = Math.max(SHORTEST_MS, Math.min(END_MS - atMs, forMs));
        }

        private boolean takesData() {
            return fault.matches("(wipe|lose-unflushed|corrupt):.*");
        }
    }

    /** One disk at most is damaged: after two, nothing is promised any more. */
    EpisodePlan {
        Objects.requireNonNull(load, "load");
        List<Strike> fitting = new ArrayList<>();
        for (Strike strike : strikes) {
            if (fitting.size() < MOST_STRIKES
                    && !(strike.takesData() && fitting.stream().anyMatch(Strike::takesData))) {
                fitting.add(strike);
            }
        }
        strikes = fitting.stream().sorted(Comparator.comparingInt(Strike::atMs)).toList();
    }

    static EpisodePlan draw(FaultPatterns patterns, RandomGenerator random) {
        EpisodeLoad load = FaultPatterns.pick(List.of(EpisodeLoad.values()), random);
        int count = 1 + Math.max(random.nextInt(MOST_STRIKES), random.nextInt(MOST_STRIKES));
        return new EpisodePlan(
                load,
                Stream.generate(() -> strike(load, patterns, random))
                        .limit(count)
                        .toList());
    }

    private static Strike strike(EpisodeLoad load, FaultPatterns patterns, RandomGenerator random) {
        String pattern = patterns.draw(load.workload, random);
        return new Strike(
                Math.min(random.nextInt(LATEST_MS), random.nextInt(LATEST_MS)),
                random.nextInt(300, 3_000),
                pattern,
                FaultPatterns.filled(pattern, random));
    }

    /** Other timing, another target, one fault more or less, another load, or spliced with a second plan. */
    EpisodePlan mutated(EpisodePlan other, FaultPatterns patterns, RandomGenerator random) {
        List<Strike> changed = new ArrayList<>(strikes);
        Strike one = changed.remove(random.nextInt(changed.size()));
        switch (random.nextInt(7)) {
            case 0 ->
                changed.add(new Strike(
                        one.atMs + random.nextInt(-600, 600),
                        one.forMs + random.nextInt(-1_000, 1_000),
                        one.pattern,
                        one.fault));
            case 1 ->
                changed.add(new Strike(one.atMs, one.forMs, one.pattern, FaultPatterns.filled(one.pattern, random)));
            case 2 -> {
                return changed.isEmpty() ? other : new EpisodePlan(load, changed);
            }
            case 3 -> {
                return new EpisodePlan(FaultPatterns.pick(List.of(EpisodeLoad.values()), random), strikes);
            }
            case 4 -> {
                changed.removeIf(strike -> strike.atMs > one.atMs);
                changed.add(one);
                changed.addAll(other.strikes.subList(random.nextInt(other.strikes.size()), other.strikes.size()));
            }
            default -> changed.addAll(List.of(strike(load, patterns, random), one));
        }
        return new EpisodePlan(load, changed);
    }

    /** Whether all its faults can be drawn from these. */
    boolean isOf(FaultPatterns patterns) {
        return strikes.stream().allMatch(strike -> patterns.has(strike.pattern));
    }

    /**
     * As a scenario that {@code sunder run} takes, too: its faults wait for the load, however cold the cluster is.
     *
     * @throws ScenarioException if one of them is no fault, or the target can take none
     */
    Scenario scenario(String topic, String target, ClusterSettings cluster, long seed) {
        String faults = strikes.stream()
                .map(strike -> "{when: {acked: 12, delay: " + strike.atMs + "ms}, " + strike.fault + ", for: "
                        + strike.forMs + "ms, optional: true}")
                .collect(Collectors.joining(", "));
        Scenario forKafka = ScenarioFile.parse(
                        "episode",
                        SCENARIO.formatted(
                                        load.topic, load.workload, load.settings, load.producer, load.consumer, faults)
                                .replace("$T", topic),
                        standard -> cluster)
                .withTarget(target)
                .withSeed(seed);
        return new TargetFit(forKafka).adapted(change -> {});
    }
}
