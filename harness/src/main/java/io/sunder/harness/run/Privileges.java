package io.sunder.harness.run;

import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.fault.AddPartitionsFault;
import io.sunder.harness.fault.BridgeFault;
import io.sunder.harness.fault.CleanFault;
import io.sunder.harness.fault.ClockSkewFault;
import io.sunder.harness.fault.CommandFault;
import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.fault.CorruptFault;
import io.sunder.harness.fault.DataLossFault;
import io.sunder.harness.fault.DeleteRecordsFault;
import io.sunder.harness.fault.DiskErrorFault;
import io.sunder.harness.fault.DiskFullFault;
import io.sunder.harness.fault.ElectFault;
import io.sunder.harness.fault.FailLogDirFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.KillFault;
import io.sunder.harness.fault.LinkFault;
import io.sunder.harness.fault.MajorityRingFault;
import io.sunder.harness.fault.MoveReplicasFault;
import io.sunder.harness.fault.NetworkPartitionFault;
import io.sunder.harness.fault.PauseFault;
import io.sunder.harness.fault.PowerLossFault;
import io.sunder.harness.fault.PreemptFault;
import io.sunder.harness.fault.RaiseMetadataVersionFault;
import io.sunder.harness.fault.ReassignFault;
import io.sunder.harness.fault.RecreateTopicFault;
import io.sunder.harness.fault.RemoteStoreFault;
import io.sunder.harness.fault.RemoveVoterFault;
import io.sunder.harness.fault.RollingFault;
import io.sunder.harness.fault.ShuffleLeadersFault;
import io.sunder.harness.fault.ShuffleReplicasFault;
import io.sunder.harness.fault.ShuffleVotersFault;
import io.sunder.harness.fault.SlowDiskFault;
import io.sunder.harness.fault.StallThreadsFault;
import io.sunder.harness.fault.StopFault;
import io.sunder.harness.fault.TearFilesFault;
import io.sunder.harness.fault.ThrottleReplicationFault;
import io.sunder.harness.run.Privilege.Kind;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.target.BootstrapTarget;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.SecretSettings;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.workload.Workload;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds every {@link Privilege} of a scenario, without running anything or opening the files that it names. A target,
 * fault or link engine counts as a program unless this class knows that its type is harmless, so a new type is listed
 * until it has been reviewed. {@code PrivilegesTest} fails for a new field of a scenario for the same reason.
 */
public final class Privileges {
    /** Faults that affect only the run's own nodes, links and topics. */
    private static final Set<Class<? extends Fault>> CONFINED_FAULTS = Set.of(
            AddPartitionsFault.class,
            BridgeFault.class,
            ClockSkewFault.class,
            CorruptFault.class,
            DataLossFault.class,
            DeleteRecordsFault.class,
            DiskErrorFault.class,
            DiskFullFault.class,
            ElectFault.class,
            ElectFault.ByType.class,
            FailLogDirFault.class,
            KillFault.class,
            LinkFault.class,
            MajorityRingFault.class,
            MoveReplicasFault.class,
            NetworkPartitionFault.class,
            PauseFault.class,
            PowerLossFault.class,
            PreemptFault.class,
            ReassignFault.class,
            RemoteStoreFault.class,
            RecreateTopicFault.class,
            CleanFault.class,
            RaiseMetadataVersionFault.class,
            RemoveVoterFault.class,
            ShuffleLeadersFault.class,
            ShuffleReplicasFault.class,
            ShuffleVotersFault.class,
            SlowDiskFault.class,
            StallThreadsFault.class,
            StopFault.class,
            TearFilesFault.class,
            ThrottleReplicationFault.class);

    private static final Set<Class<? extends LinkEngine>> STANDARD_ENGINES =
            Set.of(LinkEngine.Auto.class, LinkEngine.Embedded.class, LinkEngine.Container.class);

    private final Set<Privilege> found = new LinkedHashSet<>();

    private Privileges() {}

    /** Returns the privileges of a scenario. */
    public static List<Privilege> of(Scenario scenario) {
        return of(List.of(scenario), new LinkEngine.Auto(), ImageSettings.none());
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
        addTarget("target", scenario.target());
        new TreeMap<>(scenario.cluster().images()).values().forEach(this::addImage);
        addSettings("properties", scenario.cluster().properties());
        scenario.topics().forEach(topic -> addSettings("topic " + topic.name(), topic.config()));
        String client = scenario.workload().get(Workload.CLIENT);
        if (RunClients.isCommand(client)) {
            add(Kind.COMMAND, "client", client);
        }
        scenario.workload().application().ifPresent(this::addApplication);
        addSettings("producer", scenario.workload().get(Workload.PRODUCER));
        addSettings("consumer", scenario.workload().get(Workload.CONSUMER));
        scenario.faults().forEach(spec -> addFault("fault " + spec.id(), spec.fault()));
    }

    /** The environment and the directory decide what a command runs, and the application gets the input files. */
    private void addApplication(Application application) {
        Application.Program program = application.program();
        application.commands().forEach((key, command) -> add(Kind.COMMAND, "application, " + key, command));
        program.image().ifPresent(image -> add(Kind.IMAGE, "application", image));
        add(Kind.PROGRAM, "application, directory", program.directory().toString());
        new TreeMap<>(SecretSettings.masked(program.environment()))
                .forEach((name, value) -> add(Kind.SETTING, "application, env", name + "=" + value));
        application.files().forEach(file -> add(Kind.SETTING, "application, input", file.toString()));
    }

    private void addTarget(String origin, String target) {
        if (!Target.isReleased(target)) {
            add(target.startsWith(BootstrapTarget.PREFIX) ? Kind.SERVER : Kind.PROGRAM, origin, target);
        }
    }

    private void addFault(String origin, Fault fault) {
        if (fault instanceof CommandFault commands) {
            add(Kind.COMMAND, origin, commands.command());
            add(Kind.COMMAND, origin + ", witness", commands.witness());
            add(Kind.COMMAND, origin + ", heal", commands.heal());
        } else if (fault instanceof ConfigFault config) {
            addSettings(origin, config.settings());
        } else if (fault instanceof RollingFault rolling) {
            rolling.upgrade().ifPresent(upgrade -> addTarget(origin, upgrade.target()));
        } else if (!CONFINED_FAULTS.contains(fault.getClass())) {
            add(Kind.PROGRAM, origin, fault.name() + ": " + fault.yaml());
        }
    }

    private void addSettings(String origin, Map<String, String> settings) {
        new TreeMap<>(SecretSettings.masked(settings)).forEach((name, shown) -> {
            if (!InertSettings.isInert(name, settings.get(name))) {
                add(Kind.SETTING, origin, name + "=" + shown);
            }
        });
    }

    private void addImage(String image) {
        add(Kind.IMAGE, "images", image);
    }

    private void add(Kind kind, String origin, String detail) {
        found.add(new Privilege(kind, origin, detail));
    }
}
