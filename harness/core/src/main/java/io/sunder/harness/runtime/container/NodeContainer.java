package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.command.SyncDockerCmd;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.ConnectionTable;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.DataChange;
import io.sunder.harness.cluster.FailedLogDirs;
import io.sunder.harness.cluster.NodeClock;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.histories.history.event.ExitCause;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node that runs in a container. It keeps its data and address when it is restarted or its container is replaced. */
final class NodeContainer extends ClusterNode {
    private static final Logger LOG = LoggerFactory.getLogger(NodeContainer.class);
    private static final int SHORT_ID = 12;

    private final DockerDaemon daemon;
    private final ContainerSetup setup;
    private final Optional<ContainerDisk> disk;
    private volatile String id;
    private volatile ContainerLog log;
    private volatile ContainerPause pause;

    NodeContainer(
            DockerDaemon daemon,
            Node node,
            NodeFiles files,
            ClusterSpec spec,
            ContainerSetup setup,
            Optional<ContainerDisk> disk) {
        super(node, files, spec, disk);
        this.daemon = daemon;
        this.setup = setup;
        this.disk = disk;
        this.id = setup.create(spec.target());
        this.log = new ContainerLog(daemon, id, files.log());
        this.pause = new ContainerPause(daemon, id, node.name());
    }

    private ContainerState inspect() {
        return daemon.call("inspect the container of " + node(), docker -> docker.inspectContainerCmd(id))
                .getState();
    }

    @Override
    protected NodeState processState() {
        ContainerState state = inspect();
        if (Boolean.TRUE.equals(state.getPaused())) {
            return NodeState.PAUSED;
        }
        if (!Boolean.TRUE.equals(state.getRunning())) {
            return NodeState.STOPPED;
        }
        return pause.isSignalled() ? NodeState.PAUSED : NodeState.RUNNING;
    }

    private void request(String verb, SyncDockerCmd<Void> request) {
        daemon.change(verb + " " + node(), request);
    }

    @Override
    protected Optional<NodeRecipe> recipe() {
        return setup.recipe();
    }

    @Override
    protected void launch() {
        pause = new ContainerPause(daemon, id, node().name());
        request("start", daemon.client().startContainerCmd(id));
        log.follow();
    }

    @Override
    protected void sendKill() {
        request("kill", daemon.client().killContainerCmd(id));
    }

    @Override
    protected void sendTerminate() {
        // A paused process handles the signal only after it is resumed.
        if (processState() == NodeState.PAUSED) {
            thaw();
        }
        int timeoutSeconds = Math.toIntExact(SHUTDOWN_TIMEOUT.toSeconds());
        request("stop", daemon.client().stopContainerCmd(id).withTimeout(timeoutSeconds));
    }

    @Override
    protected void freeze() {
        pause.begin();
    }

    @Override
    protected void thaw() {
        pause.end();
    }

    @Override
    protected String process() {
        return "start " + startCount() + " of container " + id.substring(0, SHORT_ID);
    }

    @Override
    protected OptionalInt exitStatus() {
        Long code = inspect().getExitCodeLong();
        return code == null ? OptionalInt.empty() : OptionalInt.of(Math.toIntExact(code));
    }

    @Override
    protected String describeExit(int status) {
        return Boolean.TRUE.equals(inspect().getOOMKilled())
                ? "exceeded the memory available to Docker"
                : super.describeExit(status);
    }

    /** The free space of the daemon's own disk is known only if it also holds the run directory. */
    @Override
    protected Optional<ExitCause> machineProblem() {
        ContainerState state = inspect();
        if (Boolean.TRUE.equals(state.getOOMKilled())) {
            return Optional.of(ExitCause.OUT_OF_MEMORY);
        }
        if (state.getError() != null && !state.getError().isEmpty()) {
            return Optional.of(ExitCause.RUNTIME);
        }
        return isFull(files().directory()) || disk.filter(ContainerDisk::isFull).isPresent()
                ? Optional.of(ExitCause.DISK_FULL)
                : Optional.empty();
    }

    @Override
    protected void awaitLog() {
        log.awaitEnd();
    }

    /** Returns the container's connections, except loopback ones. All belong to the node. */
    List<TcpConnection> connections() {
        List<String> command = List.of("cat", "/proc/net/tcp", "/proc/net/tcp6");
        String table =
                daemon.run(id, "list the connections of " + node(), command).text();
        return ConnectionTable.parseKernel(table.lines().toList(), ByteOrder.nativeOrder()).values().stream()
                .filter(connection -> !connection.remote().getAddress().isLoopbackAddress())
                .toList();
    }

    /** Replaces the container and moves the data, because a container's image cannot be changed. */
    @Override
    protected void prepareFor(Target next) {
        if (disk.isPresent()) {
            replace(next, Optional.empty());
            return;
        }
        try {
            withCopy(data -> {
                replace(next, Optional.of(data));
                return next;
            });
        } catch (IOException e) {
            throw new ClusterException("the data of " + node() + " cannot be moved to another container: " + e, e);
        }
    }

    /**
     * Modifies a copy of the data and moves it to a new container, because files cannot be deleted in a stopped
     * container. If the change fails, the original data is kept.
     */
    @Override
    protected <T> T change(DataChange<T> change) throws IOException {
        return withCopy(data -> {
            T outcome = change.apply(data);
            disk.ifPresent(ContainerDisk::clear);
            replace(target(), Optional.of(data));
            return outcome;
        });
    }

    @Override
    protected void blockLogDir(String name) throws IOException {
        CommandOutput output;
        try {
            output = daemon.run(
                    id, "fail a log directory of " + node(), FailedLogDirs.blockCommand(ContainerSetup.DATA, name));
        } catch (ClusterException e) {
            // The command may have run, so the directory must be repaired.
            throw new IOException(e.getMessage(), e);
        }
        if (output.status() != 0) {
            throw new IOException(output.text());
        }
    }

    private <T> T withCopy(DataChange<T> work) throws IOException {
        Path copy = Files.createTempDirectory(files().directory(), "data-");
        try {
            disk.ifPresent(ContainerDisk::free);
            containerFiles().fetch(ContainerSetup.DATA, copy);
            return work.apply(copy);
        } finally {
            DirectoryTree.delete(copy);
        }
    }

    /** Replaces the container. The old one is removed only after the new one is complete. */
    private void replace(Target program, Optional<Path> data) {
        log.awaitEnd();
        String previous = id;
        daemon.call(
                "rename the container of " + node(),
                docker -> docker.renameContainerCmd(previous).withName(setup.name() + "-until-" + startCount()));
        String next = setup.create(program);
        data.ifPresent(each -> new ContainerFiles(daemon, next).putTree(each, ContainerSetup.DATA));
        Leftovers.removeContainer(daemon, previous);
        id = next;
        log = new ContainerLog(daemon, next, files().log());
        LOG.info("{} is now container {} of {}", node(), next, program);
    }

    private ContainerFiles containerFiles() {
        return new ContainerFiles(daemon, id);
    }

    @Override
    protected void setClock(Duration skew) {
        containerFiles().put(ContainerSetup.HOME, setup.setClock(skew));
    }

    @Override
    public synchronized void writeFile(String name, String text) {
        containerFiles().put(ContainerSetup.HOME, setup.setFile(name, text));
    }

    /** Copies the remote store, if the node has used one, to the run directory. */
    void saveRemoteStore() {
        if (startCount() > 0 && setup.hasRemoteStore()) {
            containerFiles().fetch(ContainerSetup.REMOTE_STORE, RemoteStore.directory(files()));
        }
    }

    /** Uses the node's latest report, which is a fraction of a second old. */
    @Override
    protected Duration reportedClockSkew() {
        if (state() != NodeState.RUNNING) {
            return Duration.ZERO;
        }
        Optional<byte[]> report = containerFiles().read(ContainerSetup.HOME + "/" + NodeClock.REPORT_FILE);
        long now = System.currentTimeMillis();
        try {
            return report.map(bytes ->
                            Duration.ofMillis(Long.parseLong(new String(bytes, StandardCharsets.UTF_8).strip()) - now))
                    .orElse(Duration.ZERO);
        } catch (NumberFormatException e) {
            return Duration.ZERO;
        }
    }

    /** Copies the remaining output and the data to the run directory. The container is removed with the run. */
    @Override
    protected void release() {
        if (startCount() > 0) {
            log.awaitEnd();
            disk.ifPresent(ContainerDisk::free);
            containerFiles().fetch(ContainerSetup.DATA, files().data());
        }
    }
}
