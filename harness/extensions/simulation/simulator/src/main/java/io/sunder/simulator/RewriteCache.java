package io.sunder.simulator;

import io.sunder.simulator.kernel.Preemption;
import io.sunder.simulator.rewrite.Instrumentation;
import io.sunder.simulator.rewrite.JarRewriter;
import io.sunder.simulator.rewrite.JdkPatch;
import io.sunder.simulator.rewrite.MissingHookPointException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The patched JDK classes and the rewritten jars, in a directory that only the user can write to. They are derived from
 * other people's software on first use, and must not be distributed. A file's name is a checksum of all its inputs, so
 * several processes can share the directory. A damaged file is written again. Thread-safe.
 */
public final class RewriteCache {
    private static final Duration MAX_UNUSED_AGE = Duration.ofDays(14);

    /** A jar ends with its comment, which is the CRC-32C of all bytes before it, in hexadecimal. */
    private static final int SEAL_BYTES = 8;

    private final Path directory;
    private final Consumer<String> progress;
    private final String simulatorChecksum;

    @FunctionalInterface
    private interface Content {
        Map<String, byte[]> files() throws IOException;
    }

    /** Opens the cache, and deletes files that have not been used for two weeks. {@code progress} gets slow steps. */
    public RewriteCache(Path directory, Consumer<String> progress) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.progress = progress;
        this.simulatorChecksum = checksum(location(RewriteCache.class));
        long oldestMillis = Instant.now().minus(MAX_UNUSED_AGE).toEpochMilli();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, file -> file.toFile().lastModified() < oldestMillis)) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Returns the jar or the directory from which a class was loaded. */
    public static Path location(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the location of " + type + " is not a file", e);
        }
    }

    /**
     * Returns the jar for {@code --patch-module java.base}.
     *
     * @throws MissingHookPointException if the simulator does not support this build of the JDK
     */
    public Path patchedJdk(SimulatorJdk jdk) throws IOException {
        String key = jdk.version() + " " + Files.size(jdk.home().resolve("lib/modules"));
        return cached("java.base", key, "JDK " + jdk.version(), () -> JdkPatch.of(jdk.home()));
    }

    /**
     * Returns a rewritten jar for each jar or directory, in the same order.
     *
     * @param hookClasses see {@link JarRewriter}
     * @param preemptible selects the entries that get the sites of {@link Preemption}. A library that fills static
     *     caches under locks must not be selected: it would reach those sites only in the first simulation of a JVM.
     */
    public List<Path> rewritten(List<Path> classPath, List<Class<?>> hookClasses, Predicate<Path> preemptible)
            throws IOException {
        return rewritten(classPath, hookClasses, preemptible, Instrumentation.NONE);
    }

    /** Like {@link #rewritten(List, List, Predicate)}, but first instruments the preemptible entries. */
    public List<Path> rewritten(
            List<Path> classPath,
            List<Class<?>> hookClasses,
            Predicate<Path> preemptible,
            Instrumentation instrumentation)
            throws IOException {
        try {
            return classPath.parallelStream()
                    .map(entry -> preemptible.test(entry)
                            ? rewritten(entry, hookClasses, true, instrumentation)
                            : rewritten(entry, hookClasses, false, Instrumentation.NONE))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Path rewritten(
            Path entry, List<Class<?>> hookClasses, boolean preemptible, Instrumentation instrumentation) {
        JarRewriter rewriter = new JarRewriter(hookClasses, preemptible, instrumentation);
        String settings = preemptible + " " + rewriter.describeHooks() + instrumentation.key();
        try {
            String name = String.valueOf(entry.getFileName());
            return cached(
                    name.replaceFirst("\\.jar$", ""), checksum(entry) + settings, name, () -> rewriter.rewrite(entry));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path cached(String name, String key, String description, Content content) throws IOException {
        UUID digest = UUID.nameUUIDFromBytes((simulatorChecksum + key).getBytes(StandardCharsets.UTF_8));
        Path jar =
                directory.resolve(name + "-" + HexFormat.of().toHexDigits(digest.getLeastSignificantBits()) + ".jar");
        boolean exists = jar.toFile().setLastModified(Instant.now().toEpochMilli());
        if (!exists || !isIntact(jar)) {
            progress.accept("preparing " + description + " for simulation ("
                    + (exists ? jar + " is damaged" : "first use") + ")");
            Path draft = Files.createTempFile(directory, name, ".unfinished");
            try {
                write(draft, content.files());
                seal(draft);
                Files.move(draft, jar, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        }
        return jar;
    }

    /** Stores the files without compression, which makes both writing and class loading faster. */
    private static void write(Path jar, Map<String, byte[]> files) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            out.setComment(" ".repeat(SEAL_BYTES));
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                CRC32 checksum = new CRC32();
                checksum.update(file.getValue());
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setMethod(ZipEntry.STORED);
                entry.setSize(file.getValue().length);
                entry.setCrc(checksum.getValue());
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
    }

    private static void seal(Path jar) throws IOException {
        try (FileChannel file = FileChannel.open(jar, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long length = file.size() - SEAL_BYTES;
            file.write(sealOf(file.map(MapMode.READ_ONLY, 0, length)), length);
        }
    }

    /** The JVM verifies no checksum of a jar, and a power failure can leave any part of one unwritten. */
    private static boolean isIntact(Path jar) throws IOException {
        try (FileChannel file = FileChannel.open(jar)) {
            long length = file.size() - SEAL_BYTES;
            return length > 0
                    && sealOf(file.map(MapMode.READ_ONLY, 0, length))
                            .equals(file.map(MapMode.READ_ONLY, length, SEAL_BYTES));
        }
    }

    private static ByteBuffer sealOf(ByteBuffer content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return StandardCharsets.US_ASCII.encode(HexFormat.of().toHexDigits((int) checksum.getValue()));
    }

    /** Returns a checksum of a jar or of the files in a directory. It detects changes, not forgeries. */
    public static String checksum(Path jarOrDirectory) throws IOException {
        Map<String, byte[]> files = Files.isDirectory(jarOrDirectory)
                ? JarRewriter.read(jarOrDirectory)
                : Map.of("", Files.readAllBytes(jarOrDirectory));
        CRC32 first = new CRC32();
        CRC32C second = new CRC32C();
        files.forEach((name, content) -> {
            for (Checksum checksum : List.of(first, second)) {
                checksum.update(name.getBytes(StandardCharsets.UTF_8));
                checksum.update(content);
            }
        });
        return HexFormat.of().toHexDigits(first.getValue() << Integer.SIZE | second.getValue());
    }
}
