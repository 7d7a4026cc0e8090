package io.sunder.extension.hunt;

import static java.util.function.Predicate.not;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.ScratchDirectory;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runtime.ClusterRuntime;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the nodes' files of one simulation on a tmpfs, where file operations cost much less CPU time. The run directory
 * has a symbolic link to them. The simulation sees the same paths as on a disk, and so takes the same steps.
 */
public final class NodesInMemory implements AutoCloseable {
    private static final Path TMPFS = Path.of("/dev/shm");

    private static final Logger LOG = LoggerFactory.getLogger(NodesInMemory.class);

    /** Far more than an episode writes: a full tmpfs would be a fault that the scenario does not have. */
    private static final long MIN_FREE_BYTES = 1L << 30;

    /**
     * Deletes a directory when its standard input is closed, which also happens if this JVM is killed. The worker may
     * then still be writing for a moment.
     */
    private static final String DELETE_AT_END_OF_INPUT =
            "trap '' INT HUP QUIT TERM; read -r line; rm -rf \"$1\" || { sleep 2; rm -rf \"$1\"; }";

    private static final int DELETE_TIMEOUT_SECONDS = 10;

    private final Path link;
    private final Path files;
    private final Process deleter;

    private NodesInMemory(Path link, Path files) throws IOException {
        this.link = link;
        this.files = files;
        this.deleter = new ProcessBuilder("/bin/sh", "-c", DELETE_AT_END_OF_INPUT, "sunder-deleter", files.toString())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start();
    }

    /**
     * Links the nodes' directory of a run that has not started to a new directory in {@code /dev/shm}.
     *
     * @return empty if the run is not simulated, or if that directory is missing, small or not writable
     */
    public static Optional<NodesInMemory> create(ClusterRuntime runtime, RunDirectory run) {
        return runtime.has(Capability.SIMULATED_MACHINES)
                ? create(run.nodes(), TMPFS, MIN_FREE_BYTES)
                : Optional.empty();
    }

    static Optional<NodesInMemory> create(Path nodes, Path tmpfs, long minFreeBytes) {
        if (tmpfs.toFile().getUsableSpace() < minFreeBytes) {
            return Optional.empty();
        }
        Optional<NodesInMemory> created = Optional.empty();
        try {
            created = Optional.of(new NodesInMemory(nodes, ScratchDirectory.create(tmpfs, prefix())));
            Files.createSymbolicLink(nodes, created.get().files);
            return created;
        } catch (IOException e) {
            LOG.debug("{} cannot be used", tmpfs, e);
            created.ifPresent(NodesInMemory::close);
            return Optional.empty();
        }
    }

    /** Containers may share the tmpfs without seeing each other's processes, so the name has the PID namespace. */
    static String prefix() throws IOException {
        String namespace = Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
        return "sunder-" + namespace.replaceAll("\\D", "") + "-";
    }

    /**
     * Replaces the link with a copy of the files, except for Kafka's indexes. Does nothing if the run has been deleted.
     *
     * @throws RunException if the run directory cannot be written
     */
    public void moveToDisk() {
        RunException.wrapIo("the nodes' files cannot be saved", this::replaceLink);
    }

    private void replaceLink() throws IOException {
        if (Files.isSymbolicLink(link)) {
            Files.delete(link);
            try (Stream<Path> paths = Files.walk(files)) {
                Files.createDirectory(link);
                for (Path path : paths.skip(1).filter(not(NodeData::isIndex)).toList()) {
                    Files.copy(path, link.resolve(files.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    /** Deletes the files in memory. */
    @Override
    public void close() {
        try {
            deleter.getOutputStream().close();
            deleter.waitFor(DELETE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (IOException e) {
            LOG.warn("{} may not have been deleted", files, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
