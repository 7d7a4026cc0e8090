package io.sunder.harness.cluster;

import io.sunder.harness.cluster.NodeCommand.NodeProgram;
import io.sunder.harness.target.BrokerProbe;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.ClusterProgress;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace;
import io.sunder.harness.target.NodePlace.ControllerAddress;
import io.sunder.harness.target.NodePlace.NodeListener;
import io.sunder.harness.target.NodePlace.Purpose;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An archive of loaded classes that halves the time to start a node. One is made for each combination of JVM and class
 * path, by a server that is started once for that alone, and kept in the cache directory.
 *
 * <p>It is only ever a help: the JVM checks it and goes on without one that doesn't fit or is damaged, and every failure
 * here is a warning.
 */
public final class ClassDataArchive {
    private static final Logger LOG = LoggerFactory.getLogger(ClassDataArchive.class);
    private static final Duration READY_WITHIN = Duration.ofSeconds(60);
    private static final Duration END_WITHIN = Duration.ofSeconds(60);
    private static final int HEAP_MB = 256;
    private static final String CLASS_LIST = ".classes";

    private final Path directory;
    private final List<Path> classPath;
    private final String name;

    /** The archive for one class path, which may not exist yet. */
    ClassDataArchive(Path cacheDirectory, List<Path> classPath) {
        this.directory = cacheDirectory.resolve("classdata");
        this.classPath = List.copyOf(classPath);
        this.name = fingerprint(classPath);
    }

    /**
     * Names exactly these files in this state, and this JVM: 16 hex digits over paths, sizes and modification times, which is
     * what a JVM compares before it trusts an archive.
     */
    static String fingerprint(List<Path> jars) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            String jvm = System.getProperty("java.home") + System.getProperty("java.vm.version");
            digest.update(jvm.getBytes(StandardCharsets.UTF_8));
            for (Path jar : jars) {
                String line = jar + " " + Files.size(jar) + " "
                        + Files.getLastModifiedTime(jar).toMillis() + "\n";
                digest.update(line.getBytes(StandardCharsets.UTF_8));
            }
            return HexFormat.of().formatHex(digest.digest(), 0, 8);
        } catch (IOException e) {
            throw new ClusterException("a jar of the target can't be read: " + e, e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /**
     * The names of the classes that a target's server loads, from which another JVM can make an archive of its own ({@code
     * -XX:SharedClassListFile}); empty if they can't be found out here.
     */
    public static Optional<Path> classList(JvmTarget target, Path cacheDirectory, ClusterProgress progress) {
        NodeProgram program = NodeProgram.prepare(target, List.of(), cacheDirectory, progress);
        return program.archive()
                .map(made -> new ClassDataArchive(cacheDirectory, program.classPath()).file(CLASS_LIST));
    }

    private Optional<Path> find() {
        return Optional.of(file(".jsa"))
                .filter(archive -> Files.isReadable(archive) && Files.isReadable(file(CLASS_LIST)));
    }

    /**
     * The archive, made now if there is none. Empty if another run is making it this very moment, or it can't be made
     * here; the latter is remembered, since an attempt takes ten seconds.
     */
    Optional<Path> findOrMake(JvmTarget target, ClusterProgress progress) {
        if (find().isPresent() || Files.exists(file(".failed"))) {
            return find();
        }
        try {
            Files.createDirectories(directory);
            try (FileChannel channel =
                            FileChannel.open(file(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var lock = channel.tryLock()) {
                if (lock != null && find().isEmpty()) {
                    progress.step("preparing class data so that nodes start faster (once for this Kafka and Java)");
                    make(target);
                }
            }
        } catch (OverlappingFileLockException e) {
            LOG.info("another cluster of this process is making the class data archive");
        } catch (IOException e) {
            LOG.warn("nodes start without a class data archive: {}", e.toString());
        }
        return find();
    }

    private void make(JvmTarget target) throws IOException {
        Path workplace = file(".training");
        // One may be left from an attempt that was killed.
        DirectoryTree.delete(workplace);
        Path draft = workplace.resolve("draft.jsa");
        try {
            train(target, new NodeFiles(workplace), draft);
            Files.move(draft, file(".jsa"), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (ClusterException e) {
            LOG.warn("nodes start without a class data archive: {}", e.getMessage());
            Files.writeString(file(".failed"), e.getMessage());
        } finally {
            DirectoryTree.delete(workplace);
        }
    }

    /**
     * Starts a server of its own, broker and controller in one so that it loads the classes of both, asks it one question,
     * and ends it in good order; the JVM then writes the archive. It lives on 127.0.0.1 and belongs to no cluster.
     */
    private void train(JvmTarget target, NodeFiles files, Path archive) {
        int[] ports = freePorts();
        String client = "127.0.0.1:" + ports[1];
        Node node = Node.controller(Node.FIRST_CONTROLLER);
        NodePlace place = new NodePlace(
                node,
                files.data().toString(),
                "127.0.0.1",
                List.of(
                        new NodeListener(Purpose.CONTROLLER, ports[0], node.name() + ":" + ports[0]),
                        new NodeListener(Purpose.CLIENT, ports[1], client)),
                List.of(new ControllerAddress(node, ports[0])),
                1);
        Map<String, String> both = Map.of(
                "node.id", "1",
                "process.roles", "broker,controller",
                "advertised.listeners", "CLIENT://" + client,
                "inter.broker.listener.name", "CLIENT");
        files.write(target.files(place, both), Map.of(node.name(), "127.0.0.1"));
        List<String> options = new ArrayList<>(target.server().jvmOptions(HEAP_MB));
        options.add("-XX:ArchiveClassesAtExit=" + archive);
        options.add("-XX:DumpLoadedClassList=" + file(CLASS_LIST));
        Process server = new NodeCommand(
                        classPath,
                        options,
                        target.server().mainClass(),
                        files,
                        target.formatArguments(place, "training"))
                .launch(List.of(), Map.of());
        try {
            awaitAnswer(server, files, ports[1]);
            // Process.destroy() would close its standard input as well, and it would halt at once.
            server.toHandle().destroy();
            if (!server.waitFor(END_WITHIN.toMillis(), TimeUnit.MILLISECONDS) || !Files.exists(archive)) {
                throw new ClusterException("the JVM wrote no class data archive; " + files.logTail());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while making the class data archive", e);
        } finally {
            server.destroyForcibly();
        }
    }

    private static void awaitAnswer(Process server, NodeFiles files, int port) throws InterruptedException {
        BrokerProbe probe = new BrokerProbe(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
        boolean answered = Deadline.after(READY_WITHIN)
                .await(
                        () -> !server.isAlive()
                                || probe.knownBrokers()
                                        .filter(ids -> !ids.isEmpty())
                                        .isPresent(),
                        Duration.ofMillis(50));
        if (!answered || !server.isAlive()) {
            throw new ClusterException(
                    "the server that should show which classes are needed didn't start; " + files.logTail());
        }
    }

    /** Two ports that are free now; should one be taken before the server has it, there is no archive this time. */
    private static int[] freePorts() {
        try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new int[] {first.getLocalPort(), second.getLocalPort()};
        } catch (IOException e) {
            throw new ClusterException("no free port on 127.0.0.1: " + e, e);
        }
    }

    private Path file(String suffix) {
        return directory.resolve(name + suffix);
    }
}
