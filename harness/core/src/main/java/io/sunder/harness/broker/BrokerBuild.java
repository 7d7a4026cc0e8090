package io.sunder.harness.broker;

import io.sunder.harness.io.files.ClusterException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;

/** Has the launcher of a checkout build the built-in broker when it is first needed. Most users never need it. */
final class BrokerBuild {
    private static boolean upToDate;

    private BrokerBuild() {}

    /**
     * Builds the broker if its sources have changed. Does nothing in a release, or if the launcher did not start this
     * JVM.
     *
     * @throws ClusterException if the build fails
     */
    static synchronized void update() {
        Path home = Path.of(System.getProperty("sunder.home", ""));
        if (upToDate || System.getProperty("sunder.script") == null || !Files.exists(home.resolve("pom.xml"))) {
            return;
        }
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
        upToDate = true;
    }
}
