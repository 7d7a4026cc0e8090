package io.sunder.extension.assess;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A failure that is tried on a configuration. It is written as an ordinary scenario, of which the faults and the time
 * limits count. {@link FailureScenario} moves them to the user's cluster.
 *
 * <p>A bundled failure may have steps. If a wait has a {@code within}, a suite waits for its condition, and an
 * assessment for that time: it measures outages, also of clusters that never reach the condition.
 *
 * @param standard whether it is bundled with Sunder, and so written for Kafka's default timeouts
 */
public record Failure(Scenario written, boolean standard) {

    private static final List<String> STANDARD = List.of(
            "leader-crash",
            "rolling-restart",
            "leader-cut-off",
            "disk-lost",
            "disk-full",
            "controller-crash",
            "coordinator-crash",
            Weakness.FEW_OFFSET_REPLICAS.failure,
            Weakness.TRANSACTIONS.failure,
            Weakness.AUTO_COMMIT.failure,
            Weakness.UNCLEAN_ELECTIONS.failure,
            Weakness.NO_IDEMPOTENCE.failure,
            "slow-followers-crash",
            "cut-followers-crash",
            "cut-followers-disk-lost",
            "two-brokers-crash",
            "zone-failure",
            "all-nodes-crash",
            "power-loss");

    /**
     * The keys that a failure may have, with the keys of their mappings where those are restricted. The last five only
     * declare the names that its faults use.
     */
    private static final Map<String, List<String>> KEYS = new TreeMap<>(Map.ofEntries(
            Map.entry("name", List.of()),
            Map.entry("about", List.of()),
            Map.entry("faults", List.of()),
            Map.entry("time-limit", List.of()),
            Map.entry("after-last-heal", List.of()),
            Map.entry("max-unavailable", List.of()),
            Map.entry("require", List.of()),
            Map.entry("brokers", List.of()),
            Map.entry("controllers", List.of()),
            Map.entry("racks", List.of()),
            Map.entry("topics", List.of("name")),
            Map.entry("workload", List.of("name"))));

    private static final Requirements DURABILITY = Requirements.parse(List.of(Guarantee.DURABILITY.json()));

    /** The bundled failures that have been read. */
    private static final Map<String, Failure> CATALOGUE = new ConcurrentHashMap<>();

    /** Returns the failures that are bundled with Sunder, those of a single node or disk first. */
    public static List<Failure> bundled() {
        return STANDARD.stream().map(Failure::named).toList();
    }

    /** Returns a failure of the catalogue. That has those of an assessment, and the others of {@link StandardSuite}. */
    static Failure named(String name) {
        return CATALOGUE.computeIfAbsent(name, _ -> new Failure(ScenarioFile.parse(name, resource(name)), true));
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Failure.class.getResourceAsStream(name + ".yaml"), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses a scenario, and refuses whatever in it would not reach the run. */
    private static Scenario parse(String source, String text) {
        Scenario scenario = ScenarioFile.parse(source, text);
        YamlValue root = YamlValue.parse(source, text);
        requireOnly(root, KEYS.keySet());
        root.map().forEach((key, value) -> {
            List<String> inner = KEYS.getOrDefault(key, List.of());
            if (!inner.isEmpty()) {
                value.oneOrList().stream().filter(YamlValue::isMap).forEach(part -> requireOnly(part, inner));
            }
        });
        if (!List.of(Requirements.DEFAULT, DURABILITY).contains(scenario.requirements())) {
            throw root.key("require")
                    .error("a failure can require only durability; check other guarantees with 'sunder run'");
        }
        if (scenario.faults().isEmpty()) {
            throw new ScenarioException(source, "a failure needs a list of 'faults'");
        } else if (scenario.schedule().hasSteps()) {
            throw root.key("faults").error("a failure has no steps; give each fault 'at', 'after' or 'when'");
        }
        return scenario;
    }

    private static void requireOnly(YamlValue mapping, Collection<String> keys) {
        mapping.map().forEach((key, value) -> {
            if (!keys.contains(key)) {
                throw value.error(
                        "has no effect in a failure, which may have only these keys here: " + String.join(", ", keys));
            }
        });
    }

    /**
     * Reads a failure of the user's. Throws a {@link ScenarioException} if it is invalid, has no list of faults, or has
     * a key or a requirement that an assessment would ignore.
     */
    public static Failure read(Path file) {
        Scenario scenario = parse(file.toString(), ScenarioFile.text(file));
        List<Privilege> privileges = scenario.faults().stream()
                .flatMap(spec -> spec.fault().declaration().privileges().stream())
                .toList();
        if (!privileges.isEmpty()) {
            throw new ScenarioException(
                    file.toString(),
                    "an assessment runs no command or program; remove those\n" + Privilege.describe(privileges));
        }
        boolean replacesRequired = bundled().stream()
                .anyMatch(other -> other.name().equals(scenario.name()) && other.isRequiredByDefault());
        return new Failure(
                replacesRequired
                        ? scenario.document()
                                .adding("require", DURABILITY.written())
                                .compile()
                        : scenario,
                false);
    }

    public String name() {
        return written.name();
    }

    /** Returns whether it must be survived unless the user names others. Its file then requires durability. */
    public boolean isRequiredByDefault() {
        return written.requirements().has(Guarantee.DURABILITY);
    }

    /** Returns the outage after which a well-configured cluster serves again; empty if it has to wait for the heal. */
    Optional<Duration> usualOutage() {
        return written.limits().maxUnavailable();
    }

    /** Returns the weakness at which a standard failure aims. Such a failure brings its own topics and clients. */
    Optional<Weakness> aim() {
        return Stream.of(Weakness.values()).filter(this::aimsAt).findFirst();
    }

    boolean aimsAt(Weakness weakness) {
        return standard && weakness.failure.equals(name());
    }

    /** Returns whether it hits the replicas of a topic, and not only a controller, a coordinator or a client. */
    boolean concernsTopics() {
        return selectors().anyMatch(node -> !node.isController() && !(node instanceof Selector.ByCoordinator));
    }

    boolean failsZone() {
        return selectors().anyMatch(Selector.ByRack.class::isInstance);
    }

    /** Returns whether all brokers lose power, which no setting of acks, replicas or elections survives. */
    boolean cutsAllPower() {
        return has(Effect.POWER_LOSS)
                && IntStream.rangeClosed(1, written.cluster().brokers())
                        .allMatch(id -> selectors()
                                .flatMap(node -> node.parts().stream())
                                .anyMatch(new Selector.ById(id)::equals));
    }

    boolean has(Effect effect) {
        return written.faults().stream().anyMatch(spec -> spec.effects().include(effect));
    }

    private Stream<Selector> selectors() {
        return written.faults().stream().map(FaultSpec::fault).flatMap(fault -> fault.selectors().stream());
    }
}
