package io.sunder.harness.docker;

import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.command.PullImageResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerConfig;
import io.sunder.harness.docker.Images.EngineKind;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.ClusterProgress;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.TargetFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the images for a run. An image that the user names is always used. Otherwise the order of preference is a
 * published image that is present, a locally built image, and pulling the published image.
 */
public final class ImageFinder {
    private static final int PULL_TIMEOUT_MINUTES = 10;

    private final DockerDaemon daemon;
    private final ClusterProgress progress;

    public ImageFinder(DockerDaemon daemon, ClusterProgress progress) {
        this.daemon = daemon;
        this.progress = progress;
    }

    /**
     * Returns the images for a target, pulling them if necessary.
     *
     * @param additionalTargets targets that nodes may switch to; an image that the user names does not apply to them
     * @param engine the required link engine; empty for either
     * @throws ClusterException if an image is unavailable; the message explains how to build or name it
     */
    public Images find(
            Target target, List<Target> additionalTargets, Optional<EngineKind> engine, ImageSettings settings) {
        String nodes = target.file()
                .map(this::ensureImagesOf)
                .or(() -> settings.nodes(target).map(image -> ensurePresent(image, target.family())))
                .orElseGet(() -> nodes(target.jvm().orElseThrow()));
        String links = settings.toxiproxy()
                .map(image -> ensurePresent(image, "toxiproxy"))
                .orElseGet(() -> links(engine));
        EngineKind found = kindOf(links);
        if (engine.isPresent() && engine.get() != found) {
            throw new ClusterException(wrongEngineMessage(links, engine.get()));
        }
        Map<Target, String> others = new LinkedHashMap<>();
        additionalTargets.forEach(each -> others.put(each, nodes(each.jvm().orElseThrow())));
        return new Images(nodes, others, links, found);
    }

    /** Like {@link #find}, but returns empty instead of pulling a missing image. */
    public Optional<Images> findPresent(JvmTarget target, ImageSettings settings) {
        Optional<String> nodes =
                firstPresent(settings.nodes(target).map(List::of).orElseGet(() -> nodeNames(target)));
        Optional<String> links =
                firstPresent(settings.toxiproxy().map(List::of).orElseGet(() -> linkNames(Optional.empty())));
        return nodes.flatMap(n -> links.map(l -> new Images(n, Map.of(), l, kindOf(l))));
    }

    /** Ensures that the images of all nodes are present, and returns the broker image. */
    private String ensureImagesOf(TargetFile file) {
        List<String> images = new ArrayList<>();
        file.samples()
                .forEach((node, recipe) -> images.add(ensurePresent(
                        recipe.image()
                                .orElseThrow(() -> new ClusterException(file + " names no 'image' for " + node
                                        + "; add one, or use --runtime process")),
                        "")));
        return images.get(0);
    }

    private String nodes(JvmTarget target) {
        return firstPresent(nodeNames(target)).orElseGet(() -> {
            if (target.image().published().isPresent()) {
                return pull(target.image().published().get(), target.family());
            }
            throw new ClusterException("there is no image " + target.image().local() + " of " + target
                    + "; build it with: sunder setup images --target " + target
                    + ", or name one with --image " + target.family() + "=IMAGE");
        });
    }

    private String links(Optional<EngineKind> engine) {
        return firstPresent(linkNames(engine)).orElseGet(() -> {
            if (engine.equals(Optional.of(EngineKind.EMBEDDED))) {
                throw new ClusterException("there is no image " + Images.LINKS
                        + " of the embedded engine, which this run needs; build it with: sunder setup images");
            }
            return pull(Images.TOXIPROXY, "toxiproxy");
        });
    }

    private static String wrongEngineMessage(String image, EngineKind required) {
        return switch (required) {
            case EMBEDDED ->
                "the image " + image + " contains Toxiproxy, but this run needs the embedded engine, because"
                        + " it was requested or a fault acts on Kafka frames; name no image for toxiproxy, or "
                        + Images.LINKS;
            case TOXIPROXY ->
                "the image " + image + " contains the embedded engine, but Toxiproxy was requested; omit"
                        + " --toxiproxy container, or name a Toxiproxy image";
        };
    }

    private static List<String> nodeNames(JvmTarget target) {
        return Stream.concat(
                        target.image().published().stream(),
                        Stream.of(target.image().local()))
                .toList();
    }

    private static List<String> linkNames(Optional<EngineKind> engine) {
        List<String> real = List.of(Images.TOXIPROXY, Images.LOCAL_TOXIPROXY);
        return engine.map(kind -> kind == EngineKind.EMBEDDED ? List.of(Images.LINKS) : real)
                .orElseGet(() -> List.of(Images.TOXIPROXY, Images.LOCAL_TOXIPROXY, Images.LINKS));
    }

    private String ensurePresent(String image, String family) {
        return isPresent(image) ? image : pull(image, family);
    }

    private Optional<String> firstPresent(List<String> names) {
        return names.stream().filter(this::isPresent).findFirst();
    }

    /** Returns whether the daemon has the image. */
    public boolean isPresent(String image) {
        return inspect(image).isPresent();
    }

    private Optional<InspectImageResponse> inspect(String image) {
        return daemon.callIfExists("look for image " + image, docker -> docker.inspectImageCmd(image));
    }

    private EngineKind kindOf(String image) {
        Map<String, String> labels = inspect(image)
                .map(InspectImageResponse::getConfig)
                .map(ContainerConfig::getLabels)
                .orElse(Map.of());
        return "links".equals(labels.get(Images.PURPOSE)) ? EngineKind.EMBEDDED : EngineKind.TOXIPROXY;
    }

    private String pull(String image, String family) {
        progress.step("pulling " + image);
        try {
            boolean done = daemon.client()
                    .pullImageCmd(image)
                    .exec(new PullImageResultCallback())
                    .awaitCompletion(PULL_TIMEOUT_MINUTES, TimeUnit.MINUTES);
            if (done && isPresent(image)) {
                return image;
            }
            throw unavailable(image, family, "the pull did not produce an image", null);
        } catch (DockerException e) {
            throw unavailable(image, family, String.valueOf(e.getMessage()).strip(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable(image, family, "interrupted", e);
        }
    }

    private static ClusterException unavailable(String image, String family, String reason, @Nullable Exception cause) {
        return new ClusterException(
                "the image " + image + " is not present and cannot be pulled: " + reason
                        + (family.isEmpty()
                                ? "\n        name another in the target file"
                                : "\n        build images without a registry: sunder setup images"
                                        + "\n        or name a local image:           --image " + family + "=IMAGE")
                        + "\n        or run without containers:       --runtime process",
                cause == null ? new IllegalStateException(reason) : cause);
    }
}
