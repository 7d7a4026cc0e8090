package io.sunder.extension.simulation.runtime;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.simulator.SimulatorJdk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where workers run: on this machine if it has Linux's {@code /proc} and the JDK, and otherwise in containers.
 */
public final class WorkerHosts {
    /** The environment variable that names the workers' image. If it is set, they always run in containers. */
    public static final String IMAGE_VARIABLE = "SUNDER_IMAGE_SIMULATION";

    public static final String DEFAULT_IMAGE = "eclipse-temurin:" + SimulatorJdk.FEATURE + "-jdk";

    private static @Nullable WorkerHost chosen;

    private WorkerHosts() {}

    /** Returns the host of this JVM's workers, or throws a {@link ClusterException} that says what to install. */
    public static synchronized WorkerHost get() {
        if (chosen == null) {
            chosen = choose();
        }
        return chosen;
    }

    private static WorkerHost choose() {
        String image = System.getenv().getOrDefault(IMAGE_VARIABLE, "");
        if (!image.isBlank()) {
            return new ContainerWorkerHost(image, IMAGE_VARIABLE + " is set");
        }
        if (!Files.isDirectory(Path.of("/proc/self/fd"))) {
            return new ContainerWorkerHost(DEFAULT_IMAGE, "this machine lacks the /proc of Linux");
        }
        Optional<SimulatorJdk> jdk = SimulatorJdk.find();
        return jdk.isPresent()
                ? new LocalWorkerHost(jdk.get())
                : new ContainerWorkerHost(DEFAULT_IMAGE, SimulatorJdk.advice());
    }

    /** Returns why nothing can be simulated, if that is so. It may pull the workers' image. */
    public static Optional<String> obstacle(ClusterProgress progress) {
        try {
            get().requireJdk(progress);
            return Optional.empty();
        } catch (ClusterException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns how many simulations can run at a time. Without a host, the first of them reports what is missing. */
    public static int parallelism() {
        try {
            return get().parallelism();
        } catch (ClusterException e) {
            return 1;
        }
    }
}
