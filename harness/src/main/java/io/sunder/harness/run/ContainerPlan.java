package io.sunder.harness.run;

import io.sunder.harness.docker.DockerDaemon;
import io.sunder.harness.docker.ImageFinder;
import io.sunder.harness.docker.Images;
import io.sunder.harness.docker.Images.EngineKind;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.SlowClose;
import io.sunder.harness.link.SmallSegments;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import io.sunder.harness.report.Console;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.target.ClusterException;
import java.util.Optional;

/** The container daemon for a run in containers, and its images, all of which are present. */
record ContainerPlan(DockerDaemon daemon, Images images) {
    /**
     * Chooses the runtime, and prints the choice unless local processes were requested.
     *
     * @return the plan for a run in containers, or empty for local processes
     * @throws ClusterException if containers were requested but are unavailable
     */
    static Optional<ContainerPlan> of(RunSettings settings, Console console) {
        if (settings.cluster().target().existingCluster().isPresent()) {
            return Optional.empty();
        }
        return switch (settings.containers().runtime()) {
            case PROCESS -> Optional.empty();
            case DOCKER -> Optional.of(connect(settings, "", console));
            case AUTO ->
                settings.engine() instanceof LinkEngine.Container
                        ? Optional.of(connect(settings, "", console))
                        : ifAvailable(settings, console);
        };
    }

    /** Connects to the daemon, finds the images, and prints the choice followed by {@code reason}. */
    private static ContainerPlan connect(RunSettings settings, String reason, Console console) {
        DockerDaemon daemon = DockerDaemon.connect();
        Images images = images(daemon, settings, console);
        console.print("runtime   docker: " + daemon.version() + ", nodes " + images.nodes() + ", links "
                + images.links() + reason);
        return new ContainerPlan(daemon, images);
    }

    private static Images images(DockerDaemon daemon, RunSettings settings, Console console) {
        EngineRequirement need = EngineRequirement.of(settings.scenario());
        ImageFinder finder = new ImageFinder(daemon, console::progress);
        Optional<EngineKind> engine = engine(settings, need, finder);
        Images images = finder.find(
                settings.cluster().target(),
                settings.cluster().faultSupport().additionalTargets(),
                engine,
                settings.containers().images());
        if (images.engine() == EngineKind.TOXIPROXY && need == EngineRequirement.LIVE_COUNTERS) {
            console.note(
                    "Toxiproxy counts bytes only when a connection closes, so delay, throttle, slice and slow-close"
                            + " have no witness here, and stall has one only as root on Linux with ss and nsenter;"
                            + " use --toxiproxy embedded to get witnesses");
        }
        return images;
    }

    /** Returns the requested engine, or else the engine that can witness all faults, if its image is present. */
    private static Optional<EngineKind> engine(RunSettings settings, EngineRequirement need, ImageFinder finder) {
        Optional<EngineKind> requested = settings.engine().inContainers();
        if (need == EngineRequirement.KAFKA_FRAMES && requested.equals(Optional.of(EngineKind.TOXIPROXY))) {
            throw new ClusterException("a fault of this scenario acts on Kafka frames, which only the embedded link"
                    + " engine supports; run it without --toxiproxy container");
        }
        boolean unconstrained = requested.isEmpty()
                && settings.containers().images().toxiproxy().isEmpty();
        return switch (need) {
            case NOTHING -> requested;
            case LIVE_COUNTERS ->
                unconstrained && finder.isPresent(Images.LINKS) ? Optional.of(EngineKind.EMBEDDED) : requested;
            case KAFKA_FRAMES -> Optional.of(EngineKind.EMBEDDED);
        };
    }

    private static Optional<ContainerPlan> ifAvailable(RunSettings settings, Console console) {
        try {
            return Optional.of(connect(settings, ", since a daemon is available and has these images", console));
        } catch (ClusterException e) {
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            console.print("runtime   process, since " + reason);
            return Optional.empty();
        }
    }

    /** What a scenario's faults require of the link engine, in increasing order. */
    enum EngineRequirement {
        /** Both engines can apply and witness all effects. */
        NOTHING,
        /** An effect leaves connections open. Toxiproxy counts bytes only on close, so it witnesses only stalls. */
        LIVE_COUNTERS,
        /** An effect acts on Kafka frames, which Toxiproxy does not support. */
        KAFKA_FRAMES;

        static EngineRequirement of(Scenario scenario) {
            return scenario.faults().stream()
                    .flatMap(fault -> fault.fault().linkEffect().stream())
                    .map(EngineRequirement::of)
                    .max(EngineRequirement::compareTo)
                    .orElse(NOTHING);
        }

        private static EngineRequirement of(LinkEffect effect) {
            if (effect instanceof FrameEffect) {
                return KAFKA_FRAMES;
            }
            boolean open = effect instanceof Stall
                    || effect instanceof Delay
                    || effect instanceof Throttle
                    || effect instanceof SmallSegments
                    || effect instanceof SlowClose;
            return open ? LIVE_COUNTERS : NOTHING;
        }
    }
}
