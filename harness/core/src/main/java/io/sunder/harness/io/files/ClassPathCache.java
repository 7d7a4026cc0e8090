package io.sunder.harness.io.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the resolved jars of a release, because Maven's resolver takes a second even without downloads. A cache file
 * has a format line followed by one absolute path per line. An entry with a missing jar counts as absent.
 */
public record ClassPathCache(Path cacheDirectory) {
    private static final Logger LOG = LoggerFactory.getLogger(ClassPathCache.class);
    private static final String FORMAT = "sunder-classpath/1";

    /** Returns the cached jars, or resolves and caches them. */
    public List<Path> get(String version, Supplier<List<Path>> resolver) {
        return read(version).orElseGet(() -> {
            List<Path> jars = resolver.get();
            write(version, jars);
            return jars;
        });
    }

    Optional<List<Path>> read(String version) {
        Path file = fileOf(version);
        if (!Files.isReadable(file)) {
            return Optional.empty();
        }
        try {
            List<String> lines = StateFile.text(file).orElse("").lines().toList();
            if (lines.size() < 2 || !lines.get(0).equals(FORMAT)) {
                return Optional.empty();
            }
            List<Path> jars = lines.stream().skip(1).map(Path::of).toList();
            return jars.stream().allMatch(Files::isReadable) ? Optional.of(jars) : Optional.empty();
        } catch (IOException | InvalidPathException e) {
            LOG.warn("cannot read {}; resolving the class path again: {}", file, e.toString());
            return Optional.empty();
        }
    }

    /** Replaces an entry atomically. A failure only slows the next start, so it is logged as a warning. */
    void write(String version, List<Path> jars) {
        Path directory = directory();
        StringBuilder lines = new StringBuilder(FORMAT).append('\n');
        jars.forEach(jar -> lines.append(jar).append('\n'));
        try {
            Files.createDirectories(directory);
            AtomicFile.write(fileOf(version), lines);
        } catch (IOException e) {
            LOG.warn("cannot cache the class path of kafka:{} in {}: {}", version, directory, e.toString());
        }
    }

    /** Returns the directory of the entries, which may not exist yet. */
    public Path directory() {
        return cacheDirectory.resolve("classpath");
    }

    private Path fileOf(String version) {
        return directory().resolve("kafka-" + version + ".txt");
    }
}
