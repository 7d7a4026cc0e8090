package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.PruneType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what a killed harness has left behind, on whichever machine it ran. Its running containers remove themselves
 * (see {@link ShellContainer}), but not its networks, its volumes, or a container that it was about to start.
 */
public final class Leftovers {
    /** The label of all containers, networks and volumes of a run. Its value is the run's name. */
    public static final String RUN = "io.sunder.run";

    private static final Logger LOG = LoggerFactory.getLogger(Leftovers.class);

    /** A live harness starts a container, and uses a network, right after creating it. */
    static final Duration MIN_AGE = Duration.ofMinutes(5);

    private Leftovers() {}

    static Map<String, String> labels(String run) {
        return Map.of(
                RUN,
                run,
                "io.sunder.harness.pid",
                Long.toString(ProcessHandle.current().pid()));
    }

    /** Removes the unused containers and networks of at least some age, and the volumes of runs without a network. */
    static void remove(DockerDaemon daemon, Duration minAge) {
        DockerClient docker = daemon.client();
        try {
            for (PruneType type : List.of(PruneType.CONTAINERS, PruneType.NETWORKS)) {
                docker.pruneCmd(type)
                        .withLabelFilter(RUN)
                        .withUntilFilter(minAge.toSeconds() + "s")
                        .exec();
            }
            List<InspectVolumeResponse> volumes = docker.listVolumesCmd()
                    .withFilter("label", List.of(RUN))
                    .exec()
                    .getVolumes();
            for (InspectVolumeResponse volume : Objects.requireNonNullElse(volumes, List.<InspectVolumeResponse>of())) {
                List<String> run = List.of(RUN + "=" + volume.getLabels().get(RUN));
                if (docker.listNetworksCmd().withFilter("label", run).exec().isEmpty()) {
                    docker.removeVolumeCmd(volume.getName()).exec();
                }
            }
        } catch (DockerException e) {
            // Another run may be doing the same.
            LOG.info("the leftovers of earlier runs were not all removed: {}", e.getMessage());
        }
    }
}
