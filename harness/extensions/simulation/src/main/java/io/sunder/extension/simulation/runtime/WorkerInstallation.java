package io.sunder.extension.simulation.runtime;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.ProgramFiles;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.NodeJar;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.FaultProvider;
import io.sunder.harness.fault.random.NemesisProvider;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ClassPathCache;
import io.sunder.harness.io.files.ModuleClassPath;
import io.sunder.harness.run.phase.RunPartProvider;
import io.sunder.harness.scenario.WorkloadProvider;
import io.sunder.simulator.RewriteCache;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.simulator.rewrite.MissingHookPointException;
import io.sunder.simulator.shim.ProcessLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JDK and the rewritten jars with which workers run. They are prepared once in a JVM, and cached on disk between
 * JVMs. Thread-safe.
 */
public final class WorkerInstallation {
    /** The jars of the server itself, as opposed to its libraries. Only their code is preempted. */
    private static final Pattern SERVER_JARS = Pattern.compile("(kafka[-_]|sunder-target-broker).*");

    /** The simulator replaces the logging library of the nodes. */
    private static final Pattern LOGGING_JARS =
            Pattern.compile("(log4j-(core|slf4j.*|1\\.2-api)|slf4j-(reload4j|log4j12))-.*");

    private static final List<String> OPTIONS = List.of(
            "-Xms512m",
            "-Xmx1g",
            "-Xmn320m",
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:ReservedCodeCacheSize=240m",
            "-XX:-UsePerfData",
            "-XX:TrimNativeHeapInterval=5000", // returns the memory that the JIT compiler has freed
            "-XX:+UseTransparentHugePages", // the heap and the compiled code far exceed the TLB
            "-XX:+UnlockDiagnosticVMOptions",
            // The first simulation loads 15,000 classes, for which both would otherwise grow in many steps.
            "-XX:SymbolTableSize=524288",
            "-XX:MetaspaceSize=256m",
            "-Dsunder.node.container=true", // a node has no pipe to the harness, and no terminal
            // Netty's pools outlive threads and depend on garbage collection, and its ids come from the machine.
            "-Dio.netty.allocator.type=unpooled",
            "-Dio.netty.noPreferDirect=true",
            "-Dio.netty.leakDetection.level=disabled",
            "-Dio.netty.recycler.maxCapacityPerThread=0",
            "-Dio.netty.processId=1",
            "-Dio.netty.machineId=02:00:00:00:00:01");

    private static @Nullable WorkerInstallation shared;

    private final Path cacheDirectory;
    private final RewriteCache cache;
    private final WorkerHost.Jvm jvm;
    private final List<Path> harnessFiles;
    private final String harnessBuild;
    private final Map<Target, NodeClassPath> targets = new HashMap<>();

    private final Map<List<Path>, List<String>> clients = new HashMap<>();
    private ClusterProgress progress;

    /** The rewritten jars of a target, the originals, and a checksum of those. */
    public record NodeClassPath(List<String> jars, List<Path> originals, String build) {}

    private WorkerInstallation(ClusterProgress progress, Optional<Path> otherCache) throws IOException {
        this.progress = progress;
        WorkerHost host = WorkerHosts.get();
        this.cacheDirectory = CacheDirectory.find(progress);
        this.cache = new RewriteCache(
                otherCache.orElse(cacheDirectory.resolve("simulation")), step -> this.progress.step(step));
        List<Path> jars = harnessJars();
        List<Path> classPath = new ArrayList<>(jars);
        Path simulator = ModuleClassPath.location("sunder-simulator");
        classPath.remove(simulator); // it is not rewritten
        List<Path> rewritten = cache.rewritten(classPath, List.of(LibraryHooks.class), jar -> false);
        this.jvm = host.prepare(cache, rewritten, progress);
        this.harnessFiles = new ArrayList<>(rewritten);
        harnessFiles.addAll(List.of(simulator, new ClassPathCache(cacheDirectory).directory()));
        this.harnessBuild = ProgramFiles.checksum(jars);
    }

    /** Returns the jars of the harness, and of every extension that a run can use. */
    private static List<Path> harnessJars() {
        Set<Path> jars = new LinkedHashSet<>(ModuleClassPath.of("sunder-simulation"));
        Stream.of(FaultProvider.class, NemesisProvider.class, RunPartProvider.class, WorkloadProvider.class)
                .flatMap(provider -> Extensions.of(provider).stream())
                .forEach(extension -> jars.add(ModuleClassPath.location(extension.getClass())));
        return List.copyOf(jars);
    }

    /**
     * Returns the installation, and prepares it on first use.
     *
     * @throws ClusterException if there is neither a suitable JDK nor a container engine, or the cache cannot be
     *     written
     */
    public static synchronized WorkerInstallation get(ClusterProgress progress) {
        if (shared == null) {
            try {
                shared = ClusterException.wrapIo(
                        "the simulator cannot be prepared", () -> new WorkerInstallation(progress, Optional.empty()));
            } catch (MissingHookPointException e) {
                throw new ClusterException(
                        e.getMessage() + "; set " + SimulatorJdk.HOME_VARIABLE + " to another JDK "
                                + SimulatorJdk.FEATURE,
                        e);
            }
        }
        return shared;
    }

    /** Makes the next simulation read the jars of local builds again, because the user may have rebuilt them. */
    public static synchronized void forgetLocalBuilds() {
        if (shared != null) {
            shared.retainReleases();
        }
    }

    private synchronized void retainReleases() {
        clients.clear();
        targets.keySet()
                .removeIf(target -> !Target.isReleased(target.toString())
                        || target.toString().endsWith("-SNAPSHOT"));
    }

    /** Patches the JDK and rewrites the jars into another directory, so that the first use can be measured again. */
    public static void prepareIn(Path directory, JvmTarget target) throws IOException {
        new WorkerInstallation(ClusterProgress.silent(), Optional.of(directory))
                .classPath(target, ClusterProgress.silent());
    }

    /** Returns the command that starts a worker. {@code options} take precedence over the defaults. */
    public List<String> command(Class<?> mainClass, List<String> options) {
        List<String> all = new ArrayList<>(jvm.command());
        all.addAll(OPTIONS);
        // The worker runs in a private directory, but a scenario's relative paths refer to the user's.
        all.add("-Duser.dir=" + Path.of("").toAbsolutePath());
        for (String property : List.of("sunder.home", "user.home")) {
            Optional.ofNullable(System.getProperty(property))
                    .ifPresent(value -> all.add("-D" + property + "=" + value));
        }
        all.addAll(options);
        all.add(mainClass.getName());
        return all;
    }

    /** Returns what every worker reads: its class path, and the lists in which it looks up the jars of releases. */
    public List<Path> files() {
        return List.copyOf(harnessFiles);
    }

    /** Returns the class path of a target's nodes, and downloads and rewrites its jars on first use. */
    public synchronized NodeClassPath classPath(JvmTarget target, ClusterProgress steps) {
        progress = steps;
        return targets.computeIfAbsent(target, _ -> {
            List<Path> jars = target.jars(cacheDirectory, steps);
            List<Path> used = Stream.concat(Stream.of(NodeJar.in(cacheDirectory)), jars.stream())
                    .filter(jar ->
                            !LOGGING_JARS.matcher(jar.getFileName().toString()).matches())
                    .toList();
            List<Path> rewritten = ClusterException.wrapIo(
                    target + " cannot be prepared for simulation",
                    () -> cache.rewritten(
                            used,
                            List.of(LibraryHooks.class, ProcessLog.class),
                            jar -> SERVER_JARS
                                    .matcher(jar.getFileName().toString())
                                    .matches(),
                            new CoverageInstrumentation(target)));
            return new NodeClassPath(
                    rewritten.stream().map(Path::toString).toList(), jars, ProgramFiles.checksum(jars));
        });
    }

    /** Returns the jars of another kafka-clients, rewritten like those of Sunder's own. */
    public synchronized List<String> client(List<Path> jars) {
        return clients.computeIfAbsent(
                jars,
                _ -> ClusterException.wrapIo(
                                "the client cannot be prepared for simulation",
                                () -> cache.rewritten(jars, List.of(LibraryHooks.class), jar -> false))
                        .stream()
                        .map(Path::toString)
                        .toList());
    }

    /** Returns the rewritten jars of a target's plug-ins. Their code is not preempted. */
    public synchronized List<String> plugins(List<Path> jars) {
        return jars.stream().map(this::rewrittenPlugin).toList();
    }

    private String rewrittenPlugin(Path jar) {
        List<Path> rewritten = ClusterException.wrapIo(
                jar + " cannot be prepared for simulation",
                () -> cache.rewritten(List.of(jar), List.of(LibraryHooks.class, ProcessLog.class), _ -> false));
        return rewritten.get(0).toString();
    }

    /** Returns the builds for which a seed holds, apart from the targets: Sunder with its libraries, and the JDK. */
    public Map<String, String> builds() {
        return Map.of("sunder", harnessBuild, "jdk", jvm.version());
    }
}
