package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Node;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.Administrator.ReplicaSizes;
import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.harness.fault.admin.SettingsChange;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.LinkId;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.workloads.client.PartitionNames;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Throttles the replication of one partition on its leader and followers until the heal. Kafka never throttles an
 * in-sync follower, so the witness is an out-of-sync follower that copies no faster than the limit.
 */
public record ThrottleReplicationFault(String partition, long bytesPerSecond) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "throttle-replication",
                    "limits the replication rate of a partition: partition, bytes-per-second",
                    "{partition: orders-0, bytes-per-second: 20000}",
                    MappingSyntax.of(
                            key("partition", NameSyntax.PARTITION, "The partition.")
                                    .required(),
                            key(
                                            "bytes-per-second",
                                            ScalarSyntax.integer(1, Long.MAX_VALUE),
                                            "The limit for followers outside the ISR.")
                                    .required()
                                    .withSynonyms("rate")),
                    ThrottleReplicationFault::read)
            .worded(
                    "{targets} is replicated at {bytes-per-second} bytes/s at most",
                    "{targets} is replicated at full speed");

    private static Fault read(Entries entries, ClusterNames names) {
        return new ThrottleReplicationFault(
                names.partition(entries.required("partition")), entries.number("bytes-per-second"));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("partition", partition, "bytes-per-second", bytesPerSecond);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(),
                new Requirement.Api(ApiKeys.INCREMENTAL_ALTER_CONFIGS),
                new Requirement.Api(ApiKeys.DESCRIBE_LOG_DIRS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return context.roles().replicas(partition).isEmpty()
                ? Optional.empty()
                : Optional.of(new ThrottleInjection(context));
    }

    private final class ThrottleInjection extends AdminInjection {
        private final Meter meter;
        private boolean active;

        ThrottleInjection(FaultContext context) {
            super(context, List.of(partition), FaultEffects.NONE);
            TopicPartition parsed = PartitionNames.parse(partition);
            String throttledReplicas = context.roles().replicas(partition).stream()
                    .map(id -> parsed.partition() + ":"
                            + context.cluster().nativeIds().get(id - 1))
                    .collect(Collectors.joining(","));
            addChange(new SettingsOwner.AllBrokers(), "rate", Long.toString(bytesPerSecond));
            addChange(new SettingsOwner.Topic(parsed.topic()), "replicas", throttledReplicas);
            this.meter = new Meter(
                    administrator,
                    context.roles(),
                    (from, to) -> context.mesh().isUntouched(new LinkId(Integer.toString(from), Integer.toString(to))),
                    ThrottleReplicationFault.this);
        }

        private void addChange(SettingsOwner owner, String suffix, String value) {
            String name = ".replication.throttled." + suffix;
            Map<String, String> settings = Map.of("leader" + name, value, "follower" + name, value);
            changes.add(new SettingsChange(administrator, owner, settings));
        }

        @Override
        public void start() {
            lock("the replication throttle");
            changes.forEach(SettingsChange::apply);
            active = true;
        }

        @Override
        public Optional<String> witness() {
            if (active && proof.isEmpty()) {
                proof = meter.poll();
            }
            return proof;
        }

        /** The followers' figures can name a throttle on less evidence, so this says what a witness takes. */
        @Override
        public Optional<String> whyNoWitness() {
            return Optional.of(meter.requirement());
        }

        @Override
        public void heal() {
            active = false;
            super.heal();
        }
    }

    /**
     * Detects a throttled follower. It must be alive and outside the ISR, with no fault on its link to the leader. For
     * two seconds, it must lag by more than one second's quota and copy no faster than the limit. Kafka accounts for a
     * fetch only after serving it, so a follower may copy a burst and then wait; a burst restarts the window.
     */
    static final class Meter {
        private static final long WINDOW_NANOS = 2_000_000_000L;

        /** Sizes are not sampled simultaneously, so even a follower that keeps up appears to lag slightly. */
        private static final long MIN_LAG_BYTES = 8192;

        private record Start(long nanos, int leader, long bytes) {}

        private final Administrator administrator;
        private final Roles roles;
        private final BiPredicate<Integer, Integer> untouched;
        private final String partition;
        private final long bytesPerSecond;
        private final Map<Integer, Start> starts = new HashMap<>();

        /** Takes as {@code untouched} a test for whether the link from one broker to another has no active effect. */
        Meter(
                Administrator administrator,
                Roles roles,
                BiPredicate<Integer, Integer> untouched,
                ThrottleReplicationFault fault) {
            this.administrator = administrator;
            this.roles = roles;
            this.untouched = untouched;
            this.partition = fault.partition();
            this.bytesPerSecond = fault.bytesPerSecond();
        }

        /** Says what no sample has shown. */
        String requirement() {
            return "no follower outside the ISR, without a fault on its link, was held at least " + minLagBytes()
                    + " bytes behind for two seconds";
        }

        private long minLagBytes() {
            return Math.max(MIN_LAG_BYTES, bytesPerSecond);
        }

        /** Samples the replicas, and returns a witness if a follower has been throttled for the entire window. */
        Optional<String> poll() {
            OptionalInt leader = roles.leader(partition);
            List<Integer> outside = roles.replicas(partition).stream()
                    .filter(id -> !roles.isr(partition).contains(id))
                    .filter(id -> leader.isPresent() && untouched.test(id, leader.getAsInt()))
                    .toList();
            starts.keySet().retainAll(outside);
            if (leader.isEmpty() || outside.isEmpty()) {
                return Optional.empty();
            }
            ReplicaSizes sizes = administrator.sizes(partition, roles.replicas(partition));
            return outside.stream()
                    .flatMap(follower -> poll(follower, leader.getAsInt(), sizes).stream())
                    .findFirst();
        }

        private Optional<String> poll(int follower, int leader, ReplicaSizes sizes) {
            Long leaderBytes = sizes.bytes().get(leader);
            Long followerBytes = sizes.bytes().get(follower);
            if (leaderBytes == null || followerBytes == null || leaderBytes - followerBytes < minLagBytes()) {
                starts.remove(follower);
                return Optional.empty();
            }
            Start now = new Start(sizes.atNanos(), leader, followerBytes);
            Start start = starts.computeIfAbsent(follower, id -> now);
            double seconds = (now.nanos() - start.nanos()) / 1e9;
            long copied = followerBytes - start.bytes();
            boolean burst = copied < 0 || copied > bytesPerSecond * Math.max(seconds, 1);
            if (start.leader() != leader || burst) {
                starts.put(follower, now);
                return Optional.empty();
            }
            return now.nanos() - start.nanos() < WINDOW_NANOS
                    ? Optional.empty()
                    : Optional.of(String.format(
                            Locale.ROOT,
                            "%s copied %d bytes of %s in %.1f s, at most %d a second, and was %d bytes behind",
                            Node.nameOf(follower),
                            copied,
                            partition,
                            seconds,
                            bytesPerSecond,
                            leaderBytes - followerBytes));
        }
    }
}
