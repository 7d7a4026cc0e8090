package io.sunder.harness.run;

import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.AttachedCluster;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.NeverReadyException;
import io.sunder.harness.cluster.ProcessCluster;
import io.sunder.harness.docker.DockerCluster;
import io.sunder.harness.evidence.ServerLogs.LogPositions;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.link.OnFrames;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.nemesis.StartFaults;
import io.sunder.harness.report.Console;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.WholeFile;
import io.sunder.histories.history.IoReason;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The cluster that a run is made on, whose every connection is proven to go through the mesh of links. */
final class TestBed implements AutoCloseable {
    private final LinkMesh mesh;
    private final BrokerCluster cluster;
    private final LogPositions logs;
    /** Engines that live in containers go with the cluster, so the mesh has to let go of them before. */
    private final boolean meshFirst;

    private StartFaults startFaults = new StartFaults(List.of(), fault -> Optional.empty());

    private TestBed(LinkMesh mesh, BrokerCluster cluster, boolean meshFirst, RunDirectory directory) {
        this.mesh = mesh;
        this.cluster = cluster;
        this.meshFirst = meshFirst;
        this.logs = new LogPositions(directory.path().toAbsolutePath().normalize(), cluster.nodes());
    }

    /** Starts it; nothing of it is left if that fails. */
    static TestBed setUp(
            RunSettings settings, RunDirectory directory, Console console, Interruption stop, Clock clock) {
        Optional<ContainerPlan> containers = ContainerPlan.of(settings, console);
        TestBed bed = containers.isPresent()
                ? inContainers(settings, containers.get(), directory, console, stop)
                : asProcesses(settings, directory, console, stop);
        try {
            requireKafkaAware(bed.mesh, settings.scenario());
            if (stop.isAsked()) {
                throw new Interruption.StoppedException();
            }
            bed.start(settings, directory, console, stop, clock);
            bed.admitNewClients(console);
            bed.setFeatures(settings.scenario().cluster().features());
            return bed;
        } catch (RuntimeException e) {
            try {
                bed.close();
            } catch (ClusterException | LinkException also) {
                // A cluster that failed to start has ended its engines, too; what went wrong first is what counts.
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    /** Said before anything is started: a fault that can't strike would only make the verdict unknown, and late. */
    private static void requireKafkaAware(LinkMesh mesh, Scenario scenario) {
        for (FaultSpec fault : scenario.faults()) {
            if (fault.fault().linkEffect().orElse(null) instanceof OnFrames && !mesh.knowsKafka()) {
                throw new LinkException(
                        "the fault '" + fault.id() + "' (" + fault.fault().word()
                                + ") acts on Kafka frames, which only the embedded link engine can; run it without --toxiproxy");
            }
        }
    }

    private static TestBed inContainers(
            RunSettings settings, ContainerPlan plan, RunDirectory directory, Console console, Interruption stop) {
        DockerCluster cluster = DockerCluster.create(
                plan.daemon(),
                settings.cluster(),
                plan.images(),
                directory.path(),
                settings.scenario().seed(),
                console::working);
        cluster.leaveExitToOwner();
        stop.asLastResort(cluster::close);
        try {
            return new TestBed(LinkMesh.connect(cluster.engines(), cluster.engineSockets()), cluster, true, directory);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private static TestBed asProcesses(
            RunSettings settings, RunDirectory directory, Console console, Interruption stop) {
        Scenario scenario = settings.scenario();
        LinkMesh mesh = settings.engine().mesh(scenario.seed());
        try {
            ClusterSpec spec = settings.cluster();
            BrokerCluster cluster = spec.target()
                    .running()
                    .<BrokerCluster>map(running -> new AttachedCluster(running, spec, mesh))
                    .orElseGet(() -> ProcessCluster.create(spec, directory.path(), console::working));
            cluster.leaveExitToOwner();
            stop.asLastResort(cluster::close);
            return new TestBed(mesh, cluster, false, directory);
        } catch (RuntimeException e) {
            mesh.close();
            throw e;
        }
    }

    private void start(RunSettings settings, RunDirectory directory, Console console, Interruption stop, Clock clock) {
        mesh.add(cluster.links());
        tellEngines(directory.links());
        rehearse();
        long began = clock.nanoTime();
        startNodes(settings.scenario().faults(), stop);
        double seconds = (clock.nanoTime() - began) / 1e9;
        int connections = cluster.checkMesh().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        console.say(String.format(
                Locale.ROOT,
                "cluster   %s, %s; %d links, %s",
                cluster.nodes().stream().map(this::name).collect(Collectors.joining(" ")),
                cluster.target().running().isPresent()
                        ? "running already"
                        : String.format(Locale.ROOT, "ready in %.1f s", seconds),
                mesh.links().size(),
                mesh.links().stream().allMatch(link -> link.from().equals(Addresses.CLIENT))
                        ? "none between nodes"
                        : "all " + connections + " connections between nodes proven to go through them"));
    }

    private String name(Node node) {
        int own = node.isBroker() ? cluster.ownIds().get(node.id() - 1) : node.id();
        return own == node.id() ? node.name() : node.name() + " (id " + own + ")";
    }

    /** Returns when the nodes serve and the faults of their start are healed. */
    private void startNodes(List<FaultSpec> schedule, Interruption stop) {
        try (StartFaults faults = new StartFaults(schedule, fault -> fault.inject(cluster, mesh))) {
            startFaults = faults;
            faults.begin();
            cluster.start();
            while (!faults.awaitOver(Duration.ofMillis(100))) {
                if (stop.isAsked()) {
                    throw new Interruption.StoppedException();
                }
            }
        } catch (NeverReadyException e) {
            throw new FailedStartException(e, startFaults);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RunException("interrupted while the nodes started", e);
        }
    }

    /** What was done to the links while the nodes started. */
    StartFaults startFaults() {
        return startFaults;
    }

    private void admitNewClients(Console console) {
        try (BrokerConnection broker = brokers().connect(1, Duration.ofSeconds(10))) {
            if (cluster.target().jvm().isEmpty() && broker.hangsUpOnNewClients()) {
                console.say("note      the target hangs up on the newest ApiVersions request, against KIP-511"
                        + (mesh.links().isEmpty() ? "" : "; the links pass it on in an older version"));
                mesh.greetInAnOldVersion();
            }
        }
    }

    private void setFeatures(Map<String, Integer> levels) {
        if (levels.isEmpty()) {
            return;
        }
        try (ClusterAdmin admin = new ClusterAdmin(brokers())) {
            admin.setFeatures(levels);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RunException("interrupted while setting the features " + levels, e);
        }
    }

    /** For whoever wants to look at links or change them by hand; a line for each engine. */
    private void tellEngines(Path file) {
        String lines = mesh.engines().stream().map(engine -> engine + "\n").collect(Collectors.joining());
        try {
            WholeFile.writePrivately(file, lines);
        } catch (IOException e) {
            throw new RunException(file + " can't be written: " + IoReason.of(e), e);
        }
    }

    /**
     * The first effect of an engine takes a second to load what it needs; on an unused link that costs no fault its start. Each node
     * may have an engine of its own.
     */
    private void rehearse() {
        Set<String> rehearsed = new HashSet<>();
        for (LinkId link : mesh.links()) {
            if (rehearsed.add(link.from())) {
                mesh.apply(link, new Delay(Duration.ofMillis(1)), Direction.BOTH)
                        .heal();
            }
        }
    }

    LogPositions logs() {
        return logs;
    }

    LinkMesh mesh() {
        return mesh;
    }

    BrokerCluster cluster() {
        return cluster;
    }

    Brokers brokers() {
        return Brokers.of(cluster);
    }

    @Override
    public void close() {
        try {
            (meshFirst ? (Runnable) mesh::close : (Runnable) cluster::close).run();
        } finally {
            (meshFirst ? (Runnable) cluster::close : (Runnable) mesh::close).run();
        }
    }
}
