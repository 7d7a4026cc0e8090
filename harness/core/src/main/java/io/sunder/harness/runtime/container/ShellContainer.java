package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.model.HostConfig;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.ConnectionTable;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.ClusterException;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A container whose first process is a root shell that reads commands from the harness. Programs run beside it as
 * {@link ContainerProcess}es, and can be killed and started again while the container keeps its files and address.
 *
 * <p>When the harness dies, the shell's input ends and it exits. The kernel then kills the other processes, including
 * suspended ones, and the engine removes the container. This needs neither Ryuk nor a timeout, so a harness that is
 * merely suspended keeps its containers. The engine's own restart and pause would defeat it: a stopped container has no
 * process that could notice the death, and a frozen one cannot exit.
 */
public final class ShellContainer extends RunContainer {
    private static final Duration SUSPEND_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** Prints the state of each process other than the shell and this script. */
    private static final String STATES = """
            read -r self _ </proc/self/stat
            for each in /proc/[0-9]*; do
                case ${each#/proc/} in 1 | "$self") continue ;; esac
                read -r stat <"$each/stat" && echo "${stat##*) }"
            done 2>/dev/null""";

    private final ShellConnection shell;
    private final List<String> dependents = new CopyOnWriteArrayList<>();

    /** Describes a container without creating it. The image needs {@code /bin/sh}. */
    public ShellContainer(DockerDaemon daemon, String image, String name) {
        super(daemon, image, name);
        this.shell = new ShellConnection(name);
    }

    @Override
    protected void configure() {
        super.configure();
        withCreateContainerCmdModifier(command -> {
            command.withEntrypoint("/bin/sh").withCmd("-s").withUser("0:0");
            command.withAttachStdin(true).withStdinOpen(true).withStdInOnce(true);
            hostConfig(command).withInit(false);
        });
    }

    @Override
    protected void containerIsCreated(String id) {
        shell.open(daemon());
    }

    @Override
    protected void waitUntilContainerStarted() {
        run("true");
    }

    /**
     * Runs a short script, and returns its combined output.
     *
     * @throws ClusterException if the container is gone or does not respond
     */
    public CommandOutput run(String script) {
        return shell.run(script);
    }

    /** Like {@link #run}, but also throws if the script fails. */
    public String require(String script) {
        CommandOutput output = run(script);
        if (output.status() != 0) {
            throw new ClusterException("a command has failed in the container " + name() + ": " + output.text());
        }
        return output.text();
    }

    /** Returns whether the container has ended, or the connection that keeps it alive. */
    public boolean isGone() {
        return shell.isClosed();
    }

    /** Returns the kernel's table of the TCP sockets in the container's network. */
    List<String> sockets() {
        return run("cat /proc/net/tcp /proc/net/tcp6").text().lines().toList();
    }

    /** Returns the established connections in the container's network. */
    public Collection<TcpConnection> connections() {
        return ConnectionTable.parseKernel(sockets(), ByteOrder.nativeOrder()).values();
    }

    /** Returns the shell command for a program and its arguments. */
    public static String quoted(List<String> arguments) {
        return arguments.stream()
                .map(argument -> argument.matches("[A-Za-z0-9_./:=,@%+-]+")
                        ? argument
                        : "'" + argument.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /** Sends a signal, such as {@code KILL}, to all processes other than the shell. */
    public void signal(String signal) {
        run("kill -" + signal + " -1");
    }

    /** Sends SIGSTOP, and returns once no process is running or in an interruptible sleep. */
    public void suspend() {
        signal("STOP");
        BooleanSupplier suspended = () -> run(STATES).text().lines().noneMatch(state -> state.matches("[RS] .*"));
        if (!Deadline.after(SUSPEND_TIMEOUT).await(suspended, POLL_INTERVAL, "suspending " + name())) {
            throw new ClusterException("the processes of container " + name() + " did not stop on SIGSTOP");
        }
    }

    /**
     * Puts another container, whose image needs no shell, into the process namespace of this running one. It then
     * receives the same signals, and ends with it.
     */
    void adopt(String other, HostConfig config) {
        dependents.add(other);
        config.withPidMode("container:" + getContainerId());
    }

    @Override
    public synchronized void stop() {
        dependents.forEach(daemon()::remove);
        dependents.clear();
        super.stop();
    }
}
