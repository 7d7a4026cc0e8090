package io.sunder.harness.run.directory;

import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.harness.scenario.ScenarioWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.commons.io.function.IOConsumer;
import org.slf4j.LoggerFactory;

/**
 * Erases a run's secrets from the files that nodes, clients and applications have written into its directory, such as
 * logs and metadata segments. Sunder's own files are masked when they are written. Closing it erases, and so does the
 * exit of the JVM while it is open.
 */
public final class RunSecrets implements AutoCloseable {
    /** A shorter value would match unrelated data. */
    private static final int MIN_LENGTH = 6;

    private static final int MAX_CONFIGURATION_BYTES = 1 << 20;

    // Positions in a record batch of Kafka. Its checksum covers everything from the attributes on.
    private static final int BATCH_LENGTH = 8;
    private static final int BATCH_CHECKSUM = 17;
    private static final int BATCH_ATTRIBUTES = 21;

    private final Runnable erasure;
    private final Thread atExit;

    public RunSecrets(RunDirectory directory, Scenario scenario) {
        erasure = () -> erase(directory, scenario);
        atExit = new Thread(erasure, "erase-secrets");
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    @Override
    public void close() {
        erasure.run();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            return; // The JVM is exiting.
        }
    }

    /** Erases the secrets now. A file that cannot be changed is only logged. */
    public static void erase(RunDirectory directory, Scenario scenario) {
        Set<String> secrets = new HashSet<>();
        Map<String, String> masked = ScenarioWriter.settings(ScenarioSecrets.masked(scenario));
        ScenarioWriter.settings(scenario)
                .forEach((name, value) ->
                        secrets.addAll(SecretSettings.hidden(value, masked.getOrDefault(name, value))));
        String known = masked.toString();
        secrets.addAll(SecretSettings.referencedBy(known, System.getenv()));
        forEachFile(directory.nodes(), 2, file -> secrets.addAll(maskConfiguration(file)));
        // A value that the saved scenario shows anyway, such as the name of a topic, is not worth the evidence.
        List<byte[]> values = secrets.stream()
                .filter(secret -> secret.length() >= MIN_LENGTH && !known.contains(secret))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(secret -> secret.getBytes(StandardCharsets.UTF_8))
                .toList();
        if (!values.isEmpty()) {
            forEachFile(directory.path(), Integer.MAX_VALUE, file -> overwrite(file, values));
            if (Files.isSymbolicLink(directory.nodes())) {
                forEachFile(directory.nodes(), Integer.MAX_VALUE, file -> overwrite(file, values));
            }
        }
    }

    /** Follows no link below the root, since an application's data may link to the user's files. */
    private static void forEachFile(Path root, int depth, IOConsumer<Path> action) {
        if (!Files.isDirectory(root)) {
            return;
        }
        try (Stream<Path> files = Files.find(root.toRealPath(), depth, (_, file) -> file.isRegularFile())) {
            files.forEach(file -> {
                try {
                    action.accept(file);
                } catch (IOException e) {
                    LoggerFactory.getLogger(RunSecrets.class).warn("{} may contain a secret", file, e);
                }
            });
        } catch (IOException | UncheckedIOException e) {
            LoggerFactory.getLogger(RunSecrets.class).warn("{} may contain a secret", root, e);
        }
    }

    /** Masks a file that the program of a target file has read or generated, and returns its secrets. */
    private static Set<String> maskConfiguration(Path file) throws IOException {
        if (file.toString().endsWith(".log") || Files.size(file) > MAX_CONFIGURATION_BYTES) {
            return Set.of();
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        String masked = text.contains("\0") ? text : SecretSettings.maskedFile(text);
        if (!masked.equals(text)) {
            AtomicFile.writePrivately(file, masked);
        }
        return SecretSettings.hidden(text, masked);
    }

    /** Keeps the size of the file, and the validity of its record batches, which are dumped later. */
    private static void overwrite(Path file, List<byte[]> secrets) throws IOException {
        if (NodeData.isIndex(file) || file.toString().matches(".*\\.(zst|gz)")) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                Arena arena = Arena.ofConfined()) {
            long size = Math.min(channel.size(), Integer.MAX_VALUE - 8);
            ByteBuffer rest =
                    channel.map(FileChannel.MapMode.READ_WRITE, 0, size, arena).asByteBuffer();
            while (rest.limit() > BATCH_ATTRIBUTES) {
                long end = BATCH_LENGTH + Integer.BYTES + (long) rest.getInt(BATCH_LENGTH);
                if (end <= BATCH_ATTRIBUTES || end > rest.limit()) {
                    break;
                }
                ByteBuffer content = rest.slice(BATCH_ATTRIBUTES, (int) end - BATCH_ATTRIBUTES);
                if (checksum(content) != rest.getInt(BATCH_CHECKSUM)) {
                    break;
                }
                if (overwrite(content, secrets)) {
                    rest.putInt(BATCH_CHECKSUM, checksum(content));
                }
                rest = rest.slice((int) end, rest.limit() - (int) end);
            }
            overwrite(rest, secrets);
        }
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.duplicate());
        return (int) checksum.getValue();
    }

    /** Replaces each byte of each secret by an asterisk, and returns whether there was any. */
    private static boolean overwrite(ByteBuffer bytes, List<byte[]> secrets) {
        boolean found = false;
        for (byte[] secret : secrets) {
            for (int at = 0; at <= bytes.limit() - secret.length; at++) {
                if (bytes.get(at) == secret[0] && bytes.slice(at, secret.length).equals(ByteBuffer.wrap(secret))) {
                    bytes.put(at, "*".repeat(secret.length).getBytes(StandardCharsets.UTF_8));
                    found = true;
                }
            }
        }
        return found;
    }
}
