package io.sunder.harness.scenario;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.types.Password;

/** Knows where a scenario can have {@link SecretSettings}, which Sunder never saves. */
public final class ScenarioSecrets {

    private ScenarioSecrets() {}

    /** Returns the scenario as its saved files have it. */
    public static Scenario masked(Scenario scenario) {
        WorkloadSettings workload = scenario.workload();
        WorkloadSettings masked = workload;
        for (WorkloadProvider provider : Extensions.of(WorkloadProvider.class)) {
            masked = provider.masked(masked);
        }
        return new Scenario(
                scenario.name(),
                scenario.about(),
                scenario.namedTarget(),
                scenario.cluster().withoutSecrets(),
                scenario.topics().stream().map(TopicSpec::withoutSecrets).toList(),
                masked.with(Workload.PRODUCER, SecretSettings.masked(workload.get(Workload.PRODUCER)))
                        .with(Workload.CONSUMER, SecretSettings.masked(workload.get(Workload.CONSUMER)))
                        .with(Workload.CLIENT, SecretSettings.maskedText(workload.get(Workload.CLIENT))),
                scenario.limits(),
                scenario.seed(),
                scenario.requirements(),
                scenario.schedule()
                        .withFaults(scenario.faults().stream()
                                .map(FaultSpec::withoutSecrets)
                                .toList()),
                scenario.nemesis(),
                scenario.expected(),
                scenario.takenFrom(),
                Optional.empty());
    }

    /** Throws a {@link ScenarioException} that lists the masked secrets, if there are any. */
    public static void require(Scenario scenario) {
        ClusterSettings cluster = scenario.cluster();
        WorkloadSettings workload = scenario.workload();
        List<String> missing = new ArrayList<>();
        SecretSettings.missing(cluster.properties())
                .forEach(name -> missing.add(name + " (--property " + name + "=VALUE, or among its 'properties')"));
        SecretSettings.missing(workload.get(Workload.PRODUCER))
                .forEach(name -> missing.add(name + " (in its workload's 'producer')"));
        SecretSettings.missing(workload.get(Workload.CONSUMER))
                .forEach(name -> missing.add(name + " (in its workload's 'consumer')"));
        if (cluster.jvm().options().stream().anyMatch(SecretSettings::isMasked)) {
            missing.add("a part of the 'options' of its 'jvm'");
        }
        if (SecretSettings.isMasked(workload.get(Workload.CLIENT))) {
            missing.add("a part of its workload's 'client'");
        }
        Extensions.of(WorkloadProvider.class).forEach(provider -> missing.addAll(provider.missingSecrets(workload)));
        scenario.topics()
                .forEach(topic -> SecretSettings.missing(topic.config())
                        .forEach(name -> missing.add(name + " (in its topic " + topic.name() + ")")));
        for (FaultSpec spec : scenario.faults()) {
            List<String> names = spec.effects()
                    .details(PossibleEffects.Settings.class)
                    .flatMap(settings -> SecretSettings.missing(settings.values()).stream())
                    .toList();
            names.forEach(name -> missing.add(name + " (in its fault " + spec.id() + ")"));
            if (names.isEmpty() && SecretSettings.isMasked(spec.fault().yaml().toString())) {
                missing.add("a part of its fault " + spec.id());
            }
        }
        if (!missing.isEmpty()) {
            throw new ScenarioException(
                    scenario.name(),
                    "a run's files do not contain secrets, so these must be provided again in place of "
                            + Password.HIDDEN + ": " + String.join(", ", missing));
        }
    }
}
