package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.DataChange;
import io.sunder.harness.cluster.FailedLogDirs;
import io.sunder.harness.cluster.NodeClock;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.histories.history.event.ExitCause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A node that runs in a container. The container, with its data and address, outlasts the node's processes. */
final class NodeContainer extends ClusterNode {
    /** Prints the container's memory events, for both versions of cgroups. */
    private static final String MEMORY_EVENTS = "cd /sys/fs/cgroup && cat memory.events memory/memory.oom_control";

    private final ContainerSetup setup;
    private final ShellContainer container;
    private volatile Optional<ContainerProcess> process = Optional.empty();
    private volatile boolean paused;

    NodeContainer(Node node, NodeFiles files, ClusterSpec spec, ContainerSetup setup) {
        super(node, files, spec, setup.disk());
        this.setup = setup;
        this.container = setup.container();
    }

    @Override
    protected NodeState processState() {
        if (exitStatus().isPresent()) {
            return NodeState.STOPPED;
        }
        return paused ? NodeState.PAUSED : NodeState.RUNNING;
    }

    @Override
    protected Optional<NodeRecipe> recipe() {
        return setup.recipe();
    }

    @Override
    protected void launch() {
        paused = false;
        process = Optional.of(setup.launch(target(), files().log()));
    }

    @Override
    protected void sendKill() {
        container.signal("KILL");
    }

    @Override
    protected void sendTerminate() {
        container.signal("TERM");
        // A paused process handles the signal only after it is resumed.
        thaw();
    }

    @Override
    protected void freeze() {
        // Set first: the process may be suspended even if the wait fails.
        paused = true;
        container.suspend();
    }

    @Override
    protected void thaw() {
        container.signal("CONT");
        paused = false;
    }

    @Override
    protected String process() {
        return "start " + startCount() + " in container " + container.name();
    }

    @Override
    protected OptionalInt exitStatus() {
        return process.orElseThrow().exitStatus();
    }

    @Override
    protected String describeExit(int status) {
        return machineProblem().equals(Optional.of(ExitCause.OUT_OF_MEMORY))
                ? "exceeded the memory available to Docker"
                : super.describeExit(status);
    }

    /** The free space of the daemon's own disk is known only if it also holds the run directory. */
    @Override
    protected Optional<ExitCause> machineProblem() {
        try {
            boolean oomKill =
                    container.run(MEMORY_EVENTS).text().lines().anyMatch(line -> line.matches("oom_kill [1-9]\\d*"));
            if (oomKill && exitStatus().equals(OptionalInt.of(ContainerProcess.KILLED))) {
                return Optional.of(ExitCause.OUT_OF_MEMORY);
            }
            return isFull(files().directory())
                            || setup.disk().filter(ContainerDisk::isFull).isPresent()
                    ? Optional.of(ExitCause.DISK_FULL)
                    : Optional.empty();
        } catch (ClusterException containerIsGone) {
            return Optional.of(ExitCause.RUNTIME);
        }
    }

    @Override
    protected void awaitLog() {
        process.ifPresent(ContainerProcess::awaitOutput);
    }

    /** Returns the container's connections, except loopback ones. All belong to the node. */
    List<TcpConnection> connections() {
        return container.connections().stream()
                .filter(connection -> !connection.remote().getAddress().isLoopbackAddress())
                .toList();
    }

    @Override
    protected NodeRecipe.NodeView view() {
        return new NodeRecipe.NodeView() {
            @Override
            public String log() {
                return NodeContainer.super.view().log();
            }

            @Override
            public InetSocketAddress reach(InetSocketAddress address) {
                return container.hostAddress(address.getPort());
            }

            // A mapped port accepts connections even if nothing listens behind it. State 0A is LISTEN.
            @Override
            public boolean isListening(InetSocketAddress address) {
                String listener = ".*:%04X 0+:0000 0A .*".formatted(address.getPort());
                return container.sockets().stream().anyMatch(socket -> socket.matches(listener));
            }
        };
    }

    @Override
    protected void prepareFor(Target next) {
        setup.install(next);
    }

    /** Modifies a copy of the data, which then replaces the original. If the change fails, the original is kept. */
    @Override
    protected <T> T change(DataChange<T> change) throws IOException {
        Path copy = Files.createTempDirectory(files().directory(), "data-");
        try {
            fetchData(copy);
            T outcome = change.apply(copy);
            changeFiles("cd " + ContainerSetup.DATA + " && rm -rf ./* ./.[!.]*");
            container.files().putTree(copy, ContainerSetup.DATA);
            return outcome;
        } finally {
            DirectoryTree.delete(copy);
        }
    }

    @Override
    protected void blockLogDir(String name) throws IOException {
        changeFiles(ShellContainer.quoted(FailedLogDirs.blockCommand(ContainerSetup.DATA, name)));
    }

    /** Throws {@link IOException} for any failure, because the script may have run in part. */
    private void changeFiles(String script) throws IOException {
        try {
            container.require(script);
        } catch (ClusterException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void fetchData(Path directory) {
        setup.disk().ifPresent(ContainerDisk::free);
        container.files().fetch(ContainerSetup.DATA, directory);
    }

    @Override
    public void writeFile(String name, String text) {
        container.files().put(ContainerSetup.HOME, Map.of(name, text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Copies the remote store, if the node has used one, to the run directory. */
    void saveRemoteStore() {
        if (startCount() > 0 && setup.hasRemoteStore()) {
            container.files().fetch(ContainerSetup.REMOTE_STORE, RemoteStore.directory(files()));
        }
    }

    /** Uses the node's latest report, which is a fraction of a second old. */
    @Override
    protected Duration reportedClockSkew() {
        if (state() != NodeState.RUNNING) {
            return Duration.ZERO;
        }
        Optional<byte[]> report = container.files().read(ContainerSetup.HOME + "/" + NodeClock.REPORT_FILE);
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
            awaitLog();
            fetchData(files().data());
        }
    }
}
