package io.sunder.harness.run.phase;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.cluster.AttachedCluster;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.Instance;
import io.sunder.harness.cluster.InstanceLinks;
import io.sunder.harness.cluster.NeverReadyException;
import io.sunder.harness.cluster.evidence.ServerLogs.LogPositions;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.fault.nemesis.StartFaults;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.link.trace.TraceRecorder;
import io.sunder.harness.link.trace.TraceRecorder.MetadataLog;
import io.sunder.harness.link.trace.TraceRecorder.MetadataLog.Visibility;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.plan.BufferSettings;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.runtime.ClusterRequest;
import io.sunder.harness.runtime.LinkedCluster;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.client.BrokerConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The cluster of a run and its mesh of links. Startup verifies that all connections between nodes use the links. */
public final class TestBed implements AutoCloseable {
    private final RunContext run;
    private final LinkedCluster linked;
    private final LinkMesh mesh;
    private final BrokerCluster cluster;
    private final InstanceLinks instanceLinks;
    private final LogPositions logs;
    private final TraceRecorder trace;

    private volatile Supplier<List<? extends Instance>> instances = List::of;

    private StartFaults startFaults = new StartFaults(List.of(), fault -> Optional.empty());

    private TestBed(RunContext run, LinkedCluster linked) {
        this.run = run;
        this.linked = linked;
        this.mesh = linked.mesh();
        this.cluster = linked.cluster();
        this.instanceLinks = new InstanceLinks(cluster, mesh);
        this.trace = new TraceRecorder(run.settings().runtime().traceClock(run.clock()::nanoTime));
        this.logs = new LogPositions(run.directory().path().normalize(), cluster.hosts());
    }

    /** Starts the cluster. A stop request during startup takes effect immediately, without a graceful shutdown. */
    public static TestBed setUp(RunContext run) {
        run.stop().starting(true);
        try {
            TestBed bed = new TestBed(run, create(run));
            bed.startOrClose();
            if (run.stop().isRequested()) {
                bed.close();
                throw new StoppedException();
            }
            return bed;
        } catch (RuntimeException e) {
            // A stop request closes the cluster during startup, which may then fail with any exception.
            throw run.stop().isRequested() ? new StoppedException() : e;
        } finally {
            run.stop().starting(false);
        }
    }

    private void startOrClose() {
        try {

            requireNotStopped();
            start();
            workAroundApiVersions();
            setFeatures(run.scenario().cluster().features());
        } catch (RuntimeException e) {
            try {
                close();
            } catch (ClusterException | LinkException closeFailure) {
                // A cluster that failed to start has also stopped its engines. Report the original failure.
                e.addSuppressed(closeFailure);
            }
            throw e;
        }
    }

    private void requireNotStopped() {
        if (run.stop().isRequested()) {
            throw new StoppedException();
        }
    }

    /** An existing cluster needs no runtime, only links. */
    private static LinkedCluster create(RunContext run) {
        ClusterSpec spec = run.settings().cluster();
        ClusterRequest request = new ClusterRequest(
                run.scenario().name(),
                spec,
                run.settings().engine(),
                run.settings().images(),
                run.directory().path(),
                run.scenario().seed(),
                run.scenario().faults().stream().anyMatch(FaultSpec::atStart),
                run.scenario().instances() > 0 || !run.scenario().clientGroups().isEmpty(),
                run.console(),
                cluster -> {
                    cluster.disableShutdownHook();
                    run.stop().onForce(cluster::close);
                });
        return spec.target()
                .existingCluster()
                .map(running -> LinkedCluster.withLocalLinks(request, mesh -> new AttachedCluster(running, spec, mesh)))
                .orElseGet(() -> run.settings().runtime().create(request));
    }

    private void start() {
        run.console().progress("starting the cluster");
        mesh.add(cluster.links());
        instanceLinks.add(run.scenario().instances());
        registerSocketBuffers(run, Map.of());
        instanceLinks.addClientGroups(run.scenario().clientGroups());
        if (run.scenario().limits().traceMb() > 0) {
            trace.start(
                    mesh,
                    metadataLog(),
                    cluster.newerVersions(),
                    run.settings().runtime().replaysExactly()
                            ? TraceRecorder.Mode.INLINE
                            : TraceRecorder.Mode.BACKGROUND);
        }
        requireTraceForEvents();
        writeEngineAddresses(run.directory().links());
        warmUp();
        long startNanos = run.clock().nanoTime();
        startNodes();
        double seconds = (run.clock().nanoTime() - startNanos) / 1e9;
        int connections = cluster.checkMesh().values().stream().reduce(0, Integer::sum);
        String nodes = cluster.nodes().stream().map(this::name).collect(Collectors.joining(" "));
        String state = cluster.target().existingCluster().isPresent()
                ? "existing"
                : String.format(Locale.ROOT, "ready in %.1f s", seconds);
        String coverage = mesh.links().stream().allMatch(LinkId::isFromClient)
                ? "none between nodes"
                : "all " + connections + " connections between nodes verified to use them";
        int links = mesh.links().size();
        run.console().detail("cluster   " + nodes + ", " + state + "; " + links + " links, " + coverage);
    }

    /** Tells the links their buffers in a run. {@code reported} has the settings of an existing cluster's broker. */
    void registerSocketBuffers(RunContext current, Map<String, String> reported) {
        BufferSettings settings = new BufferSettings(
                run.settings().cluster(),
                reported,
                current.scenario().workload(),
                current.externalClients().isPresent());
        mesh.registerSocketBuffers(settings::of);
    }

    /** Returns the metadata log, unless its format is unknown or a single combined node keeps it to itself. */
    private Optional<MetadataLog> metadataLog() {
        boolean soleVoter = run.settings().cluster().controllers() == 1
                || run.scenario().faults().stream()
                        .flatMap(spec -> spec.fault().declaration().requirements().stream())
                        .anyMatch(new Requirement.Has(Capability.DYNAMIC_QUORUM)::equals);
        Visibility ofCombinedNodes = soleVoter ? Visibility.APPENDED : Visibility.REPLICATED;
        return cluster.target()
                .jvm()
                .filter(any -> cluster.hosts().size() > 1 || !cluster.hasCombinedNodes())
                .map(target -> new MetadataLog(
                        target.metadataDecoder(cluster.newerVersions()),
                        cluster.hasCombinedNodes() ? ofCombinedNodes : Visibility.COMMITTED));
    }

    /** Rejects triggers that could never fire, before the nodes start. */
    private void requireTraceForEvents() {
        for (ScheduleEntry entry : run.scenario().schedule().entries()) {
            entry.event().flatMap(event -> trace.whyStopped()).ifPresent(reason -> {
                throw new RunException(
                        entry.describe() + " waits for a protocol event, but there is no protocol trace: " + reason);
            });
        }
    }

    private String name(Node node) {
        int nodeId = node.isBroker() ? cluster.nativeIds().get(node.id() - 1) : cluster.kafkaId(node.id());
        return nodeId == node.id() ? node.name() : node.name() + " (id " + nodeId + ")";
    }

    /** Starts the nodes, and waits until they are ready and all startup faults are healed. */
    private void startNodes() {
        try (StartFaults faults = new StartFaults(run.scenario().faults(), fault -> fault.inject(cluster, mesh))) {
            startFaults = faults;
            faults.begin();
            cluster.start(mesh.hasExternalProxies() ? mesh::requireAlive : () -> {});
            while (!faults.awaitOver(Duration.ofMillis(100))) {
                requireNotStopped();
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

    private void workAroundApiVersions() {
        try (BrokerConnection broker = brokers().connect(1, Duration.ofSeconds(10))) {
            if (cluster.target().jvm().isEmpty() && broker.disconnectsOnLatestApiVersions()) {
                String remedy = mesh.links().isEmpty() ? "" : "; the links downgrade the request";
                String problem = "the target disconnects on the newest ApiVersions request, which violates KIP-511";
                run.console().note(Advice.METHOD.of(problem + remedy));
                mesh.downgradeApiVersionsRequests();
            }
        }
    }

    /** The nodes were formatted with the metadata version, which cannot be lowered later. */
    private void setFeatures(Map<String, Integer> all) {
        Map<String, Integer> levels = new TreeMap<>(all);
        levels.remove(QuorumSettings.METADATA_VERSION);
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
        RunException.wrapIo(file + " cannot be written", () -> AtomicFile.writePrivately(file, lines));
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

    public InstanceLinks instanceLinks() {
        return instanceLinks;
    }

    /** Lets faults select the instances of an application. */
    public void attach(Supplier<List<? extends Instance>> running) {
        instances = running;
    }

    /** Returns the instances of the application, once the workload has created them. */
    List<Instance> instances() {
        return List.copyOf(instances.get());
    }

    Optional<String> image() {
        return linked.image();
    }

    public LogPositions logs() {
        return logs;
    }

    public TraceRecorder trace() {
        return trace;
    }

    public LinkMesh mesh() {
        return mesh;
    }

    public BrokerCluster cluster() {
        return cluster;
    }

    public Brokers brokers() {
        return Brokers.of(cluster);
    }

    @Override
    public void close() {
        trace.close();
        instanceLinks.close();
        run.console().progress("stopping the cluster");
        linked.close();
    }
}
