package io.sunder.extension.simulation.runtime;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.DataChange;
import io.sunder.harness.cluster.FailedLogDirs;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.NodeJar;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.cluster.SecretFiles;
import io.sunder.harness.error.ClusterException;
import io.sunder.simulator.application.JavaProcess;
import io.sunder.simulator.kernel.ProcessSpec;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.shim.ProcessLog;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node that runs as a simulated process. */
final class SimulatedNode extends ClusterNode implements SimulatedMachine.Owner {
    /** These print all settings, which are in {@code server.properties}. */
    private static final Set<String> QUIET_LOGGERS =
            Set.of("org.apache.kafka.common.config.AbstractConfig", "kafka.server.KafkaConfig");

    private final Addresses addresses;
    private final NodeLayout layout;
    private final Path properties;
    private final Map<String, String> overrides;
    private final NodeMachine machine;
    private @Nullable SimulatedProcess process;
    private Duration clockSkew = Duration.ZERO;

    SimulatedNode(Node node, NodeFiles files, ClusterSpec spec, Addresses addresses) {
        this(node, files, spec, addresses, new NodeMachine(node, files, spec));
    }

    private SimulatedNode(Node node, NodeFiles files, ClusterSpec spec, Addresses addresses, NodeMachine machine) {
        super(node, files, spec, Optional.of(machine));
        this.machine = machine;
        this.addresses = addresses;
        this.layout = addresses.layout(node, files.data().toString());
        this.overrides = spec.propertiesOf(node);
        // The worker's private directory has the same path in every run.
        this.properties = new SecretFiles(WorkerLoop.RUN_DIRECTORY.resolveSibling(""))
                .write(
                        files,
                        spec.target().jvm().orElseThrow().files(layout, RemoteStore.propertiesOf(spec, node, files)),
                        addresses.hosts(node));
    }

    /** Returns the current process, or the last one if it has exited. */
    SimulatedProcess simulated() {
        return Objects.requireNonNull(process, "the node was never started");
    }

    @Override
    protected void launch() {
        JvmTarget program = target().jvm().orElseThrow();
        WorkerContext worker = WorkerContext.current();
        ClassLoader classes = worker.classLoader(program);
        List<String> arguments = new ArrayList<>(List.of(
                program.server().mainClass(),
                properties.toString(),
                files().data().toString()));
        arguments.addAll(program.formatArguments(layout, overrides, "simulation"));
        ProcessSpec spec = new ProcessSpec(
                node().name(), addresses.bindAddress(node()), hosts(), append(files().log()), classes, true);
        process = Simulation.current().start(spec, () -> JavaProcess.runMain(classes, NodeJar.MAIN_CLASS, arguments));
        process.setClockOffset(clockSkew);
        machine.host(process);
        ProcessLog.configure(process, QUIET_LOGGERS, worker.logLevel(), worker.detailedLog(files()));
    }

    private Map<String, InetAddress> hosts() {
        Map<String, InetAddress> hosts = new HashMap<>(Map.of("localhost", InetAddress.getLoopbackAddress()));
        addresses
                .hosts(node())
                .forEach((name, literal) -> hosts.put(name, new InetSocketAddress(literal, 0).getAddress()));
        return hosts;
    }

    static PrintStream append(Path log) {
        return ClusterException.wrapIo(
                log + " cannot be written",
                () -> new PrintStream(new FileOutputStream(log.toFile(), true), false, StandardCharsets.UTF_8));
    }

    @Override
    protected NodeState processState() {
        if (!simulated().isAlive()) {
            return NodeState.STOPPED;
        }
        return simulated().isPaused() ? NodeState.PAUSED : NodeState.RUNNING;
    }

    @Override
    protected void sendKill() {
        simulated().kill();
    }

    @Override
    protected void sendTerminate() {
        simulated().terminate();
        simulated().resume();
    }

    @Override
    protected void freeze() {
        simulated().pause();
    }

    @Override
    protected void thaw() {
        simulated().resume();
    }

    @Override
    protected String process() {
        return "simulated process " + startCount();
    }

    @Override
    protected OptionalInt exitStatus() {
        return simulated().exitStatus();
    }

    @Override
    protected <T> T change(DataChange<T> change) throws IOException {
        return machine.change(() -> change.apply(files().data()));
    }

    /** Unlike {@link #change}, this leaves unsynced writes as they are. */
    @Override
    protected void blockLogDir(String name) throws IOException {
        FailedLogDirs.block(files().data(), name);
    }

    @Override
    public SimulatedMachine machine() {
        return machine;
    }

    @Override
    protected void setClock(Duration skew) {
        clockSkew = skew;
        if (process != null) {
            process.setClockOffset(skew);
        }
    }

    @Override
    protected Duration reportedClockSkew() {
        return clockSkew;
    }

    @Override
    protected Optional<NodeRecipe> recipe() {
        return Optional.empty();
    }

    @Override
    protected void release() {}
}
