package io.sunder.harness.run.plan;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.yaml.ScenarioException;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.harness.runtime.container.ImageFinder;
import io.sunder.harness.runtime.container.ImageRequest;
import io.sunder.harness.runtime.container.Images;
import io.sunder.harness.runtime.container.UnsupportedImageException;
import java.util.Optional;
import java.util.function.Function;

/** The container daemon for a run in containers, and its images, all of which are present. */
public record ContainerPlan(DockerDaemon daemon, Images images) {
    /**
     * Chooses the runtime, and prints the choice unless local processes were requested.
     *
     * @return the plan for a run in containers, or empty for local processes
     * @throws ClusterException if containers were requested but are unavailable
     * @throws ScenarioException if containers were requested but do not support a fault
     */
    public static Optional<ContainerPlan> of(RunSettings settings, Console console) {
        if (settings.cluster().target().existingCluster().isPresent()) {
            return Optional.empty();
        }
        return switch (settings.containers().runtime()) {
            case PROCESS, SIMULATION -> Optional.empty();
            case DOCKER -> Optional.of(required(settings, console));
            case AUTO ->
                settings.engine() instanceof LinkEngine.Container
                        ? Optional.of(required(settings, console))
                        : ifAvailable(settings, console);
        };
    }

    private static ContainerPlan required(RunSettings settings, Console console) {
        try {
            return connect(settings, daemon -> ImageFinder.pulling(daemon, console::progress), "", console);
        } catch (UnsupportedImageException e) {
            throw new ScenarioException(settings.scenario().name(), "cannot be run in containers: " + e.getMessage());
        }
    }

    private static Optional<ContainerPlan> ifAvailable(RunSettings settings, Console console) {
        try {
            String reason = ", since a daemon is available and has these images";
            return Optional.of(connect(settings, ImageFinder::withoutPulling, reason, console));
        } catch (ClusterException | UnsupportedImageException e) {
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            console.print("runtime   process, since " + reason);
            return Optional.empty();
        }
    }

    /** Connects to the daemon, finds the images, and prints the choice followed by {@code reason}. */
    private static ContainerPlan connect(
            RunSettings settings, Function<DockerDaemon, ImageFinder> finder, String reason, Console console) {
        ClusterSpec cluster = settings.cluster();
        ImageRequest request = new ImageRequest(
                cluster.target(),
                cluster.faultSupport(),
                settings.engine().inContainers(),
                settings.containers().images());
        DockerDaemon daemon = DockerDaemon.connect();
        Images images = finder.apply(daemon).find(request, console::note);
        console.print("runtime   docker: " + daemon.version() + ", " + images.describe() + reason);
        if (!daemon.publishedHost().isLoopback()) {
            console.note("the ports of the brokers and the link engines are open on all addresses of "
                    + daemon.publishedHost().name());
        }
        return new ContainerPlan(daemon, images);
    }
}
