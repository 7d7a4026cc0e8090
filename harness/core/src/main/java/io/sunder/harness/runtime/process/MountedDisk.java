package io.sunder.harness.runtime.process;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.NodeDisk;
import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A size-limited tmpfs mounted over a node's data directory, in a private mount namespace. This needs no root access if
 * the kernel allows unprivileged user namespaces. An idle keeper process preserves the namespace and its data while the
 * node is down, and exits when this JVM does.
 */
record MountedDisk(Node node, Process keeper, Path data) implements NodeDisk, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MountedDisk.class);

    /** Exits when its standard input is closed. Ignores Ctrl-C, which is meant for the harness. */
    private static final String KEEPER = """
            trap '' INT HUP QUIT
            mount -t tmpfs -o size="$1",mode=755 sunder-disk "$2" || exit 1
            echo mounted
            exec cat >/dev/null
            """;

    private static final String BALLAST = ".sunder-ballast";
    private static final int BLOCK_BYTES = 64 * 1024;
    private static final int COPY_TIMEOUT_SECONDS = 30;

    /** Mounts a disk over {@code data}, or throws {@link ClusterException} with the unmet requirements. */
    static MountedDisk mount(Node node, Path data, long bytes) {
        String size = Long.toString(bytes);
        List<String> command =
                List.of("unshare", "-U", "-r", "-m", "/bin/sh", "-c", KEEPER, "sunder-disk", size, data.toString());
        try {
            Process keeper =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String line = keeper.inputReader(StandardCharsets.UTF_8).readLine();
            if (!"mounted".equals(line)) {
                keeper.destroyForcibly();
                throw mountFailure(data, line == null ? "unshare exited without output" : line);
            }
            return new MountedDisk(node, keeper, data);
        } catch (IOException e) {
            throw mountFailure(data, String.valueOf(e.getMessage()));
        }
    }

    private static ClusterException mountFailure(Path data, String reason) {
        return new ClusterException("cannot mount a size-limited disk at " + data
                + ", which the fault disk-full needs: " + reason
                + "; this requires Linux, unshare and nsenter (util-linux), and a kernel that lets this"
                + " user create namespaces (see sysctl kernel.unprivileged_userns_clone, user.max_user_namespaces, and"
                + " kernel.apparmor_restrict_unprivileged_userns)");
    }

    /** Returns the command prefix that runs a program in the disk's namespace. */
    List<String> commandPrefix() {
        String pid = Long.toString(keeper.pid());
        return List.of("nsenter", "--target", pid, "--user", "--mount", "--preserve-credentials", "--");
    }

    /** Returns the path of the disk as seen from outside the namespace. */
    Path files() {
        return Path.of("/proc", Long.toString(keeper.pid()), "root").resolve(data.subpath(0, data.getNameCount()));
    }

    @Override
    public void fill() {
        ClusterException.wrapIo("the disk of " + node + " cannot be filled", () -> {
            write();
            // The broker may have freed a little space in the meantime.
            if (freeBytes() > BLOCK_BYTES) {
                throw new IOException(freeBytes() + " bytes are still free at " + data);
            }
        });
    }

    /** Writes until the disk is full. */
    private void write() throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        try (OutputStream ballast =
                Files.newOutputStream(files().resolve(BALLAST), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long left = freeBytes() + BLOCK_BYTES; left > 0; left -= BLOCK_BYTES) {
                ballast.write(block);
            }
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException full) {
            LOG.info("the disk at {} is full: {}", data, full.getMessage());
        }
    }

    @Override
    public void free() {
        Path ballast = files().resolve(BALLAST);
        ClusterException.wrapIo("the disk of " + node + " cannot be freed", () -> Files.deleteIfExists(ballast));
    }

    private long freeBytes() {
        return files().toFile().getUsableSpace();
    }

    /** Copies the files to the real data directory and unmounts the disk. */
    @Override
    public void close() {
        try {
            if (keeper.isAlive()) {
                free();
                Process copy = new ProcessBuilder("cp", "-a", "--sparse=always", files() + "/.", data.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                if (!copy.waitFor(COPY_TIMEOUT_SECONDS, TimeUnit.SECONDS) || copy.exitValue() != 0) {
                    copy.destroyForcibly();
                    LOG.warn("{} may be missing some of the node's data", data);
                }
            }
        } catch (IOException | ClusterException e) {
            LOG.warn("the node's data could not be copied to {}: {}", data, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            keeper.destroyForcibly();
        }
    }
}
