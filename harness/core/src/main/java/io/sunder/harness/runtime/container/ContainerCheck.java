package io.sunder.harness.runtime.container;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.runtime.ImageSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Tests that the harness can start a container and reach it, in the same way as a run. */
public final class ContainerCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ContainerCheck() {}

    /**
     * Starts a link engine, sends a request to its mapped port, and removes it. A missing image is pulled, without
     * retries.
     *
     * @throws ClusterException if any step fails
     */
    public static void run(DockerDaemon daemon, ImageSettings settings, ClusterProgress progress) {
        daemon.requireConsentToPublish(System.getenv());
        ImageFinder finder =
                new ImageFinder(ImageSource.of(daemon, Optional.of(progress)).withoutRetries());
        String image = finder.javaImages(settings).get(0);
        try (RunNetwork network = RunNetwork.create(daemon)) {
            // The first address belongs to the gateway.
            ShellContainer container =
                    network.container(image, "check", network.subnet().address(2));
            new EngineContainer(container, List.of(), 0).awaitReady(TIMEOUT);
        }
    }
}
