package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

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
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Runs rounds of clean elections until the heal. In each round, about half of a topic's partitions get a new leader
 * from their ISR, so a concurrent fault meets many different partition states. The witness is the controller's
 * responses. The heal does not undo the elections.
 *
 * @param every the pause between two rounds
 * @param except the partitions that it leaves to other faults
 */
public record ShuffleLeadersFault(String topic, Duration every, List<String> except) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "shuffle-leaders",
                    "repeatedly elects other leaders from the ISR: topic, every, except",
                    "{topic: orders, every: 500ms}",
                    MappingSyntax.of(
                            key("topic", ScalarSyntax.TEXT, "The topic whose leaders change.")
                                    .required(),
                            key("every", ScalarSyntax.DURATION, "The pause between two rounds of elections.")
                                    .orElse("500ms")
                                    .withSynonyms("interval"),
                            key(
                                    "except",
                                    new ListSyntax(NameSyntax.PARTITION, 0),
                                    "The partitions of the topic that have no elections.")),
                    ShuffleLeadersFault::read)
            .worded("other leaders of {topic} are elected every {every}", "the elections in {topic} end")
            .inFamily(ElectFault.KIND.family())
            .excludedFromRandom("the family 'elect' draws single elections, which the shrinker can remove one by one");

    public ShuffleLeadersFault {
        except = List.copyOf(except);
    }

    /** Creates a fault on all partitions of the topic. */
    public ShuffleLeadersFault(String topic, Duration every) {
        this(topic, every, List.of());
    }

    private static Fault read(Entries entries, ClusterNames names) {
        String topic = names.observedTopic(entries.required("topic"));
        List<String> except = new ArrayList<>();
        for (YamlValue value : entries.find("except").map(YamlValue::list).orElse(List.of())) {
            String partition = names.partition(value);
            if (!PartitionName.topicOf(partition).equals(topic)) {
                throw value.error(partition + " is not a partition of " + topic);
            }
            except.add(partition);
        }
        return new ShuffleLeadersFault(topic, Rounds.pause(entries), except);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("topic", topic, "every", every, "except", YamlMapping.unless(List.of(), except));
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(Effect.ELECTION).with(new PossibleEffects.Leadership(topic)),
                new Requirement.Api(ApiKeys.ALTER_PARTITION_REASSIGNMENTS),
                new Requirement.Api(ApiKeys.ELECT_LEADERS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        List<String> partitions = context.roles().partitions().stream()
                .filter(partition -> PartitionName.topicOf(partition).equals(topic))
                .toList();
        // An internal topic is not among the run's topics, and only its first partition is observed.
        List<String> targets = new ArrayList<>(partitions.isEmpty() ? List.of(topic + "-0") : partitions);
        targets.removeAll(except);
        return targets.isEmpty() ? Optional.empty() : Optional.of(new ShuffleInjection(context, targets, random));
    }

    private final class ShuffleInjection extends RoundsInjection {
        private final Roles roles;
        private final RandomGenerator random;
        private final AtomicInteger elected = new AtomicInteger();
        private int rounds;

        ShuffleInjection(FaultContext context, List<String> partitions, RandomGenerator random) {
            super(context, KIND.name(), partitions, Effect.ELECTION.on(partitions), every);
            this.roles = context.roles();
            this.random = random;
        }

        @Override
        void prepare() {
            targets().forEach(this::lockAssignment);
        }

        @Override
        void round() {
            Map<String, List<Integer>> round = new LinkedHashMap<>();
            // Otherwise, a short fault on few partitions would draw no election at all with some seeds.
            boolean overdue = rounds++ >= 2 && elected.get() == 0;
            for (String partition : targets()) {
                if (random.nextBoolean() || overdue) {
                    withAnotherLeader(partition).ifPresent(replicas -> round.put(partition, replicas));
                }
            }
            elected.addAndGet(round.isEmpty() ? 0 : administrator.electFirst(round));
        }

        /** Returns the replicas with a random in-sync follower first, or empty if there is no such follower. */
        private Optional<List<Integer>> withAnotherLeader(String partition) {
            List<Integer> order = new ArrayList<>(roles.replicas(partition));
            List<Integer> drawn =
                    new Selector.ByPartitionRole(Selector.PartitionRole.ISR_FOLLOWER, partition).resolve(roles, random);
            if (drawn.isEmpty() || !order.remove(/* element */ drawn.getFirst())) {
                return Optional.empty();
            }
            order.add(0, drawn.get(0));
            return Optional.of(order);
        }

        @Override
        public Optional<String> witness() {
            int count = elected.get();
            return count == 0
                    ? Optional.empty()
                    : Optional.of("the controller held " + count + (count == 1 ? " election" : " elections"));
        }
    }
}
