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
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.nemesis.StartFaults;
import io.sunder.harness.report.Console;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.target.AtomicFile;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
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

/** The cluster of a run and its mesh of links. Startup verifies that all connections between nodes use the links. */
final class TestBed implements AutoCloseable {
    private final LinkMesh mesh;
    private final BrokerCluster cluster;
    private final LogPositions logs;
    /** Engines in containers stop with the cluster, so the mesh must be closed first. */
    private final boolean meshFirst;

    private StartFaults startFaults = new StartFaults(List.of(), fault -> Optional.empty());

    private TestBed(LinkMesh mesh, BrokerCluster cluster, boolean meshFirst, RunDirectory directory) {
        this.mesh = mesh;
        this.cluster = cluster;
        this.meshFirst = meshFirst;
        this.logs = new LogPositions(directory.path().toAbsolutePath().normalize(), cluster.nodes());
    }

    /** Starts the links and the cluster. Stops everything again if that fails. */
    static TestBed setUp(
            RunSettings settings, RunDirectory directory, Console console, Interruption stop, Clock clock) {
        Optional<ContainerPlan> containers = ContainerPlan.of(settings, console);
        TestBed bed = containers.isPresent()
                ? inContainers(settings, containers.get(), directory, console, stop)
                : asProcesses(settings, directory, console, stop);
        try {
            requireKafkaAware(bed.mesh, settings.scenario());
            if (stop.isRequested()) {
                throw new Interruption.StoppedException();
            }
            bed.start(settings, directory, console, stop, clock);
            bed.workAroundApiVersions(console);
            bed.setFeatures(settings.scenario().cluster().features());
            return bed;
        } catch (RuntimeException e) {
            try {
                bed.close();
            } catch (ClusterException | LinkException closeFailure) {
                // A cluster that failed to start has also stopped its engines. Report the original failure.
                e.addSuppressed(closeFailure);
            }
            throw e;
        }
    }

    /** Rejects unsupported faults before the nodes start, rather than returning an unknown verdict after a full run. */
    private static void requireKafkaAware(LinkMesh mesh, Scenario scenario) {
        for (FaultSpec fault : scenario.faults()) {
            if (fault.fault().linkEffect().orElse(null) instanceof FrameEffect && !mesh.supportsKafkaFrames()) {
                throw new LinkException(
                        "the fault '" + fault.id() + "' (" + fault.fault().name()
                                + ") acts on Kafka frames, which only the embedded link engine supports; run it without --toxiproxy");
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
                console::progress);
        cluster.disableShutdownHook();
        stop.onForce(cluster::close);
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
                    .existingCluster()
                    .<BrokerCluster>map(running -> new AttachedCluster(running, spec, mesh))
                    .orElseGet(() -> ProcessCluster.create(spec, directory.path(), console::progress));
            cluster.disableShutdownHook();
            stop.onForce(cluster::close);
            return new TestBed(mesh, cluster, false, directory);
        } catch (RuntimeException e) {
            mesh.close();
            throw e;
        }
    }

    private void start(RunSettings settings, RunDirectory directory, Console console, Interruption stop, Clock clock) {
        mesh.add(cluster.links());
        writeEngineAddresses(directory.links());
        warmUp();
        long startNanos = clock.nanoTime();
        startNodes(settings.scenario().faults(), stop);
        double seconds = (clock.nanoTime() - startNanos) / 1e9;
        int connections = cluster.checkMesh().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        console.print(String.format(
                Locale.ROOT,
                "cluster   %s, %s; %d links, %s",
                cluster.nodes().stream().map(this::name).collect(Collectors.joining(" ")),
                cluster.target().existingCluster().isPresent()
                        ? "existing"
                        : String.format(Locale.ROOT, "ready in %.1f s", seconds),
                mesh.links().size(),
                mesh.links().stream().allMatch(link -> link.from().equals(Addresses.CLIENT))
                        ? "none between nodes"
                        : "all " + connections + " connections between nodes verified to use them"));
    }

    private String name(Node node) {
        int nodeId = node.isBroker() ? cluster.nativeIds().get(node.id() - 1) : node.id();
        return nodeId == node.id() ? node.name() : node.name() + " (id " + nodeId + ")";
    }

    /** Starts the nodes, and waits until they are ready and all startup faults are healed. */
    private void startNodes(List<FaultSpec> schedule, Interruption stop) {
        try (StartFaults faults = new StartFaults(schedule, fault -> fault.inject(cluster, mesh))) {
            startFaults = faults;
            faults.begin();
            cluster.start();
            while (!faults.awaitOver(Duration.ofMillis(100))) {
                if (stop.isRequested()) {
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

    /** Returns the faults that were injected during startup. */
    StartFaults startFaults() {
        return startFaults;
    }

    private void workAroundApiVersions(Console console) {
        try (BrokerConnection broker = brokers().connect(1, Duration.ofSeconds(10))) {
            if (cluster.target().jvm().isEmpty() && broker.disconnectsOnLatestApiVersions()) {
                console.print(
                        "note      the target disconnects on the newest ApiVersions request, which violates KIP-511"
                                + (mesh.links().isEmpty() ? "" : "; the links downgrade the request"));
                mesh.downgradeApiVersionsRequests();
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

    /** Writes one line for each engine's API address, so that users can inspect or change links manually. */
    private void writeEngineAddresses(Path file) {
        String lines = mesh.engines().stream().map(engine -> engine + "\n").collect(Collectors.joining());
        try {
            AtomicFile.writePrivately(file, lines);
        } catch (IOException e) {
            throw new RunException(file + " cannot be written: " + IoReason.of(e), e);
        }
    }

    /**
     * Warms up each engine while its links are unused. An engine's first effect takes a second to load, which would
     * delay the first fault. Each node may have its own engine.
     */
    private void warmUp() {
        Set<String> warmedUp = new HashSet<>();
        for (LinkId link : mesh.links()) {
            if (warmedUp.add(link.from())) {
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
