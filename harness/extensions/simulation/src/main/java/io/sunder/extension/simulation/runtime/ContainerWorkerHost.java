package io.sunder.extension.simulation.runtime;

import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.ModuleClassPath;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.harness.runtime.container.ImageFinder;
import io.sunder.harness.runtime.container.RunContainer;
import io.sunder.harness.runtime.container.ShellContainer;
import io.sunder.simulator.RewriteCache;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.simulator.SimulatorJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;

/**
 * Runs each worker in a container without a network. The harness rewrites the jars, and the image's JDK patches itself.
 */
final class ContainerWorkerHost implements WorkerHost {
    private static final String VOLUME = "sunder-simulation-cache";

    private final DockerDaemon daemon;
    private final String image;
    private final String reason;

    /** Connects to the engine. {@code reason} says why workers are not local processes. */
    ContainerWorkerHost(String image, String reason) {
        this.image = image;
        this.reason = reason;
        try {
            this.daemon = DockerDaemon.connect();
        } catch (ClusterException e) {
            throw new ClusterException(
                    "simulation needs either Linux with a JDK " + SimulatorJdk.FEATURE + " (" + reason
                            + "), or an installed container engine such as Docker or Podman (" + e.getMessage() + ")",
                    e);
        }
    }

    @Override
    public String describe() {
        return "a container of " + image + " on " + daemon.version();
    }

    @Override
    public void announce(Console console) {
        console.print("runtime   simulation in " + describe() + ", since " + reason);
    }

    @Override
    public int parallelism() {
        return WorkerTuning.parallelism(daemon.machine());
    }

    @Override
    public Optional<String> missingDownload() {
        return ImageFinder.withoutPulling(daemon).has(image) ? Optional.empty() : Optional.of("the image " + image);
    }

    @Override
    public void requireJdk(ClusterProgress progress) {
        presentImage(progress);
    }

    private String presentImage(ClusterProgress progress) {
        try {
            return ImageFinder.pulling(daemon, progress).require(image);
        } catch (ClusterException e) {
            throw unusableImage(
                    String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private static ClusterException unusableImage(String problem) {
        return new ClusterException(problem + "; set " + WorkerHosts.IMAGE_VARIABLE + " to another image with a JDK "
                + SimulatorJdk.FEATURE);
    }

    @Override
    public Jvm prepare(RewriteCache cache, List<Path> classPath, ClusterProgress progress) {
        List<Path> simulator = ModuleClassPath.of("sunder-simulator");
        List<String> command = new ArrayList<>(List.of(
                "java", "-cp", StringUtils.join(simulator, ':'), SimulatorJvm.class.getName(), FileMirror.CACHE));
        classPath.forEach(jar -> command.add(jar.toString()));
        try (ShellContainer container = newContainer(progress)) {
            container.start();
            new FileMirror(container).update(simulator, directory -> false);
            CommandOutput output = container.run(ShellContainer.quoted(command) + " >/tmp/command");
            if (output.status() != 0) {
                throw unusableImage("the simulator cannot run in the image " + image + ": " + output.text());
            }
            List<String> lines = container.require("cat /tmp/command").lines().toList();
            return new Jvm(lines.get(0), lines.subList(1, lines.size()));
        }
    }

    @Override
    public WorkerProcess start(WorkerTask task, Path log) throws IOException {
        ShellContainer container = newContainer(ClusterProgress.silent());
        try {
            container.start();
            return new ContainerWorker(container, task, log);
        } catch (IOException | RuntimeException e) {
            container.stop();
            throw e;
        }
    }

    private ShellContainer newContainer(ClusterProgress progress) {
        ShellContainer container =
                new ShellContainer(daemon, presentImage(progress), RunContainer.newName() + "-worker");
        container.addVolume(VOLUME, FileMirror.CACHE);
        container.withNetworkMode("none").withEnv("LC_ALL", "C.UTF-8");
        return container;
    }
}
