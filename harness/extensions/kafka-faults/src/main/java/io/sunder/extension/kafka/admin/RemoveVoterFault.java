package io.sunder.extension.kafka.admin;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Removes controllers from the voter set, one at a time (KIP-853). They keep running as observers, and the heal adds
 * them again. The witness is a committed voter set without them.
 */
public record RemoveVoterFault(Selector nodes) implements Fault {
    public static final FaultKind KIND = FaultKind.ofNodes(
                    "remove-voter",
                    "removes controllers from the voters of the quorum, then adds them again",
                    "standby-controller",
                    (value, names) -> new RemoveVoterFault(names.voters(value)))
            .worded("{targets} {is|are} removed from the voters", "{targets} {is|are} added to the voters")
            .withSynonyms("add-voter", "remove-controller", "add-controller")
            .excludedFromRandom("it needs several controllers");

    private static final Duration RETRY_BACKOFF = Duration.ofMillis(50);

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return nodes.yaml();
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new RemoveVoterFault(replacement.apply(nodes));
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of().with(PossibleEffects.Trait.OUTAGE),
                new Requirement.Has(Capability.DYNAMIC_QUORUM));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new VoterInjection(context, nodes.ids(), RETRY_BACKOFF) {
            // Without a request of this fault, another one has removed the voters.
            private volatile boolean requested;

            @Override
            void round() {
                controllers.stream()
                        .filter(context.roles().voters()::contains)
                        .findFirst()
                        .ifPresent(controller -> {
                            requested = true;
                            tryRemove(controller);
                        });
            }

            @Override
            public Optional<String> witness() {
                List<Integer> voters = context.roles().voters();
                if (requested && proof.isEmpty() && Collections.disjoint(voters, controllers)) {
                    proof = Optional.of("the quorum has committed the voters " + voters);
                }
                return proof;
            }
        });
    }
}
