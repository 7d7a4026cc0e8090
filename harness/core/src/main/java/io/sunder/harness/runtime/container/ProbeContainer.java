package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.runtime.container.Leftovers.RunLabels;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs one short command in a container without a network, to find out before a run whether an image supports it. */
record ProbeContainer(DockerDaemon daemon, String image) {
    /**
     * Returns the command's combined output, and removes the container.
     *
     * @param preparation copies files into the container before it starts
     * @throws ClusterException if the command cannot be started
     */
    String run(List<String> command, Map<String, String> environment, Consumer<ContainerFiles> preparation) {
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode("none")
                .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE));
        List<String> variables = environment.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
        String id = daemon.call(
                        "create a container from image " + image,
                        docker -> docker.createContainerCmd(image)
                                .withLabels(RunLabels.of("sunder-probe").asMap())
                                .withHostConfig(host)
                                .withUser("0:0")
                                .withEnv(variables)
                                .withEntrypoint(command))
                .getId();
        try {
            preparation.accept(new ContainerFiles(daemon, id));
            daemon.call("start " + command.get(0) + " in image " + image, docker -> docker.startContainerCmd(id));
            return daemon.outputOf(id);
        } finally {
            Leftovers.removeContainer(daemon, id);
        }
    }
}
