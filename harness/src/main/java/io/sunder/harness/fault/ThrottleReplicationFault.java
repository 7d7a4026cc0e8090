package io.sunder.harness.fault;

import io.sunder.harness.fault.Administrator.ReplicaSizes;
import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A throttle on the replication of one partition, at its leader and at its followers; the heal removes it. A follower in sync
 * is never throttled, so its witness is a follower that is not, and that copies no faster than it may.
 */
public record ThrottleReplicationFault(String key, long bytesPerSecond) implements Fault {
    static final FaultKind KIND = FaultKind.of(
            "throttle-replication",
            "limits the replication rate of a partition: partition, bytes-per-second",
            "{partition: orders-0, bytes-per-second: 20000}",
            ThrottleReplicationFault::read);

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entries("partition", "bytes-per-second");
        return new ThrottleReplicationFault(
                names.partition(entries.required("partition")),
                entries.required("bytes-per-second").number(1, Long.MAX_VALUE));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("partition", key);
        value.put("bytes-per-second", bytesPerSecond);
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
        return Set.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, ApiKeys.DESCRIBE_LOG_DIRS);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return context.roles().replicas(key).isEmpty() ? Optional.empty() : Optional.of(new Throttling(context, this));
    }

    private static final class Throttling implements Injection {
        private final String key;
        private final FaultContext.Lock lock;
        private final List<SettingsChange> changes;
        private final Meter meter;
        private boolean on;
        private Optional<String> proof = Optional.empty();

        Throttling(FaultContext context, ThrottleReplicationFault fault) {
            this.key = fault.key();
            this.lock = context.lock("the throttle of replication");
            int dash = key.lastIndexOf('-');
            String number = key.substring(dash + 1);
            String rate = Long.toString(fault.bytesPerSecond());
            String whom = context.roles().replicas(key).stream()
                    .map(id -> number + ":" + context.cluster().ownIds().get(id - 1))
                    .collect(Collectors.joining(","));
            this.changes = List.of(
                    change(context, new SettingsOwner.AllBrokers(), "rate", rate),
                    change(context, new SettingsOwner.Topic(key.substring(0, dash)), "replicas", whom));
            this.meter = new Meter(
                    context.administrator(),
                    context.roles(),
                    (from, to) -> context.mesh().isUntouched(new LinkId(Integer.toString(from), Integer.toString(to))),
                    fault);
        }

        private static SettingsChange change(FaultContext context, SettingsOwner owner, String what, String value) {
            return new SettingsChange(
                    context.administrator(),
                    owner,
                    Map.of(
                            "leader.replication.throttled." + what, value,
                            "follower.replication.throttled." + what, value));
        }

        @Override
        public List<String> targets() {
            return List.of(key);
        }

        @Override
        public FaultEffects does() {
            return FaultEffects.NONE;
        }

        @Override
        public void begin() {
            lock.take();
            changes.forEach(SettingsChange::make);
            on = true;
        }

        @Override
        public Optional<String> witness() {
            if (on && proof.isEmpty()) {
                proof = meter.look();
            }
            return proof;
        }

        @Override
        public void heal() {
            on = false;
            Injection.healEach(changes, SettingsChange::undo);
            // Not before all is restored: the next fault would take what is left of this one for what was there before.
            lock.release();
        }
    }

    /**
     * Looks for a follower that the throttle holds back: alive and outside the ISR, its links untouched, and for two seconds
     * behind by more than a second's worth while it copies no more than the rate allows. Kafka lets a whole fetch pass before it
     * counts it, so that a follower may leap and then stand still; from a leap on the two seconds count anew.
     */
    static final class Meter {
        private static final long WINDOW_NANOS = 2_000_000_000L;

        /** Sizes are asked for one after the other, so that even who keeps up seems to be a little behind. */
        private static final long LEAST_BEHIND = 8192;

        private record Start(long nanos, int leader, long bytes) {}

        private final Administrator administrator;
        private final Roles roles;
        private final BiPredicate<Integer, Integer> untouched;
        private final String key;
        private final long bytesPerSecond;
        private final Map<Integer, Start> starts = new HashMap<>();

        /** @param untouched whether no effect is in force on the link from a broker to another one */
        Meter(
                Administrator administrator,
                Roles roles,
                BiPredicate<Integer, Integer> untouched,
                ThrottleReplicationFault fault) {
            this.administrator = administrator;
            this.roles = roles;
            this.untouched = untouched;
            this.key = fault.key();
            this.bytesPerSecond = fault.bytesPerSecond();
        }

        /** What one follower's state proves by now, in words. */
        Optional<String> look() {
            OptionalInt leader = roles.leader(key);
            List<Integer> outside = roles.replicas(key).stream()
                    .filter(id -> !roles.isr(key).contains(id))
                    .filter(id -> leader.isPresent() && untouched.test(id, leader.getAsInt()))
                    .toList();
            starts.keySet().retainAll(outside);
            if (leader.isEmpty() || outside.isEmpty()) {
                return Optional.empty();
            }
            ReplicaSizes sizes = administrator.sizes(key, roles.replicas(key));
            return outside.stream()
                    .flatMap(follower -> look(follower, leader.getAsInt(), sizes).stream())
                    .findFirst();
        }

        private Optional<String> look(int follower, int leader, ReplicaSizes sizes) {
            Long all = sizes.bytes().get(leader);
            Long has = sizes.bytes().get(follower);
            if (all == null || has == null || all - has < Math.max(LEAST_BEHIND, bytesPerSecond)) {
                starts.remove(follower);
                return Optional.empty();
            }
            Start now = new Start(sizes.atNanos(), leader, has);
            Start start = starts.computeIfAbsent(follower, id -> now);
            double seconds = (now.nanos() - start.nanos()) / 1e9;
            long copied = has - start.bytes();
            boolean leapt = copied < 0 || copied > bytesPerSecond * Math.max(seconds, 1);
            if (start.leader() != leader || leapt) {
                starts.put(follower, now);
                return Optional.empty();
            }
            return now.nanos() - start.nanos() < WINDOW_NANOS
                    ? Optional.empty()
                    : Optional.of(String.format(
                            Locale.ROOT,
                            "%s copied %d bytes of %s in %.1f s, at most %d a second, and was %d bytes behind",
                            NodeInjection.name(follower),
                            copied,
                            key,
                            seconds,
                            bytesPerSecond,
                            all - has));
        }
    }
}
