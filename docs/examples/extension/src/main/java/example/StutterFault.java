package example;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Pauses and resumes nodes in a cycle, as a CPU quota or frequent garbage collections do.
 *
 * @param paused the length of each pause
 * @param running the time between two pauses
 */
public record StutterFault(Selector nodes, Duration paused, Duration running) implements Fault {
    /** Checkers trust this. {@code PAUSE} would claim that the nodes do nothing until the heal. */
    static final Effect EFFECT = Effect.SLOWDOWN;

    static final FaultKind KIND = FaultKind.of(
                    "stutter",
                    "pauses and resumes nodes in a cycle: nodes, paused, running",
                    "{nodes: 2, paused: 700ms, running: 300ms}",
                    MappingSyntax.withShorthand(
                            key("nodes", NameSyntax.NODES, "The nodes to pause.")
                                    .required(),
                            key("paused", ScalarSyntax.DURATION, "The length of each pause.")
                                    .orElse("200ms"),
                            key("running", ScalarSyntax.DURATION, "The time between two pauses.")
                                    .orElse("100ms")),
                    StutterFault::read)
            .worded("{targets} {starts|start} pausing for {paused} at a time", "{targets} {runs|run} without pauses again")
            // Every target whose nodes can be paused supports this fault too.
            .inFamily(PauseFault.KIND.family());

    private static Fault read(Entries entries, ClusterNames names) {
        return new StutterFault(
                names.nodes(entries.required("nodes")), phase(entries, "paused"), phase(entries, "running"));
    }

    private static Duration phase(Entries entries, String key) {
        Duration length = entries.duration(key);
        if (length.toMillis() < 10) {
            throw entries.required(key).error("at least 10ms was expected");
        }
        return length;
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("nodes", nodes.yaml(), "paused", paused, "running", running);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new StutterFault(replacement.apply(nodes), paused, running);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(PossibleEffects.of(EFFECT));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new StutterInjection(context, this));
    }
}
