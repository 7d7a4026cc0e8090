package io.sunder.harness.fault;

import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Clean elections, round after round: in each, about half of a topic's partitions get another leader from their ISR. So each partition
 * goes through elections of its own, and a fault beside this one meets many states at once. Its witness: the controller's answers.
 * The heal ends the rounds; whoever was elected is a leader like any other.
 *
 * @param every the pause between two rounds
 */
public record ShuffleLeadersFault(String topic, Duration every) implements Fault {
    static final FaultKind KIND = FaultKind.of(
                    "shuffle-leaders",
                    "elects other leaders from the ISR, again and again: topic, every",
                    "{topic: orders, every: 500ms}",
                    ShuffleLeadersFault::read)
            .notAtRandom(
                    "the family 'elect' draws single elections, which a schedule's shrinker can take away one by one");

    private static final Duration USUAL_PAUSE = Duration.ofMillis(500);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(10);

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entries("topic", "every");
        YamlValue topic = entries.required("topic");
        Optional<YamlValue> every = entries.find("every");
        Duration pause = every.map(YamlValue::duration).orElse(USUAL_PAUSE);
        if (pause.compareTo(SHORTEST_PAUSE) < 0) {
            throw every.orElseThrow().error("at least " + DurationText.format(SHORTEST_PAUSE) + " was expected");
        }
        return new ShuffleLeadersFault(
                names.isInternal(topic.text() + "-0") ? topic.text() : names.topic(topic), pause);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("topic", topic);
        value.put("every", DurationText.format(every));
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return this;
    }

    @Override
    public Optional<Selector> takesAway() {
        return Optional.empty();
    }

    @Override
    public Set<ApiKeys> apis() {
        return Set.of(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, ApiKeys.ELECT_LEADERS);
    }

    @Override
    public String family() {
        return ElectFault.KIND.word();
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        List<String> keys = context.roles().keys().stream()
                .filter(key -> key.substring(0, key.lastIndexOf('-')).equals(topic))
                .toList();
        // An internal topic is none of the run's, and only its first partition is observed.
        return Optional.of(new Shuffling(context, keys.isEmpty() ? List.of(topic + "-0") : keys, every, random));
    }

    private static final class Shuffling implements Injection {
        private final Roles roles;
        private final Administrator administrator;
        private final List<String> keys;
        private final List<FaultContext.Lock> placements;
        private final Duration every;
        private final RandomGenerator random;
        private final Thread thread = new Thread(this::shuffle, "shuffle-leaders");
        private final CountDownLatch healed = new CountDownLatch(1);
        private final AtomicInteger elected = new AtomicInteger();
        private volatile Optional<String> problem = Optional.empty();

        Shuffling(FaultContext context, List<String> keys, Duration every, RandomGenerator random) {
            this.roles = context.roles();
            this.administrator = context.administrator();
            this.keys = keys;
            this.placements = keys.stream()
                    .map(key -> ReassignFault.placement(context, key))
                    .toList();
            this.every = every;
            this.random = random;
            thread.setDaemon(true);
        }

        @Override
        public List<String> targets() {
            return keys;
        }

        @Override
        public FaultEffects does() {
            return Effect.ELECTS.on(keys);
        }

        @Override
        public void begin() {
            placements.forEach(FaultContext.Lock::take);
            thread.start();
        }

        private void shuffle() {
            try {
                do {
                    Map<String, List<Integer>> round = new LinkedHashMap<>();
                    for (String key : keys) {
                        if (random.nextBoolean()) {
                            withAnotherLeader(key).ifPresent(replicas -> round.put(key, replicas));
                        }
                    }
                    elected.addAndGet(round.isEmpty() ? 0 : administrator.electFirst(round));
                } while (!healed.await(every.toNanos(), TimeUnit.NANOSECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                problem = Optional.of("broke off: " + e);
            }
        }

        /** Its replicas, an in-sync follower first; empty if it has none. */
        private Optional<List<Integer>> withAnotherLeader(String key) {
            List<Integer> order = new ArrayList<>(roles.replicas(key));
            return new Selector.ByPartitionRole(Selector.PartitionRole.ISR_FOLLOWER, key)
                    .resolve(roles, random).stream()
                            .findFirst()
                            .filter(order::contains)
                            .map(follower -> {
                                order.remove(follower);
                                order.add(0, follower);
                                return order;
                            });
        }

        @Override
        public Optional<String> witness() {
            int count = elected.get();
            return count == 0
                    ? Optional.empty()
                    : Optional.of("the controller held " + count + (count == 1 ? " election" : " elections"));
        }

        @Override
        public Optional<String> problem() {
            return problem;
        }

        /** Waits for the round that is under way, which has a deadline. */
        @Override
        public void heal() {
            healed.countDown();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                placements.forEach(FaultContext.Lock::release);
            }
        }
    }
}
