package io.sunder.harness.runtime.process;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.DataChange;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.cluster.NodeClock;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.error.ClusterException;
import io.sunder.histories.history.event.ExitCause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A node that runs as a local process. */
final class NodeProcess extends ClusterNode {
    private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(5);

    private final Map<Target, NodeLaunch> commands;
    private final List<InetSocketAddress> listeners;
    private final ProcessRecord record;
    private final Optional<MountedDisk> disk;
    private final Map<String, String> environment = new HashMap<>();
    private volatile @Nullable Process process;
    private volatile boolean frozen;

    /**
     * Creates a node without starting it.
     *
     * @param commands the command for each target that the node may run
     * @param listeners the addresses that the node binds
     * @param record records each started process
     * @param disk closed when the node is released
     */
    NodeProcess(
            Node node,
            NodeFiles files,
            ClusterSpec spec,
            Map<Target, NodeLaunch> commands,
            List<InetSocketAddress> listeners,
            ProcessRecord record,
            Optional<MountedDisk> disk) {
        super(node, files, spec, disk);
        this.commands = Map.copyOf(commands);
        this.listeners = List.copyOf(listeners);
        this.record = record;
        this.disk = disk;
        if (spec.faultSupport().adjustableClocks()) {
            String library = NodeClock.findLibrary().toString();
            environment.putAll(new NodeClock(library, files.directory().toString()).environment());
            setClock(Duration.ZERO);
        }
    }

    @Override
    protected void launch() {
        NodeLaunch command = commands.get(target());
        if (command == null) {
            throw new IllegalStateException(node() + " has no command for " + target());
        }
        Process started = command.launch(disk.map(MountedDisk::commandPrefix).orElseGet(List::of), environment);
        try {
            // A process that has already exited need not be recorded.
            ProcessIdentity.of(started.pid()).ifPresent(identity -> record.add(node().name(), identity));
        } catch (ClusterException e) {
            // An unrecorded process could not be cleaned up if this JVM were killed.
            started.destroyForcibly();
            throw e;
        }
        frozen = false;
        process = started;
    }

    private Process current() {
        Process current = process;
        if (current == null) {
            throw new IllegalStateException(node() + " was never started");
        }
        return current;
    }

    @Override
    protected NodeState processState() {
        return !current().isAlive() ? NodeState.STOPPED : frozen ? NodeState.PAUSED : NodeState.RUNNING;
    }

    @Override
    protected void sendKill() {
        List<ProcessHandle> children = children();
        current().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    protected Optional<NodeRecipe> recipe() {
        return commands.get(target()) instanceof ProgramLaunch program
                ? Optional.of(program.recipe())
                : Optional.empty();
    }

    /** Returns the descendants of a target file's program, which count as part of the node. */
    List<ProcessHandle> children() {
        return recipe().isPresent() ? current().descendants().toList() : List.of();
    }

    /** Returns the pid to signal. A negative number denotes a process group. */
    private long signalTarget() {
        return recipe().isPresent() ? -current().pid() : current().pid();
    }

    @Override
    protected void sendTerminate() {
        // Process.destroy() would also close standard input, which makes the node halt immediately.
        current().toHandle().destroy();
        // A paused process handles the signal only after it is resumed.
        if (frozen) {
            thaw();
        }
    }

    @Override
    protected void freeze() {
        // Set first: the process may be suspended even if the wait fails.
        frozen = true;
        signal(signalTarget(), "STOP");
        awaitFrozen(true);
    }

    @Override
    protected void thaw() {
        signal(signalTarget(), "CONT");
        awaitFrozen(false);
        frozen = false;
    }

    /** Sends a signal that the JDK has no API for. Uses the shell builtin, because the kill program may be missing. */
    static void signal(long pid, String signal) {
        String command = "kill -" + signal + " " + pid;
        CommandOutput output = ClusterException.wrapIo(
                "cannot run /bin/sh, which is needed to pause and resume nodes",
                () -> CommandOutput.of(List.of("/bin/sh", "-c", command)));
        if (output.status() != 0) {
            throw new ClusterException(command + " failed with code " + output.status() + ": " + output.text());
        }
    }

    /** Waits for a signal to take effect, because signals are delivered asynchronously. */
    private void awaitFrozen(boolean expected) {
        long pid = current().pid();
        if (!Deadline.after(SIGNAL_TIMEOUT)
                .await(() -> isFrozen(pid) == expected, Duration.ofMillis(5), "waiting for process " + pid)) {
            throw new ClusterException("process " + pid + " is " + (expected ? "still running " : "still paused ")
                    + SIGNAL_TIMEOUT.toSeconds() + " s after the signal");
        }
    }

    private static boolean isFrozen(long pid) {
        Path stat = Path.of("/proc", Long.toString(pid), "stat");
        try {
            if (Files.isReadable(stat)) {
                String text = Files.readString(stat);
                return text.charAt(text.lastIndexOf(')') + 2) == 'T';
            }
            List<String> ps = List.of("ps", "-o", "state=", "-p", Long.toString(pid));
            return CommandOutput.withoutErrors(ps).text().startsWith("T");
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the pid, or empty if no process is alive. */
    OptionalLong pid() {
        Process current = process;
        return current != null && current.isAlive() ? OptionalLong.of(current.pid()) : OptionalLong.empty();
    }

    @Override
    protected String process() {
        return "process " + current().pid();
    }

    @Override
    protected OptionalInt exitStatus() {
        return OptionalInt.of(current().exitValue());
    }

    @Override
    protected Optional<ExitCause> machineProblem() {
        if (isFull(files().directory())
                || disk.filter(mounted -> isFull(mounted.files())).isPresent()) {
            return Optional.of(ExitCause.DISK_FULL);
        }
        return listeners.stream().anyMatch(AddressClaim::isInUse)
                ? Optional.of(ExitCause.ADDRESS_IN_USE)
                : Optional.empty();
    }

    @Override
    protected <T> T change(DataChange<T> change) throws IOException {
        return change.apply(disk.map(MountedDisk::files).orElseGet(() -> files().data()));
    }

    /** Uses the node's latest report, which is a fraction of a second old if the node is running. */
    @Override
    protected Duration reportedClockSkew() {
        Path report = files().directory().resolve(NodeClock.REPORT_FILE);
        try {
            long written = Files.getLastModifiedTime(report).toMillis();
            return Duration.ofMillis(Long.parseLong(Files.readString(report).strip()) - written);
        } catch (IOException | NumberFormatException e) {
            return Duration.ZERO;
        }
    }

    @Override
    protected void release() {
        disk.ifPresent(MountedDisk::close);
    }
}
