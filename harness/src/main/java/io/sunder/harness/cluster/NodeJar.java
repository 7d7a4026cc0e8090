package io.sunder.harness.cluster;

import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.WholeFile;
import io.sunder.histories.history.IoReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Puts the classes that begin a node into a jar by themselves. Nodes must not see the harness's own libraries, which clash with
 * Kafka's, and a class data archive accepts only jars, no directories, with the modification time it was made with; so
 * the jar is named by its content and never written twice.
 */
public final class NodeJar {
    /** The main class of a node, by name: the harness itself never loads it. */
    public static final String MAIN_CLASS = "io.sunder.harness.node.NodeMain";

    private static final String CLOCK_TELLER = "io.sunder.harness.node.ClockTeller";
    private static final String COVERAGE_TELLER = "io.sunder.harness.node.CoverageTeller";

    private NodeJar() {}

    static synchronized Path in(Path cacheDirectory) {
        byte[] content = content();
        CRC32 sum = new CRC32();
        sum.update(content);
        Path jar = cacheDirectory.resolve("launcher-" + Long.toHexString(sum.getValue()) + ".jar");
        try {
            if (!Files.exists(jar)) {
                WholeFile.write(jar, content);
            }
            return jar;
        } catch (IOException e) {
            throw new ClusterException(
                    "the nodes' launcher can't be written to " + cacheDirectory + ": " + IoReason.of(e), e);
        }
    }

    /** The jar itself. */
    public static byte[] content() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : List.of(CLOCK_TELLER, COVERAGE_TELLER, MAIN_CLASS)) {
                String file = name.replace('.', '/') + ".class";
                ZipEntry entry = new ZipEntry(file);
                entry.setTimeLocal(LocalDateTime.of(1980, 1, 1, 0, 0));
                zip.putNextEntry(entry);
                zip.write(classFile(file));
                zip.closeEntry();
            }
        } catch (IOException e) {
            throw new ClusterException("the nodes' launcher can't be put together: " + IoReason.of(e), e);
        }
        return bytes.toByteArray();
    }

    private static byte[] classFile(String name) throws IOException {
        try (InputStream in = NodeJar.class.getClassLoader().getResourceAsStream(name)) {
            if (in == null) {
                throw new ClusterException("the harness is incomplete: " + name + " is missing from its class path");
            }
            return in.readAllBytes();
        }
    }
}
