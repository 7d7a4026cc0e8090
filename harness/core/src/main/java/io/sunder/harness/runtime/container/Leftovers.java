package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.command.ListVolumesResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.runtime.process.ProcessIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Removes the containers, networks and volumes of runs, identified by their labels. */
public final class Leftovers {
    /**
     * The labels on a run's containers, networks and volumes.
     *
     * @param run the unique name of the run
     * @param pidScope the host name and, on Linux, the pid namespace of the harness; a daemon may serve harnesses that
     *     cannot see each other
     * @param harness the process that created the resources
     */
    public record RunLabels(String run, String pidScope, ProcessIdentity harness) {
        /** The label with the run's name. */
        public static final String RUN = "io.sunder.run";

        private static final String PID_SCOPE = "io.sunder.harness.place";
        private static final String PID = "io.sunder.harness.pid";
        private static final String START = "io.sunder.harness.start";
        private static final Path PID_NAMESPACE = Path.of("/proc/self/ns/pid");

        /** Returns the labels for a run of this process. */
        public static RunLabels of(String run) {
            return new RunLabels(run, currentPidScope(), ProcessIdentity.ofThisProcess());
        }

        /** Parses labels; empty if they are incomplete. */
        static Optional<RunLabels> parse(Map<String, String> labels) {
            String pid = labels.getOrDefault(PID, "");
            String start = labels.getOrDefault(START, "");
            if (!labels.containsKey(RUN)
                    || !labels.containsKey(PID_SCOPE)
                    || !pid.matches("[0-9]{1,18}")
                    || start.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(new RunLabels(
                    labels.get(RUN), labels.get(PID_SCOPE), new ProcessIdentity(Long.parseLong(pid), start)));
        }

        /** Returns the labels in the form that Docker's API takes. */
        public Map<String, String> asMap() {
            return Map.of(RUN, run, PID_SCOPE, pidScope, PID, Long.toString(harness.pid()), START, harness.start());
        }

        /** Returns whether the harness is known to have exited. */
        boolean isAbandoned() {
            return pidScope.equals(currentPidScope()) && !harness.isAlive();
        }

        private static String currentPidScope() {
            try {
                String namespace = Files.isSymbolicLink(PID_NAMESPACE)
                        ? Files.readSymbolicLink(PID_NAMESPACE).toString()
                        : "";
                return hostName() + " " + namespace;
            } catch (IOException e) {
                throw new ClusterException("cannot read this process's pid namespace: " + e, e);
            }
        }

        private static String hostName() {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException e) {
                // The host name is not resolvable. Any constant name will do.
                return "localhost";
            }
        }
    }

    private Leftovers() {}

    /** Removes the resources of all runs whose harness has exited, and returns a message for each resource. */
    public static List<String> remove(DockerDaemon daemon) {
        List<String> lines = new ArrayList<>();
        for (Container container : containers(daemon, RunLabels.RUN)) {
            abandoned(container.getLabels()).ifPresent(labels -> {
                removeContainer(daemon, container.getId());
                lines.add(removed("container " + container.getNames()[0].substring(1), labels));
            });
        }
        for (Network network : networks(daemon, RunLabels.RUN)) {
            abandoned(network.getLabels()).ifPresent(labels -> {
                removeNetwork(daemon, network.getId());
                lines.add(removed("network " + network.getName(), labels));
            });
        }
        for (InspectVolumeResponse volume : volumes(daemon, RunLabels.RUN)) {
            abandoned(volume.getLabels()).ifPresent(labels -> {
                removeVolume(daemon, volume.getName());
                lines.add(removed("volume " + volume.getName(), labels));
            });
        }
        return lines;
    }

    private static String removed(String resource, RunLabels labels) {
        return "removed " + resource + ", left behind by a harness (pid "
                + labels.harness().pid() + ") that has exited";
    }

    private static List<Container> containers(DockerDaemon daemon, String label) {
        return daemon.call(
                "list containers",
                docker -> docker.listContainersCmd().withShowAll(true).withLabelFilter(List.of(label)));
    }

    private static List<Network> networks(DockerDaemon daemon, String label) {
        return daemon.call("list networks", docker -> docker.listNetworksCmd().withFilter("label", List.of(label)));
    }

    private static List<InspectVolumeResponse> volumes(DockerDaemon daemon, String label) {
        ListVolumesResponse response =
                daemon.call("list volumes", docker -> docker.listVolumesCmd().withFilter("label", List.of(label)));
        return Objects.requireNonNullElse(response.getVolumes(), List.of());
    }

    /** Removes every container, network and volume of one run, even if its harness is alive. */
    public static void removeRun(DockerDaemon daemon, String run) {
        String label = RunLabels.RUN + "=" + run;
        containers(daemon, label).parallelStream().forEach(container -> removeContainer(daemon, container.getId()));
        networks(daemon, label).forEach(network -> removeNetwork(daemon, network.getId()));
        volumes(daemon, label).forEach(volume -> removeVolume(daemon, volume.getName()));
    }

    private static Optional<RunLabels> abandoned(@Nullable Map<String, String> labels) {
        return Optional.ofNullable(labels).flatMap(RunLabels::parse).filter(RunLabels::isAbandoned);
    }

    /** Force-removes a container and its volumes. Has no effect if it is already removed or being removed. */
    public static void removeContainer(DockerDaemon daemon, String id) {
        try {
            daemon.client()
                    .removeContainerCmd(id)
                    .withForce(true)
                    .withRemoveVolumes(true)
                    .exec();
        } catch (NotFoundException | ConflictException e) {
            // Already removed, or being removed by another run.
        } catch (DockerException e) {
            throw daemon.failure("remove container " + id, e);
        }
    }

    /** Removes a network, unless another run has already removed it. */
    public static void removeNetwork(DockerDaemon daemon, String id) {
        daemon.callIfExists("remove network " + id, docker -> docker.removeNetworkCmd(id));
    }

    /** Removes an unused volume if it exists. */
    private static void removeVolume(DockerDaemon daemon, String name) {
        daemon.callIfExists("remove volume " + name, docker -> docker.removeVolumeCmd(name));
    }
}
