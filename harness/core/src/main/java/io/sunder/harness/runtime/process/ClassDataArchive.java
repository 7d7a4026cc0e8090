package io.sunder.harness.runtime.process;

import io.sunder.harness.broker.BrokerProbe;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout;
import io.sunder.harness.broker.NodeLayout.ControllerAddress;
import io.sunder.harness.broker.NodeLayout.NodeListener;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.cluster.LoopbackPorts;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.runtime.process.NodeCommand.NodeProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A class data sharing (CDS) archive, which halves a node's startup time. One archive per JVM and class path is created
 * by a training run of the server, and kept in the cache directory.
 *
 * <p>The archive is only an optimization: the JVM ignores one that is stale or corrupt, and failures here are warnings.
 */
public final class ClassDataArchive {
    private static final Logger LOG = LoggerFactory.getLogger(ClassDataArchive.class);
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(60);
    private static final int HEAP_MB = 256;
    private static final String CLASS_LIST = ".classes";

    /** Parallel runs wait for the archive. Closing a second channel would also release the lock of its file. */
    private static final Lock CREATION = new ReentrantLock();

    private final Path directory;
    private final List<Path> classPath;
    private final String name;

    /** Refers to the archive for a class path. The file need not exist yet. */
    ClassDataArchive(Path cacheDirectory, List<Path> classPath) {
        this.directory = cacheDirectory.resolve("classdata");
        this.classPath = List.copyOf(classPath);
        this.name = fingerprint(classPath);
    }

    /**
     * Returns 16 hex digits that identify this JVM and the jars' paths, sizes and modification times. A JVM checks the
     * same attributes before it uses an archive.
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
            throw new ClusterException("cannot read a jar of the target: " + e, e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /**
     * Returns the list of classes that a target's server loads, from which another JVM can build its own archive
     * ({@code -XX:SharedClassListFile}). Empty if the list cannot be produced on this machine.
     */
    public static Optional<Path> classList(JvmTarget target, Path cacheDirectory, ClusterProgress progress) {
        NodeProgram program = NodeProgram.prepare(target, List.of(), cacheDirectory, progress);
        return program.archive()
                .map(archive -> new ClassDataArchive(cacheDirectory, program.classPath()).file(CLASS_LIST));
    }

    private Optional<Path> find() {
        return Optional.of(file(".jsa"))
                .filter(archive -> Files.isReadable(archive) && Files.isReadable(file(CLASS_LIST)));
    }

    /**
     * Returns the archive, creating it if necessary. Empty if another JVM is creating it or creation fails. A failure
     * is recorded, because an attempt takes ten seconds.
     */
    Optional<Path> findOrCreate(JvmTarget target, ClusterProgress progress) {
        if (find().isPresent() || Files.exists(file(".failed"))) {
            return find();
        }
        CREATION.lock();
        try {
            Files.createDirectories(directory);
            try (FileChannel channel =
                            FileChannel.open(file(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var lock = channel.tryLock()) {
                if (lock != null && find().isEmpty() && !Files.exists(file(".failed"))) {
                    progress.step("preparing class data so that nodes start faster (once for this Kafka and Java)");
                    create(target);
                }
            }
        } catch (OverlappingFileLockException e) {
            LOG.info("another class loader in this process is creating the class data archive");
        } catch (IOException e) {
            LOG.warn("nodes start without a class data archive: {}", e.toString());
        } finally {
            CREATION.unlock();
        }
        return find();
    }

    private void create(JvmTarget target) throws IOException {
        Path workDirectory = file(".training");
        // A killed attempt may have left the directory behind.
        DirectoryTree.delete(workDirectory);
        Path draft = workDirectory.resolve("draft.jsa");
        try {
            train(target, new NodeFiles(workDirectory), draft);
            Files.move(draft, file(".jsa"), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (ClusterException e) {
            LOG.warn("nodes start without a class data archive: {}", e.getMessage());
            Files.writeString(file(".failed"), e.getMessage());
        } finally {
            DirectoryTree.delete(workDirectory);
        }
    }

    /**
     * Starts a standalone server on 127.0.0.1, sends it a request and shuts it down, which makes the JVM write the
     * archive. The server is both broker and controller, so it loads the classes of both roles.
     */
    private void train(JvmTarget target, NodeFiles files, Path archive) {
        int[] ports = {LoopbackPorts.next(), LoopbackPorts.next()};
        String client = "127.0.0.1:" + ports[1];
        Node node = Node.controller(Node.FIRST_CONTROLLER);
        NodeLayout layout = new NodeLayout(
                node,
                files.data().toString(),
                "127.0.0.1",
                List.of(
                        new NodeListener(Purpose.CONTROLLER, ports[0], node.name() + ":" + ports[0]),
                        new NodeListener(Purpose.CLIENT, ports[1], client)),
                List.of(new ControllerAddress(node, ports[0])),
                1);
        Map<String, String> combinedMode = Map.of(
                "process.roles", "broker,controller",
                "advertised.listeners", "CLIENT://" + client,
                "inter.broker.listener.name", "CLIENT");
        files.write(target.files(layout, combinedMode), Map.of(node.name(), "127.0.0.1"));
        List<String> options = new ArrayList<>(target.server().jvmOptions(HEAP_MB));
        options.addFirst("-XX:+IgnoreUnrecognizedVMOptions"); // an image may be built on macOS
        options.add("-XX:ArchiveClassesAtExit=" + archive);
        options.add("-XX:DumpLoadedClassList=" + file(CLASS_LIST));
        List<String> format = target.formatArguments(layout, Map.of(), "training");
        Process server = new NodeCommand(
                        classPath, options, target.server().mainClass(), files, files.properties(), format)
                .launch(List.of(), Map.of());
        try {
            awaitReady(server, files, ports[1]);
            // Process.destroy() would also close standard input, which makes the node halt immediately.
            server.toHandle().destroy();
            if (!server.waitFor(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) || !Files.exists(archive)) {
                throw new ClusterException("the JVM wrote no class data archive; " + files.logTail());
            }
        } catch (InterruptedException e) {
            throw ClusterException.interrupted("creating the class data archive", e);
        } finally {
            server.destroyForcibly();
        }
    }

    private static void awaitReady(Process server, NodeFiles files, int port) throws InterruptedException {
        BrokerProbe probe = new BrokerProbe(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
        BooleanSupplier exitedOrReady = () ->
                !server.isAlive() || !probe.knownBrokers().orElse(Set.of()).isEmpty();
        boolean responded = Deadline.after(READY_TIMEOUT).await(exitedOrReady, Duration.ofMillis(50));
        if (!responded || !server.isAlive()) {
            throw new ClusterException(
                    "the training server for the class data archive did not start; " + files.logTail());
        }
    }

    private Path file(String suffix) {
        return directory.resolve(name + suffix);
    }
}
