package io.sunder.harness.run.plan;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.Privilege.Kind;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.WorkloadProvider;
import io.sunder.workloads.workload.Workload;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds every {@link Privilege} of a scenario, without running anything or opening the files that it names. Each fault
 * declares its own. A target or link engine counts as a program unless its type is known to be harmless, so a new type
 * is listed until it has been reviewed. {@code PrivilegesTest} fails for a new field of a scenario for the same reason.
 */
public final class Privileges {

    private static final Set<Class<? extends LinkEngine>> STANDARD_ENGINES =
            Set.of(LinkEngine.Auto.class, LinkEngine.Embedded.class, LinkEngine.Container.class);

    private final Set<Privilege> found = new LinkedHashSet<>();

    private Privileges() {}

    /** Returns the privileges of a scenario. */
    public static List<Privilege> of(Scenario scenario) {
        return of(List.of(scenario), new LinkEngine.Auto(), ImageSettings.none());
    }

    /**
     * Returns the privileges of a scenario's file, without those that the user's overrides add. If the file is valid
     * only with the overrides, such as more brokers, returns all privileges of the overridden scenario. Its
     * {@link ForeignChanges} always count, because {@code --target} does not say what may be changed.
     */
    public static List<Privilege> ofFile(ScenarioDocument written, Scenario overridden) {
        try {
            return Stream.concat(
                            of(Overrides.NONE.compile(written)).stream().filter(one -> one.kind() != Kind.CHANGE),
                            ForeignChanges.of(overridden).stream())
                    .toList();
        } catch (ScenarioException e) {
            return of(overridden);
        }
    }

    /** Returns the privileges of scenarios that run with a link engine and images, without duplicates. */
    static List<Privilege> of(List<Scenario> scenarios, LinkEngine engine, ImageSettings images) {
        Privileges privileges = new Privileges();
        scenarios.forEach(privileges::addScenario);
        if (!STANDARD_ENGINES.contains(engine.getClass())) {
            privileges.add(
                    engine instanceof LinkEngine.Running ? Kind.SERVER : Kind.PROGRAM, "link engine", engine.text());
        }
        Stream.of(images.kafka(), images.targetBroker(), images.toxiproxy())
                .flatMap(Optional::stream)
                .forEach(privileges::addImage);
        return List.copyOf(privileges.found);
    }

    private void addScenario(Scenario scenario) {
        Privilege.ofTarget("target", scenario.namedTarget().name()).ifPresent(found::add);
        new TreeMap<>(scenario.cluster().images()).values().forEach(this::addImage);
        addSettings("properties", scenario.cluster().properties());
        scenario.cluster().jvm().options().forEach(option -> add(Kind.PROGRAM, "jvm, options", option));
        scenario.cluster().jvm().jars().forEach(jar -> add(Kind.PROGRAM, "jvm, jars", jar.toString()));
        scenario.topics().forEach(topic -> addSettings("topic " + topic.name(), topic.config()));
        String client = scenario.workload().get(Workload.CLIENT);
        if (ClientChoice.isCommand(client)) {
            add(Kind.COMMAND, "client", client);
        }
        Extensions.of(WorkloadProvider.class)
                .forEach(provider -> found.addAll(provider.privileges(scenario.workload())));
        addSettings("producer", scenario.workload().get(Workload.PRODUCER));
        addSettings("consumer", scenario.workload().get(Workload.CONSUMER));
        scenario.faults().forEach(spec -> addFault("fault " + spec.id(), spec.fault()));
        found.addAll(ForeignChanges.of(scenario));
    }

    private void addFault(String origin, Fault fault) {
        for (Privilege one : fault.declaration().privileges()) {
            add(one.kind(), one.origin().isEmpty() ? origin : origin + ", " + one.origin(), one.detail());
        }
    }

    private void addSettings(String origin, Map<String, String> settings) {
        found.addAll(Privilege.ofSettings(origin, settings));
    }

    private void addImage(String image) {
        add(Kind.IMAGE, "images", image);
    }

    private void add(Kind kind, String origin, String detail) {
        found.add(new Privilege(kind, origin, detail));
    }
}
