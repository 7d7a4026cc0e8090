package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.cluster.LogTail;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.workloads.application.Application.Service;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** One running service of an application. Faults do not end it, and it does not outlive this JVM. Thread-safe. */
public final class ServiceProcess implements AutoCloseable {
    /** A database that is killed leaves its shared memory behind. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int CONNECT_TIMEOUT_MS = 1_000;

    private final Service service;
    private final ApplicationEnvironment environment;
    private final Path log;
    private final RunningProgram program;

    /**
     * Starts a service.
     *
     * @param launcher starts it with some variables and a log
     * @throws ClusterException if it cannot be launched, or another server has its port
     */
    ServiceProcess(
            Service service,
            ApplicationEnvironment environment,
            BiFunction<Map<String, String>, Path, RunningProgram> launcher) {
        this.service = service;
        this.environment = environment;
        this.log = environment.file(name(service) + ".log");
        if (acceptsConnections()) {
            throw new ClusterException("the port " + address().getPort() + " of the service " + service.name()
                    + " is in use; stop that server, or let the service listen on $SUNDER_PORT");
        }
        this.program = launcher.apply(
                environment.ofService(service, service.port().orElse(address().getPort())), log);
    }

    /** Returns the name of a service's log and container. */
    static String name(Service service) {
        return "service-" + service.name();
    }

    private InetSocketAddress address() {
        return environment.address(service);
    }

    /** Returns the variables of its readiness check. */
    public Map<String, String> variables() {
        return environment.ofService(service, address().getPort());
    }

    /** Returns whether its port accepts a connection. */
    public boolean acceptsConnections() {
        try (Socket socket = new Socket()) {
            socket.connect(address(), CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Returns how the service has exited, followed by the end of its log; empty while it runs. */
    public synchronized Optional<String> exit() {
        return program.exitStatus().stream()
                .mapToObj(
                        status -> "the service " + service.name() + " exited with status " + status + "\n" + logTail())
                .findFirst();
    }

    /** Returns the name and the last lines of the log, for an error message. */
    public String logTail() {
        return new LogTail(log).describe();
    }

    void limitLog() {
        new BoundedLog(log).limit();
    }

    /** Asks the service to exit, and then kills what is left of it. */
    @Override
    public synchronized void close() {
        try {
            if (program.exitStatus().isEmpty()) {
                program.terminate();
                Deadline.after(STOP_TIMEOUT)
                        .await(() -> program.exitStatus().isPresent(), POLL_INTERVAL, "stopping " + service.name());
            }
        } finally {
            program.kill();
        }
    }
}
