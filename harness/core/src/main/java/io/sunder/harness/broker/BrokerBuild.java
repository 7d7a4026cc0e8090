package io.sunder.harness.broker;

import io.sunder.harness.error.ClusterException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Has the launcher of a checkout build the built-in broker when it is first needed. Most users never need it. */
final class BrokerBuild {
    private static @Nullable Path library;

    private BrokerBuild() {}

    /**
     * Builds the broker if its sources have changed, and returns the directory of its jars. The launcher keeps that
     * directory unchanged until this JVM exits.
     *
     * @return empty in a release, or if the launcher did not start this JVM
     * @throws ClusterException if the build fails
     */
    static synchronized Optional<Path> library() {
        Path home = Path.of(System.getProperty("sunder.home", ""));
        if (library == null && System.getProperty("sunder.script") != null && Files.exists(home.resolve("pom.xml"))) {
            library = build(home);
        }
        return Optional.ofNullable(library);
    }

    private static Path build(Path home) {
        ProcessBuilder launcher = new ProcessBuilder(
                        "/bin/sh", home.resolve("sunder").toString(), "broker", "--build")
                .redirectError(Redirect.INHERIT);
        Process build = ClusterException.wrapIo("the built-in broker cannot be built", launcher::start);
        try {
            if (build.waitFor() != 0) {
                throw new ClusterException("the built-in broker cannot be built; see above");
            }
        } catch (InterruptedException e) {
            build.descendants().forEach(ProcessHandle::destroy);
            throw ClusterException.interrupted("building the built-in broker", e);
        }
        byte[] output =
                ClusterException.wrapIo("the built-in broker cannot be found", build.getInputStream()::readAllBytes);
        return Path.of(new String(output, StandardCharsets.UTF_8).strip());
    }
}
