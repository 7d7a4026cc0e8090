package io.sunder.harness.fault;

import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** SIGKILL of nodes; the heal starts them again with the data they had. Its witness: the processes are gone. */
public record KillFault(Selector nodes) implements NodeFault {
    static final FaultKind KIND = FaultKind.of(
                    "kill",
                    "kills nodes (SIGKILL), then restarts them",
                    "leader(orders-0)",
                    (value, names) -> new KillFault(names.nodes(value)))
            .endingNodes();

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new KillFault(replacement.apply(nodes));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Killing(context, nodes));
    }

    /** Also the beginning of what is done to the disks of dead brokers. */
    static final class Killing extends NodeInjection {
        Killing(FaultContext context, Selector nodes) {
            super(context, nodes);
        }

        @Override
        public FaultEffects does() {
            return Effect.ENDS.on(affected);
        }

        @Override
        public void begin() {
            for (int id : ids) {
                if (!isAlive(id)) {
                    throw new FaultException(name(id) + " can't be killed: it isn't running");
                }
                // Noted before: one that is slow to die has to be started again as well.
                struck.add(id);
                cluster.kill(id);
            }
        }

        @Override
        public Optional<String> witness() {
            return struck.equals(ids) && struck.stream().noneMatch(this::isAlive)
                    ? Optional.of(targets().stream()
                            .map(name -> name + " was killed and its process is gone")
                            .collect(Collectors.joining("; ")))
                    : Optional.empty();
        }

        @Override
        public void heal() {
            Injection.healEach(struck, this::startIfEnded);
        }
    }
}
