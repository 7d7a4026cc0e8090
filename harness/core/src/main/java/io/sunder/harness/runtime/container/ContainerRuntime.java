package io.sunder.harness.runtime.container;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.yaml.ScenarioException;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.runtime.ClusterRequest;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.runtime.LinkedCluster;
import java.util.Optional;
import java.util.function.Function;

/** Runs the nodes and their link engines in containers. */
public final class ContainerRuntime implements ClusterRuntime {

    private final Optional<ClusterRuntime> fallback;

    /** A daemon, and the images of a run, all of which are present there. */
    private record Plan(DockerDaemon daemon, Images images) {}

    /** With a fallback, containers are used only if a daemon is available and already has the images. */
    public ContainerRuntime(Optional<ClusterRuntime> fallback) {
        this.fallback = fallback;
    }

    @Override
    public String name() {
        return fallback.isPresent() ? "auto" : "docker";
    }

    @Override
    public String nodes() {
        return fallback.isPresent() ? "real nodes" : "containers";
    }

    @Override
    public boolean mayUseImages() {
        return true;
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
    public LinkedCluster create(ClusterRequest request) {
        if (fallback.isEmpty() || request.engine() instanceof LinkEngine.Container) {
            return inContainers(request, required(request));
        }
        Plan plan;
        try {
            plan = connect(request, ImageFinder::withoutPulling, ", since a daemon is available and has these images");
        } catch (ClusterException | UnsupportedImageException e) {
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            request.console().print("runtime   " + fallback.get().name() + ", since " + reason);
            return fallback.get().create(request);
        }
        return inContainers(request, plan);
    }

    private static Plan required(ClusterRequest request) {
        try {
            return connect(request, daemon -> ImageFinder.pulling(daemon, request.console()::progress), "");
        } catch (UnsupportedImageException e) {
            throw new ScenarioException(request.scenario(), "cannot be run in containers: " + e.getMessage());
        }
    }

    /** Connects to the daemon, finds the images, and prints the choice followed by {@code reason}. */
    private static Plan connect(ClusterRequest request, Function<DockerDaemon, ImageFinder> finder, String reason) {
        ClusterSpec spec = request.spec();
        Console console = request.console();
        ImageRequest needed = new ImageRequest(
                spec.target(), spec.faultSupport(), request.engine().inContainers(), request.images());
        DockerDaemon daemon = DockerDaemon.connect();
        daemon.requireConsentToPublish(System.getenv());
        Images images = finder.apply(daemon).find(needed, console::note);
        console.print("runtime   docker: " + daemon.version() + ", " + images.describe() + reason);
        if (daemon.publishesOnAllAddresses()) {
            console.note("the ports of the brokers and the link engines are open on all addresses of "
                    + daemon.host());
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
