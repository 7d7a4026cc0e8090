package io.sunder.harness.junit;

import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.io.files.ModuleClassPath;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.history.Compression;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * Runs simulations with the jars of the installation in {@code sunder.home}. This jar cannot: the simulator finds
 * Kafka's classes by their names, which are relocated here. A seed also holds only for one build, and this way it is
 * the build that {@code sunder replay} uses.
 */
final class InstalledSunder {
    /** The directory of the jars in a source checkout, and in an unpacked release. */
    private static final List<String> LIBRARIES = List.of("harness/distribution/target/sunder/lib", "lib");

    private static final String ENTRY = "io.sunder.extension.simulation.SimulationEntry";

    /** Never closed, because it keeps the warm workers for the next test. */
    private static @Nullable InstalledSunder shared;

    private final ClassLoader loader;
    private final Method entry;

    private InstalledSunder(Path home) {
        loader = new URLClassLoader(jars(home), ClassLoader.getPlatformClassLoader());
        try {
            entry = loader.loadClass(ENTRY).getMethod("run", String.class, Duration.class, Path.class);
        } catch (ReflectiveOperationException e) {
            throw new ExtensionConfigurationException(home + " has another version of Sunder than sunder-junit", e);
        }
    }

    /** Returns the installation, or throws {@link ExtensionConfigurationException} if it cannot be used. */
    static synchronized InstalledSunder get() {
        if (!Compression.hasZstd()) {
            throw new ExtensionConfigurationException("a simulation writes its files with zstd, which is not on the"
                    + " class path; add org.apache.kafka:kafka-clients or com.github.luben:zstd-jni to your tests");
        }
        if (shared == null) {
            shared = new InstalledSunder(
                    Path.of(System.getProperty("sunder.home", "")).toAbsolutePath());
        }
        return shared;
    }

    static URL[] jars(Path home) {
        for (String directory : LIBRARIES) {
            File[] jars = home.resolve(directory).toFile().listFiles((parent, name) -> name.endsWith(".jar"));
            if (jars != null && Stream.of(jars).anyMatch(jar -> jar.getName().startsWith("sunder-core-"))) {
                Stream<File> additional = Stream.of(System.getenv()
                                .getOrDefault("SUNDER_CLASSPATH", "")
                                .split(File.pathSeparator, -1))
                        .filter(entry -> !entry.isEmpty())
                        .map(File::new);
                return Stream.of(Stream.of(jars).sorted(), additional, ownExtensions())
                        .flatMap(files -> files)
                        .map(jar -> url(jar.toPath()))
                        .toArray(URL[]::new);
            }
        }
        throw new ExtensionConfigurationException("a simulation needs an installation of Sunder, but there is none in "
                + home + "; set the system property sunder.home to an unpacked release or a built checkout");
    }

    /** Returns the jars or directories of the user's extensions on the test's class path. */
    private static Stream<File> ownExtensions() {
        return Extensions.all().stream()
                .filter(extension -> !BundledExtensions.contains(extension.name()))
                .map(extension -> ModuleClassPath.location(extension.getClass()).toFile());
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(jar + " has no URL", e);
        }
    }

    /**
     * Simulates a run to its end.
     *
     * @throws InvocationTargetException with the failure of the run
     */
    void simulate(RunSettings settings, RunDirectory directory) throws InvocationTargetException {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            String scenario = ScenarioWriter.portable(settings.scenario()).text();
            entry.invoke(null, scenario, settings.readyTimeout(), directory.path());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(entry + " is not public", e);
        } finally {
            thread.setContextClassLoader(original);
        }
    }
}
