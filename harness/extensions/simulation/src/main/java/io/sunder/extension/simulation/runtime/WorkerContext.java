package io.sunder.extension.simulation.runtime;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.simulator.ProgramClassLoader;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.shim.ProcessLog.LogLevel;
import io.sunder.workloads.library.LibraryClients;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the nodes and clients of a simulation get from its worker: their classes and their log level. */
public final class WorkerContext implements AutoCloseable {
    /** The loaders of this JVM, by class path. They are kept, so that their code stays compiled. */
    private final Map<List<String>, ClassLoader> loaders;

    private final WorkerRequest request;
    private final Map<NodeFiles, PrintStream> detailedLogs = new HashMap<>();
    private final NewerVersions newerVersions;
    private int clusters;

    WorkerContext(Map<List<String>, ClassLoader> loaders, WorkerRequest request) {
        this.loaders = loaders;
        this.request = request;
        this.newerVersions = new NewerVersions(request.newerVersions());
    }

    static WorkerContext current() {
        return Simulation.current().service(WorkerContext.class, simulation -> {
            throw new IllegalStateException("the simulation was not started by a worker");
        });
    }

    /** Plug-ins join the target's loader, because a second loader would have to compile all classes again. */
    ClassLoader classLoader(Target target) {
        ProgramClassLoader loader = (ProgramClassLoader) loaders.computeIfAbsent(
                request.classPaths().get(target.toString()),
                jars -> new ProgramClassLoader(
                        jars.stream().map(Path::of).toList(),
                        List.of(LibraryHooks.class.getName(), CoverageProbes.class.getName())));
        Objects.requireNonNull(request.plugins().get(target.toString())).forEach(jar -> loader.append(Path.of(jar)));
        return loader;
    }

    /** Returns the loader of the kafka-clients that the current simulation tests. */
    public static ClassLoader clientLoader() {
        WorkerContext worker = current();
        Isolation.enterInitializer();
        try {
            return worker.loaders.computeIfAbsent(
                    worker.request.client(),
                    jars -> new ProgramClassLoader(
                            jars.stream().map(Path::of).toList(),
                            List.of(LibraryHooks.class.getName(), LibraryClients.LOGGING)));
        } finally {
            Isolation.exitInitializer();
        }
    }

    /** Counts a new cluster, and returns how many were created before it. */
    int countCluster() {
        return clusters++;
    }

    NewerVersions newerVersions() {
        return newerVersions;
    }

    LogLevel logLevel() {
        return request.logLevel();
    }

    /** Returns the {@code debug.log} of a node, which exists only at a level below INFO. */
    PrintStream detailedLog(NodeFiles files) {
        return detailedLogs.computeIfAbsent(
                files,
                node -> logLevel().compareTo(LogLevel.INFO) < 0
                        ? SimulatedNode.append(node.directory().resolve("debug.log"))
                        : new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        detailedLogs.values().forEach(PrintStream::close);
    }
}
