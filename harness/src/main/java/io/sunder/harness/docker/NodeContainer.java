package io.sunder.harness.docker;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotModifiedException;
import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.ConnectionTable;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.cluster.NodeClock;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodeRecipe;
import io.sunder.harness.target.Target;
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

/**
 * A node that is a container. It is started again with the data and the address that it had, or another container takes its
 * place.
 */
final class NodeContainer extends ClusterNode {
    private static final Logger LOG = LoggerFactory.getLogger(NodeContainer.class);
    private static final int FREEZE_ATTEMPTS = 4;
    private static final int SHORT_ID = 12;

    private final DockerDaemon daemon;
    private final ContainerSetup setup;
    private final Optional<ContainerDisk> disk;
    private volatile String id;
    private volatile ContainerLog log;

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
        this.id = setup.make(spec.target());
        this.log = new ContainerLog(daemon, id, files.log());
    }

    private ContainerState inspect() {
        return daemon.ask(
                "describe the container of " + node(),
                () -> daemon.client().inspectContainerCmd(id).exec().getState());
    }

    @Override
    protected NodeState present() {
        ContainerState state = inspect();
        if (Boolean.TRUE.equals(state.getPaused())) {
            return NodeState.PAUSED;
        }
        return Boolean.TRUE.equals(state.getRunning()) ? NodeState.RUNNING : NodeState.STOPPED;
    }

    /** A node that ended in the very moment is as it should be: the daemon's answer says so by its code. */
    private void tell(String verb, Runnable request) {
        daemon.tell(verb + " " + node(), () -> {
            try {
                request.run();
            } catch (NotModifiedException | ConflictException e) {
                LOG.info("{}: {} had no effect: {}", node(), verb, e.getMessage());
            }
        });
    }

    @Override
    protected Optional<NodeRecipe> recipe() {
        return setup.recipe();
    }

    @Override
    protected void launch() {
        tell("start", () -> daemon.client().startContainerCmd(id).exec());
        log.follow();
    }

    @Override
    protected void endNow() {
        tell("kill", () -> daemon.client().killContainerCmd(id).exec());
    }

    @Override
    protected void askToEnd() {
        // A frozen process acts on the request to end only after it was let go.
        if (present() == NodeState.PAUSED) {
            thaw();
        }
        tell(
                "stop",
                () -> daemon.client()
                        .stopContainerCmd(id)
                        .withTimeout(Math.toIntExact(ORDERLY_END.toSeconds()))
                        .exec());
    }

    @Override
    protected void freeze() {
        insist(() -> tell("pause", () -> daemon.client().pauseContainerCmd(id).exec()));
    }

    /**
     * Asks to freeze again as long as that may help. The kernel freezes one thread after the other, and on a busy machine with
     * control groups of version 1 the runtime gives up on a JVM that goes on making new ones ("unable to freeze"): it thaws the
     * container and says so, and may well succeed the next time.
     *
     * @throws ClusterException if the daemon refuses for another reason, or every time
     */
    static void insist(Runnable request) {
        for (int attempt = 1; attempt < FREEZE_ATTEMPTS; attempt++) {
            try {
                request.run();
                return;
            } catch (ClusterException e) {
                if (!(e.getCause() instanceof InternalServerErrorException)) {
                    throw e;
                }
                LOG.warn("attempt {} of {} failed", attempt, FREEZE_ATTEMPTS, e);
            }
        }
        request.run();
    }

    @Override
    protected void thaw() {
        tell("resume", () -> daemon.client().unpauseContainerCmd(id).exec());
    }

    @Override
    protected String process() {
        return "start " + lives() + " of container " + id.substring(0, SHORT_ID);
    }

    @Override
    protected OptionalInt exitStatus() {
        Long code = inspect().getExitCodeLong();
        return code == null ? OptionalInt.empty() : OptionalInt.of(Math.toIntExact(code));
    }

    @Override
    protected String ending(int status) {
        return Boolean.TRUE.equals(inspect().getOOMKilled())
                ? "ran out of the memory that Docker has"
                : super.ending(status);
    }

    @Override
    protected void awaitLog() {
        log.awaitEnd();
    }

    /** The connections in the container, where nobody but the node has any; but for those on its loopback interface, which is its own. */
    List<TcpConnection> connections() {
        List<String> command = List.of("cat", "/proc/net/tcp", "/proc/net/tcp6");
        List<String> lines = daemon.run(id, "look at the connections of " + node(), command)
                .output()
                .lines()
                .toList();
        return ConnectionTable.parseKernel(lines, ByteOrder.nativeOrder()).values().stream()
                .filter(connection -> !connection.remote().getAddress().isLoopbackAddress())
                .toList();
    }

    /** A container can't change its program, so another one takes its place; the data moves over. */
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
            throw new ClusterException("the data of " + node() + " can't be moved to another container: " + e, e);
        }
    }

    /**
     * Changes a copy of the data, which a new container takes over, since nothing can be deleted in one that doesn't run. If
     * the change fails, nothing is changed.
     */
    @Override
    protected <T> T change(DataChange<T> change) throws IOException {
        return withCopy(data -> {
            T outcome = change.to(data);
            disk.ifPresent(ContainerDisk::renew);
            replace(target(), Optional.of(data));
            return outcome;
        });
    }

    private <T> T withCopy(DataChange<T> work) throws IOException {
        Path copy = Files.createTempDirectory(files().directory(), "data-");
        try {
            disk.ifPresent(ContainerDisk::relieve);
            inside().fetch(ContainerSetup.DATA, copy);
            return work.to(copy);
        } finally {
            DirectoryTree.delete(copy);
        }
    }

    /** Makes a container that takes the place of the one that there is, which stays until all else has been done. */
    private void replace(Target program, Optional<Path> data) {
        log.awaitEnd();
        String former = id;
        daemon.tell(
                "rename the container of " + node(),
                () -> daemon.client()
                        .renameContainerCmd(former)
                        .withName(setup.name() + "-until-" + lives())
                        .exec());
        String next = setup.make(program);
        data.ifPresent(each -> new ContainerFiles(daemon, next).putTree(each, ContainerSetup.DATA));
        Leftovers.removeContainer(daemon, former);
        id = next;
        log = new ContainerLog(daemon, next, files().log());
        LOG.info("{} is now container {} of {}", node(), next, program);
    }

    private ContainerFiles inside() {
        return new ContainerFiles(daemon, id);
    }

    @Override
    protected void setClock(Duration by) {
        inside().put(ContainerSetup.HOME, setup.setClock(by));
    }

    /** A fraction of a second old. */
    @Override
    protected Duration shownClock() {
        if (state() != NodeState.RUNNING) {
            return Duration.ZERO;
        }
        Optional<byte[]> told = inside().read(ContainerSetup.HOME + "/" + NodeClock.TOLD);
        long now = System.currentTimeMillis();
        try {
            return told.map(bytes ->
                            Duration.ofMillis(Long.parseLong(new String(bytes, StandardCharsets.UTF_8).strip()) - now))
                    .orElse(Duration.ZERO);
        } catch (NumberFormatException e) {
            return Duration.ZERO;
        }
    }

    /** Its last words and its data come into the run's folder; the container goes with the run. */
    @Override
    protected void release() {
        if (lives() > 0) {
            log.awaitEnd();
            disk.ifPresent(ContainerDisk::relieve);
            inside().fetch(ContainerSetup.DATA, files().data());
        }
    }
}
