package io.sunder.harness.runtime.container;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.runtime.ClusterRequest;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.runtime.LinkedCluster;
import io.sunder.harness.runtime.Machine;
import io.sunder.harness.runtime.process.ProcessRuntime;
import io.sunder.histories.verdict.Warning.Advice;
import java.util.Optional;

/** Runs the nodes and their link engines in containers. */
public final class ContainerRuntime implements ClusterRuntime {

    /** A daemon, and the images of a run, all of which are present there. */
    private record Plan(DockerDaemon daemon, Images images) {}

    @Override
    public String name() {
        return "docker";
    }

    @Override
    public String nodes() {
        return "containers";
    }

    @Override
    public boolean mayUseImages() {
        return true;
    }

    /** The clients and the checks still run here. */
    @Override
    public Machine machine() {
        Machine engine = DockerDaemon.connect().machine();
        return new Machine(Math.min(engine.cores(), Machine.local().cores()), engine.memoryBytes());
    }

    @Override
    public void requireFits(LinkEngine engine) {
        if (engine instanceof LinkEngine.Program || engine instanceof LinkEngine.Running) {
            throw new ScenarioException(
                    "--toxiproxy",
                    "names a server on this machine, which containers cannot reach; give its"
                            + " image with --image toxiproxy=IMAGE");
        }
    }

    @Override
    public Optional<String> whyUnavailable(ClusterProgress progress) {
        try {
            DockerDaemon.connect();
            return Optional.empty();
        } catch (ClusterException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void prepare(Console console) {
        Optional<String> obstacle = ProcessRuntime.obstacle();
        try {
            DockerDaemon.connect();
        } catch (ClusterException e) {
            if (obstacle.isEmpty()) {
                throw e;
            }
            throw new ClusterException(
                    e.getMessage() + "\n        this machine needs a container engine, because " + obstacle.get()
                            + "\n        if it has none, install Docker Desktop, Colima or Podman",
                    e);
        }
        obstacle.ifPresent(reason -> console.print("nodes     in containers, because " + reason));
    }

    @Override
    public LinkedCluster create(ClusterRequest request) {
        try {
            return inContainers(request, connect(request));
        } catch (UnsupportedImageException e) {
            throw new ScenarioException(request.scenario(), "cannot be run in containers: " + e.getMessage());
        }
    }

    /** Connects to the daemon, finds the images, and prints the choice. */
    private static Plan connect(ClusterRequest request) {
        ClusterSpec spec = request.spec();
        Console console = request.console();
        ImageRequest needed = new ImageRequest(
                spec.target(), spec.faultSupport(), request.engine().inContainers(), request.images());
        DockerDaemon daemon = DockerDaemon.connect();
        daemon.requireConsentToPublish(System.getenv());
        Images images = ImageFinder.pulling(daemon, console::progress)
                .find(needed, text -> console.note(Advice.METHOD.of(text)));
        console.detail("runtime   docker: " + daemon.version() + ", " + images.describe());
        if (daemon.publishesOnAllAddresses()) {
            console.note(Advice.METHOD.of(
                    "the ports of the brokers and the link engines are open on all addresses of " + daemon.host()));
        }
        return new Plan(daemon, images);
    }

    private static LinkedCluster inContainers(ClusterRequest request, Plan plan) {
        long seed = request.seed();
        DockerCluster cluster = DockerCluster.create(
                plan.daemon(), request.spec(), plan.images(), request.directory(), seed, request.console()::progress);
        // A fault at the start tests the start itself, and may keep the quorum from committing.
        if (!request.hasStartFaults()) {
            cluster.enableQuorumFirst();
        }
        request.onCreated().accept(cluster);
        try {
            LinkMesh mesh = request.hasInstances()
                    ? LinkMesh.connectWithInstances(cluster.engines(), cluster.toxiproxy(), seed)
                    : LinkMesh.connect(cluster.engines(), cluster.toxiproxy());
            return new LinkedCluster(cluster, mesh, Optional.of(plan.images().nodes()));
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }
}
