package io.sunder.harness.cluster;

import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodeRecipe;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A node that is a process of this machine. */
final class NodeProcess extends ClusterNode {
    private static final Duration FREEZE = Duration.ofSeconds(5);

    private final Map<Target, NodeLaunch> commands;
    private final ProcessRecord record;
    private final Optional<MountedDisk> disk;
    private final Map<String, String> environment;
    private volatile @Nullable Process process;
    private volatile boolean frozen;

    /**
     * A node that isn't started.
     *
     * @param commands one for each program that it may run
     * @param record hears of each process
     * @param disk goes with the node
     */
    NodeProcess(
            Node node,
            NodeFiles files,
            ClusterSpec spec,
            Map<Target, NodeLaunch> commands,
            ProcessRecord record,
            Optional<MountedDisk> disk) {
        super(node, files, spec, disk);
        this.commands = Map.copyOf(commands);
        this.record = record;
        this.disk = disk;
        this.environment = spec.faultSupport().movableClocks()
                ? new NodeClock(
                                NodeClock.libraryHere().toString(),
                                files.directory().toString())
                        .environment()
                : Map.of();
        if (!environment.isEmpty()) {
            setClock(Duration.ZERO);
        }
    }

    @Override
    protected void launch() {
        NodeLaunch command = commands.get(target());
        if (command == null) {
            throw new IllegalStateException(node() + " has no command for " + target());
        }
        Process started = command.launch(disk.map(MountedDisk::within).orElseGet(List::of), environment);
        try {
            // A node that ended already needs no record.
            ProcessIdentity.of(started.pid()).ifPresent(identity -> record.add(node().name(), identity));
        } catch (ClusterException e) {
            // Nobody would find it if this JVM were killed.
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
    protected NodeState present() {
        return !current().isAlive() ? NodeState.STOPPED : frozen ? NodeState.PAUSED : NodeState.RUNNING;
    }

    @Override
    protected void endNow() {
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

    /** What a program of a target file has started; it is part of the node. */
    List<ProcessHandle> children() {
        return recipe().isPresent() ? current().descendants().toList() : List.of();
    }

    /** A negative number names a process group. */
    private long signalled() {
        return recipe().isPresent() ? -current().pid() : current().pid();
    }

    @Override
    protected void askToEnd() {
        // Not Process.destroy(), which closes the node's standard input too and so makes it halt at once.
        current().toHandle().destroy();
        // A frozen process acts on the request only after it was let go.
        if (frozen) {
            thaw();
        }
    }

    @Override
    protected void freeze() {
        // From here on it may stand still, whatever becomes of the wait.
        frozen = true;
        signal(signalled(), "STOP");
        awaitFrozen(true);
    }

    @Override
    protected void thaw() {
        signal(signalled(), "CONT");
        awaitFrozen(false);
        frozen = false;
    }

    /** Sends a signal that the JDK has no call for, through the shell's {@code kill}, which is there even where the program is not. */
    static void signal(long pid, String signal) {
        try {
            Process kill = new ProcessBuilder("/bin/sh", "-c", "kill -" + signal + " " + pid)
                    .redirectErrorStream(true)
                    .start();
            kill.getOutputStream().close();
            String output = new String(kill.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            int code = kill.waitFor();
            if (code != 0) {
                throw new ClusterException("kill -" + signal + " " + pid + " failed with code " + code + ": " + output);
            }
        } catch (IOException e) {
            throw new ClusterException("/bin/sh, needed to pause and resume nodes, can't be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while sending " + signal + " to " + pid, e);
        }
    }

    /** A signal that was sent has not yet been acted on. */
    private void awaitFrozen(boolean wanted) {
        long pid = current().pid();
        try {
            if (!Deadline.after(FREEZE).await(() -> isFrozen(pid) == wanted, Duration.ofMillis(5))) {
                throw new ClusterException("process " + pid + " is " + (wanted ? "still running " : "still frozen ")
                        + FREEZE.toSeconds() + " s after the signal");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for process " + pid, e);
        }
    }

    private static boolean isFrozen(long pid) {
        Path stat = Path.of("/proc", Long.toString(pid), "stat");
        try {
            if (Files.isReadable(stat)) {
                String text = Files.readString(stat);
                return text.charAt(text.lastIndexOf(')') + 2) == 'T';
            }
            Process ps = new ProcessBuilder("ps", "-o", "state=", "-p", Long.toString(pid)).start();
            ps.getOutputStream().close();
            return new String(ps.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .startsWith("T");
        } catch (IOException e) {
            return false;
        }
    }

    /** The pid of the live process. */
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
    protected <T> T change(DataChange<T> change) throws IOException {
        return change.to(disk.map(MountedDisk::files).orElseGet(() -> files().data()));
    }

    @Override
    protected void setClock(Duration by) {
        Path directory = files().directory();
        try {
            WholeFile.write(directory.resolve(NodeClock.SETTING), NodeClock.setting(by));
        } catch (IOException e) {
            throw new ClusterException("the clock of the node in " + directory + " can't be set: " + e, e);
        }
    }

    /** As the node last told it; a moment old at most if it lives. */
    @Override
    protected Duration shownClock() {
        Path told = files().directory().resolve(NodeClock.TOLD);
        try {
            long written = Files.getLastModifiedTime(told).toMillis();
            return Duration.ofMillis(Long.parseLong(Files.readString(told).strip()) - written);
        } catch (IOException | NumberFormatException e) {
            return Duration.ZERO;
        }
    }

    @Override
    protected void release() {
        disk.ifPresent(MountedDisk::close);
    }
}
