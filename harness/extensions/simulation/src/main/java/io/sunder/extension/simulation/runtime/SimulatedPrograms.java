package io.sunder.extension.simulation.runtime;

import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.simulator.application.JavaCommand;
import io.sunder.simulator.application.JavaProcess;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.net.SimulatedSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Channel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Runs the {@code java} commands of an application as processes of the current simulation. */
final class SimulatedPrograms implements RunningProgram.Host {
    /** By their ids, which are negative so that none is that of a real process. */
    private final Map<Long, SimulatedProcess> processes = new LinkedHashMap<>();

    private final Map<String, ThreadScheduler> schedulers = new HashMap<>();
    private RunningProgram.@Nullable EffectObserver observer;

    @Override
    public RunningProgram start(String name, String command, Path directory, Map<String, String> variables, Path log) {
        Isolation.enterInitializer();
        try {
            Map<String, String> environment = new HashMap<>(System.getenv());
            environment.putAll(variables);
            JavaCommand java = JavaCommand.parse(command, directory, environment);
            SimulatedProcess process =
                    JavaProcess.start(name, java, environment, SimulatedNode.append(log), WorkerLoop.RUN_DIRECTORY);
            ProgramEffects effects =
                    new ProgramEffects(process, java, variables, Objects.requireNonNull(observer), schedulerOf(name));
            process.observeSockets(effects);
            process.mount(effects);
            schedulerOf(name).host(process);
            long id = -1L - processes.size();
            processes.put(id, process);
            return new Started(id, process);
        } catch (IOException | IllegalArgumentException e) {
            throw new ClusterException(name + " cannot be started: " + e.getMessage(), e);
        } finally {
            Isolation.exitInitializer();
        }
    }

    @Override
    public List<TcpConnection> connections() {
        return connections(processes.keySet());
    }

    @Override
    public List<TcpConnection> connections(Set<Long> ids) {
        return processes.entrySet().stream()
                .filter(process -> ids.contains(process.getKey()))
                .flatMap(process -> connections(process.getValue(), true).stream())
                .toList();
    }

    /**
     * A server accepts a connection while it is still pending for its client, which does not show its remote end yet.
     */
    static List<TcpConnection> connections(SimulatedProcess process, boolean alsoPending) {
        List<TcpConnection> connections = new ArrayList<>();
        for (Channel channel : process.channels()) {
            if (channel instanceof SimulatedSocketChannel socket
                    && (socket.isConnected() || (alsoPending && socket.isConnectionPending()))) {
                InetSocketAddress local = Objects.requireNonNull(socket.getLocalAddress());
                connections.add(new TcpConnection(local, Objects.requireNonNullElse(socket.getRemoteAddress(), local)));
            }
        }
        return connections;
    }

    /** The work is done between two steps, and takes no virtual time. */
    @Override
    public <T> T outside(RunningProgram.Work<T> work) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(() -> {
            String real = WorkerLoop.RUN_DIRECTORY.toRealPath().toString();
            return work.run(text -> text.replace(WorkerLoop.RUN_DIRECTORY.toString(), real));
        });
        Simulation.current().schedule(0, task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new ClusterException("a command failed: " + e.getCause(), e);
        }
    }

    @Override
    public boolean observe(RunningProgram.EffectObserver effects) {
        observer = effects;
        return true;
    }

    /** Returns the scheduler of the programs that are started with a name. */
    ThreadScheduler schedulerOf(String name) {
        return schedulers.computeIfAbsent(name, any -> new ThreadScheduler());
    }

    private record Started(long id, SimulatedProcess process) implements RunningProgram {
        @Override
        public OptionalInt exitStatus() {
            return process.exitStatus();
        }

        @Override
        public Set<Long> processes() {
            return process.isAlive() ? Set.of(id) : Set.of();
        }

        @Override
        public void terminate() {
            process.terminate();
        }

        @Override
        public void pause() {
            process.pause();
        }

        @Override
        public void resume() {
            process.resume();
        }

        @Override
        public void kill() {
            process.kill();
        }
    }
}
