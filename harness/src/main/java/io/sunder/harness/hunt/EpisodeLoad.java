package io.sunder.harness.hunt;

import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the clients of an episode do: a workload, and some settings that are not the usual ones. Each load has another few of them, since
 * one setting often hides what another shows: producers that retry for long fill every gap with the same records (Groce et al., Swarm
 * Testing, ISSTA 2012).
 */
record EpisodeLoad(Clients clients, Set<Variation> variations) {
    private static final int VARIED_ONE_IN = 3;

    /**
     * In paths of a scenario; {@code $T} is the topic. Each episode's group has a name of its own. Clients don't rebootstrap: one that
     * does believes a deposed leader (scenario {@code kafka-rebootstrap}), which every hunt would find, whatever the broker does.
     */
    private static final String USUAL = """
            topic/min.insync.replicas: 2
            workload/producers: 2
            workload/consumers: 1
            workload/in-flight: 200
            workload/record-size: 16
            producer/request.timeout.ms: 1000
            producer/reconnect.backoff.max.ms: 100
            producer/retry.backoff.max.ms: 100
            producer/metadata.recovery.strategy: none
            consumer/metadata.recovery.strategy: none
            consumer/reconnect.backoff.max.ms: 100
            consumer/retry.backoff.max.ms: 100""";

    /** Ten records a second for each partition. Long batches keep the requests few, which are what takes processor time. */
    private static final String WIDE = "workload/rate: 240\nproducer/linger.ms: 50\n";

    private static final String MEMBERS =
            "workload/rate: 60\nconsumer/group.id: $T\nconsumer/heartbeat.interval.ms: 100\n";

    /**
     * The workloads, how often each is drawn, and on how many partitions. Each partition is an experiment of its own where it has elections
     * of its own, and costs far less than an episode. But a group or a transaction waits for the slowest of its partitions.
     */
    enum Clients {
        LOG("log", 3, 24, WIDE),
        FOLLOWER_READS("follower-read", 2, 24, WIDE + "workload/consumers: 3"),
        GROUP("group", 1, 6, MEMBERS + "workload/consumers: 2\nworkload/stay: 3s"),
        TRANSACTIONS("txn", 2, 6, MEMBERS + "workload/transactors: 2\nworkload/sends: 3\nworkload/abort-percent: 30");

        private final String workload;
        private final int weight;
        private final int partitions;
        private final String settings;

        Clients(String workload, int weight, int partitions, String settings) {
            this.workload = workload;
            this.weight = weight;
            this.partitions = partitions;
            this.settings = settings;
        }

        private static Clients draw(RandomGenerator random) {
            return FaultPatterns.pick(
                    Stream.of(values())
                            .flatMap(one -> Collections.nCopies(one.weight, one).stream())
                            .toList(),
                    random);
        }
    }

    /** Where two set the same, the later one wins. */
    enum Variation {
        SMALL_ISR("topic/min.insync.replicas: 1"),
        SHORT_SEGMENTS("topic/segment.ms: 200"),
        MANY_PRODUCERS("workload/producers: 6"),
        MIXED_ACKS("workload/producer-acks: [all, 1]", Clients.LOG, Clients.FOLLOWER_READS),
        SINGLE_RECORD_BATCHES("producer/batch.size: 1"),
        PATIENT_PRODUCERS("producer/request.timeout.ms: 4000"),
        PRODUCERS_THAT_GIVE_UP("producer/request.timeout.ms: 1000\nproducer/delivery.timeout.ms: 1100"),
        NO_RETRIES("producer/enable.idempotence: false\nproducer/retries: 0", Clients.LOG, Clients.FOLLOWER_READS),
        CONSUMERS_THAT_BEGIN_AGAIN("consumer/auto.offset.reset: earliest", Clients.LOG, Clients.FOLLOWER_READS),
        /** Most faults outlast these, so that the coordinator aborts what the producer still tries to commit. */
        SHORT_TRANSACTIONS("producer/transaction.timeout.ms: 1000", Clients.TRANSACTIONS);

        private final String settings;

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<Clients> only;

        /** @param only whom it suits; nobody if it suits all */
        Variation(String settings, Clients... only) {
            this.settings = settings;
            this.only = List.of(only);
        }
    }

    /** Leaves out the variations that don't suit the clients. */
    EpisodeLoad {
        Set<Variation> suiting = EnumSet.noneOf(Variation.class);
        suiting.addAll(variations);
        suiting.removeIf(one -> !one.only.isEmpty() && !one.only.contains(clients));
        variations = Collections.unmodifiableSet(suiting);
    }

    static EpisodeLoad draw(RandomGenerator random) {
        return new EpisodeLoad(
                Clients.draw(random),
                Stream.of(Variation.values())
                        .filter(any -> random.nextInt(VARIED_ONE_IN) == 0)
                        .collect(Collectors.toSet()));
    }

    /** Other clients, or one variation more or less. */
    EpisodeLoad mutated(RandomGenerator random) {
        if (random.nextInt(VARIED_ONE_IN) == 0) {
            return new EpisodeLoad(Clients.draw(random), variations);
        }
        Variation changed = FaultPatterns.pick(List.of(Variation.values()), random);
        return new EpisodeLoad(
                clients,
                Stream.of(Variation.values())
                        .filter(one -> variations.contains(one) != (one == changed))
                        .collect(Collectors.toSet()));
    }

    int partitions() {
        return clients.partitions;
    }

    /** As scenarios name it. */
    String workload() {
        return clients.workload;
    }

    /** What stands between the braces of {@code topic} (its {@code config}), {@code workload}, {@code producer} or {@code consumer}. */
    String settings(String of) {
        Map<String, String> all = new LinkedHashMap<>();
        Stream.concat(Stream.of(USUAL, clients.settings), variations.stream().map(one -> one.settings))
                .flatMap(String::lines)
                .filter(line -> line.startsWith(of + "/"))
                .map(line -> line.substring(of.length() + 1))
                .forEach(setting -> all.put(setting.substring(0, setting.indexOf(':')), setting));
        return String.join(", ", all.values());
    }
}
