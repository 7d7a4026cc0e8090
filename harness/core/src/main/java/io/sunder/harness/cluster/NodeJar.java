package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32;

/**
 * The jar of {@code sunder-node}, which runs in a broker's JVM. It is embedded as a resource, so that shading does not
 * change it. A class data archive accepts only jars with unchanged modification times, so the jar is named by its
 * checksum and written only once.
 */
public final class NodeJar {
    /** The name of a node's main class. The harness never loads it. */
    public static final String MAIN_CLASS = "io.sunder.harness.node.NodeMain";

    /** The name of the brokers' plug-in for the {@link RemoteStore}. The harness never loads it. */
    static final String REMOTE_STORAGE_CLASS = "io.sunder.harness.node.FaultyRemoteStorage";

    private static final String RESOURCE = "/META-INF/sunder/sunder-node.jar";

    private NodeJar() {}

    /** Returns the jar in the cache directory, and writes it if it is missing or damaged. */
    public static synchronized Path in(Path cacheDirectory) {
        byte[] content = content();
        CRC32 sum = new CRC32();
        sum.update(content);
        Path jar = cacheDirectory.resolve("launcher-" + Long.toHexString(sum.getValue()) + ".jar");
        ClusterException.wrapIo("cannot write the node launcher to " + cacheDirectory, () -> {
            if (!Files.exists(jar) || !Arrays.equals(Files.readAllBytes(jar), content)) {
                AtomicFile.write(jar, content);
            }
        });
        return jar;
    }

    /** Returns the bytes of the jar. */
    public static byte[] content() {
        try (InputStream in = NodeJar.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new ClusterException(
                        "the harness is incomplete: " + RESOURCE + " is missing; build it with Maven");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new ClusterException("cannot read the node launcher: " + IoReason.of(e), e);
        }
    }
}
