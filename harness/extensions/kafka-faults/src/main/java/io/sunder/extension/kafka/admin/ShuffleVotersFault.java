package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Node;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Shuffle;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/**
 * Removes random controllers from the voter set and adds them again, until the heal. At least two voters remain. The
 * removal of the active controller causes an election. The witness is the removals that the quorum acknowledged.
 *
 * @param every the pause between two changes
 */
public record ShuffleVotersFault(Duration every) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "shuffle-voters",
                    "repeatedly removes voters from the quorum and adds them again: every",
                    "{every: 300ms}",
                    MappingSyntax.withShorthand(key("every", ScalarSyntax.DURATION, "The pause between two changes.")
                            .orElse("500ms")
                            .withSynonyms("interval")),
                    ShuffleVotersFault::read)
            .worded("voters are removed and added every {every}", "the changes of voters end")
            .excludedFromRandom("it needs several controllers");

    private static final int MIN_VOTERS = 2;

    private static Fault read(Entries entries, ClusterNames names) {
        names.requireControllers(MIN_VOTERS + 1, entries.owner());
        return new ShuffleVotersFault(Rounds.pause(entries));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("every", every);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(PossibleEffects.of(), new Requirement.Has(Capability.DYNAMIC_QUORUM));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        List<Integer> all = context.cluster().nodes().stream()
                .filter(node -> node.role() == Node.Role.CONTROLLER)
                .map(Node::id)
                .toList();
        return Optional.of(new VoterInjection(context, all, every) {
            private final AtomicInteger removals = new AtomicInteger();

            @Override
            void round() {
                boolean mayRemove = controllers.size() - removed.size() > MIN_VOTERS;
                int chosen = Shuffle.of(mayRemove ? controllers : List.copyOf(removed), random)
                        .get(0);
                if (removed.contains(chosen)) {
                    tryAdd(chosen);
                } else if (tryRemove(chosen)) {
                    removals.incrementAndGet();
                }
            }

            @Override
            public Optional<String> witness() {
                int count = removals.get();
                return count == 0
                        ? Optional.empty()
                        : Optional.of("the quorum committed " + count + (count == 1 ? " removal" : " removals"));
            }
        });
    }
}
