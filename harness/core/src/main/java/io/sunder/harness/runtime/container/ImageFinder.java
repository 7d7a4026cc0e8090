package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.TargetFile;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.files.ClusterProgress;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine.EngineKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Selects the images for a run. An image that the user names comes first. Otherwise the order of preference is a
 * published image that is present, a locally built image, and pulling the published image. The image of
 * a user's own build is built. The built-in broker and the
 * embedded link engine need only Java, and can use Kafka's image.
 */
public final class ImageFinder {
    private static final JvmTarget KAFKA = JvmTarget.parse("kafka");
    private static final JvmTarget BUILT_IN = JvmTarget.parse("target-broker");

    private final DockerDaemon daemon;
    /** Receives the progress of pulls; empty if nothing may be pulled. */
    private final Optional<ClusterProgress> pulls;

    private ImageFinder(DockerDaemon daemon, Optional<ClusterProgress> pulls) {
        this.daemon = daemon;
        this.pulls = pulls;
    }

    /** Returns a finder that pulls missing images. */
    public static ImageFinder pulling(DockerDaemon daemon, ClusterProgress progress) {
        return new ImageFinder(daemon, Optional.of(progress));
    }

    /** Returns a finder that uses only the images that the daemon has. */
    public static ImageFinder withoutPulling(DockerDaemon daemon) {
        return new ImageFinder(daemon, Optional.empty());
    }

    /**
     * Returns the images for a run.
     *
     * @param notes receives the reason if the embedded engine replaces a Toxiproxy that is unavailable
     * @throws ClusterException if an image is unavailable; the message explains how to build or name it
     * @throws UnsupportedImageException if the images do not support the faults
     */
    public Images find(ImageRequest request, Consumer<String> notes) {
        Target target = request.target();
        boolean clocks = request.support().adjustableClocks();
        Optional<String> own = target.file()
                .map(this::ensureImagesOf)
                .or(() -> named(request, notes).map(image -> ensurePresent(image, target.family())))
                .map(image -> clocks && target.jvm().isPresent() ? firstWithClock(List.of(image)) : image);
        boolean copiesJars = own.isEmpty()
                && target.family().equals(BUILT_IN.family())
                && !daemon.hasImage(BUILT_IN.image().local());
        String nodes = own.orElseGet(() -> choose(
                copiesJars
                        ? javaImages(request.settings())
                        : imagesOf(target.jvm().orElseThrow()),
                clocks));
        List<Path> jars = copiesJars ? BuiltInBroker.jars() : List.of();

        Map<Target, String> others = new LinkedHashMap<>();
        for (Target other : request.support().additionalTargets()) {
            others.put(other, copiesJars ? nodes : choose(imagesOf(other.jvm().orElseThrow()), clocks));
        }
        String engine = target.jvm().isPresent()
                ? nodes
                : javaImages(request.settings()).get(0);
        return new Images(nodes, jars, others, engine, toxiproxy(request, nodes, notes));
    }

    /** Returns the image that the user has named for the nodes. It cannot stand for the user's own build of Kafka. */
    private static Optional<String> named(ImageRequest request, Consumer<String> notes) {
        Target target = request.target();
        Optional<String> image = request.settings().nodes(target);
        if (target instanceof ApacheKafka.Home && image.isPresent()) {
            notes.accept("the image " + image.get() + " is not used, because the target is " + target);
            return Optional.empty();
        }
        return image;
    }

    /** Ensures that the images of all nodes are present, and returns the broker image. */
    private String ensureImagesOf(TargetFile file) {
        List<String> images = new ArrayList<>();
        file.samples()
                .forEach((node, recipe) -> images.add(ensurePresent(
                        recipe.image()
                                .orElseThrow(() -> new ClusterException(file + " names no 'image' for " + node
                                        + "; add one, or use --runtime process on Linux")),
                        "")));
        return images.get(0);
    }

    /** Returns the present images of a target in order of preference. If there is none, pulls or builds one. */
    private List<String> imagesOf(JvmTarget target) {
        List<String> present = presentImagesOf(target);
        if (!present.isEmpty()) {
            return present;
        }
        return List.of(target.image()
                .published()
                .map(published -> ensurePresent(published, target.family()))
                .orElseGet(() -> build(target)));
    }

    private String build(JvmTarget target) {
        String image = target.image().local();
        ClusterProgress progress =
                pulls.orElseThrow(() -> new ClusterException("the image " + image + " is not present"));
        new ImageBuilder(daemon, CacheDirectory.find(), progress)
                .build(List.of(target), Optional.empty(), Optional.empty(), false);
        return image;
    }

    private List<String> presentImagesOf(JvmTarget target) {
        return Stream.concat(
                        target.image().published().stream(),
                        Stream.of(target.image().local()))
                .filter(daemon::hasImage)
                .toList();
    }

    /** Returns at least one present image that has Java, in order of preference. */
    private List<String> javaImages(ImageSettings settings) {
        if (settings.kafka().isPresent()) {
            return List.of(ensurePresent(settings.kafka().get(), KAFKA.family()));
        }
        List<String> builtIn = presentImagesOf(BUILT_IN);
        return builtIn.isEmpty() ? imagesOf(KAFKA) : builtIn;
    }

    private String choose(List<String> images, boolean clocks) {
        return clocks ? firstWithClock(images) : images.get(0);
    }

    private String firstWithClock(List<String> images) {
        List<String> problems = new ArrayList<>();
        for (String image : images) {
            Optional<String> problem = ContainerClock.problemOf(daemon, image);
            if (problem.isEmpty()) {
                return image;
            }
            problems.add(image + " (" + problem.get() + ")");
        }
        throw new UnsupportedImageException(
                "the fault clock-skew needs this machine's libfaketime, which has no effect in "
                        + String.join(" or ", problems)
                        + "; images with musl, such as apache/kafka, cannot load it: use"
                        + " --runtime process on Linux, or build images with 'sunder setup images'");
    }

    /** Returns the image of the real Toxiproxy, or empty to use the embedded engine alone. */
    private Optional<String> toxiproxy(ImageRequest request, String nodes, Consumer<String> notes) {
        if (request.engine().equals(Optional.of(EngineKind.EMBEDDED))) {
            return Optional.empty();
        }
        boolean required = request.engine().isPresent();
        return request.settings()
                .toxiproxy()
                .or(() -> presentToxiproxy(request.settings()))
                .or(() -> required ? Optional.of(Images.TOXIPROXY) : Optional.empty())
                .map(name -> ensurePresent(name, "toxiproxy"))
                .or(() -> pullToxiproxy(request.target(), nodes, notes));
    }

    /** Returns the image of Toxiproxy that a run would use, if it is present. */
    public Optional<String> presentToxiproxy(ImageSettings settings) {
        return settings.toxiproxy().map(List::of).orElse(List.of(Images.TOXIPROXY, Images.LOCAL_TOXIPROXY)).stream()
                .filter(daemon::hasImage)
                .findFirst();
    }

    /** Pulls Toxiproxy if that is possible. A user who has built the image of a release probably has no registry. */
    private Optional<String> pullToxiproxy(Target target, String nodes, Consumer<String> notes) {
        if (pulls.isEmpty()
                || target.jvm()
                        .map(JvmTarget::image)
                        .filter(image ->
                                image.published().isPresent() && image.local().equals(nodes))
                        .isPresent()) {
            return Optional.empty();
        }
        Optional<String> failure = ImagePull.attempt(daemon, Images.TOXIPROXY, pulls.get());
        failure.ifPresent(reason -> notes.accept(
                "the links use the embedded engine: " + Images.TOXIPROXY + " cannot be pulled: " + reason));
        return failure.isEmpty() ? Optional.of(Images.TOXIPROXY) : Optional.empty();
    }

    /** Takes the key under which the user can name another image; empty for an image of a target file. */
    private String ensurePresent(String image, String key) {
        if (daemon.hasImage(image)) {
            return image;
        }
        ClusterProgress progress =
                pulls.orElseThrow(() -> new ClusterException("the image " + image + " is not present"));
        Optional<String> failure = ImagePull.attempt(daemon, image, progress);
        if (failure.isPresent()) {
            throw new ClusterException("the image " + image + " is not present and cannot be pulled: " + failure.get()
                    + (key.isEmpty()
                            ? "\n        name another in the target file"
                            : "\n        build images without a registry: sunder setup images"
                                    + "\n        or name a local image:           --image " + key + "=IMAGE")
                    + "\n        or, on Linux, use no containers: --runtime process");
        }
        return image;
    }
}
