package io.sunder.extension.assess;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultSpec;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A failure that is tried on a configuration. It is written as an ordinary scenario, of which the faults and the time
 * limits count. {@link FailureScenario} moves them to the user's cluster.
 */
public record Failure(Scenario written) {

    private static final List<String> STANDARD = List.of(
            "leader-crash",
            "rolling-restart",
            "leader-cut-off",
            "disk-lost",
            "disk-full",
            "controller-crash",
            "coordinator-crash",
            "slow-followers-crash",
            "cut-followers-crash",
            "cut-followers-disk-lost",
            "two-brokers-crash",
            "zone-failure",
            "all-nodes-crash",
            "power-loss");

    /** Returns the failures that are bundled with Sunder, those of a single node or disk first. */
    public static List<Failure> standard() {
        return STANDARD.stream()
                .map(name -> new Failure(ScenarioFile.parse(name, resource(name))))
                .toList();
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Failure.class.getResourceAsStream(name + ".yaml"), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a failure of the user's. Throws a {@link ScenarioException} if it is invalid or has no list of faults. */
    public static Failure read(Path file) {
        Scenario scenario = ScenarioFile.parse(file.toString(), ScenarioFile.text(file));
        if (scenario.faults().isEmpty() || scenario.nemesis().isPresent()) {
            throw new ScenarioException(file.toString(), "a failure needs a list of 'faults', and no 'nemesis'");
        }
        List<Privilege> privileges = scenario.faults().stream()
                .flatMap(spec -> spec.fault().declaration().privileges().stream())
                .toList();
        if (!privileges.isEmpty()) {
            throw new ScenarioException(
                    file.toString(),
                    "an assessment runs no command or program; remove those\n" + Privilege.describe(privileges));
        }
        boolean replacesRequired = standard().stream()
                .anyMatch(other -> other.name().equals(scenario.name()) && other.isRequiredByDefault());
        return new Failure(replacesRequired ? scenario.requiring(Requirements.parse(List.of("durability"))) : scenario);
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

    boolean has(Effect effect) {
        return written.faults().stream().anyMatch(spec -> spec.effects().include(effect));
    }

    Stream<Selector> selectors() {
        return written.faults().stream().map(FaultSpec::fault).flatMap(fault -> fault.selectors().stream());
    }
}
