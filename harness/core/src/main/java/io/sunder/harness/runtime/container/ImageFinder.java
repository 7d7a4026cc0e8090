package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.TargetFile;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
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
 * published image that is present, a locally built image, and pulling the published image. The image of a user's own
 * build is built. The built-in broker and the embedded link engine need only Java, and can use Kafka's image.
 */
public final class ImageFinder {
    static final JvmTarget KAFKA = JvmTarget.parse("kafka");
    private static final JvmTarget BUILT_IN = JvmTarget.parse("target-broker");

    private final DockerDaemon daemon;
    private final ImageSource source;

    ImageFinder(ImageSource source) {
        this.daemon = source.daemon();
        this.source = source;
    }

    /** Returns a finder that pulls missing images. */
    public static ImageFinder pulling(DockerDaemon daemon, ClusterProgress progress) {
        return new ImageFinder(ImageSource.of(daemon, Optional.of(progress)));
    }

    /** Returns a finder that uses only the images that the daemon has. */
    public static ImageFinder withoutPulling(DockerDaemon daemon) {
        return new ImageFinder(ImageSource.of(daemon, Optional.empty()));
    }

    /**
     * Returns the name under which the daemon has an image, after Testcontainers' name substitution and, if necessary,
     * a pull. A locally built image keeps its name.
     *
     * @throws ClusterException with the reason if the image is not present and cannot be pulled
     */
    public String require(String image) {
        return source.require(image, "");
    }

    /** Returns whether {@link #require} needs no pull. */
    public boolean has(String image) {
        return source.present(image).isPresent();
    }

    /**
     * Returns the images for a run.
     *
     * @param notes receives the reason if the embedded engine replaces a Toxiproxy that is unavailable
     * @throws ClusterException if an image is unavailable; the message explains how to build or name it
     * @throws UnsupportedImageException if an image does not contain its target, or does not support the faults
     */
    public Images find(ImageRequest request, Consumer<String> notes) {
        Target target = request.target();
        boolean copiesJars = target.jvm().isPresent()
                && target.family().equals(BUILT_IN.family())
                && request.settings().nodes(target).isEmpty()
                && !daemon.hasImage(BUILT_IN.image().local());
        boolean clocks = request.support().adjustableClocks();
        String nodes = target.file()
                .map(this::ensureImagesOf)
                .orElseGet(() -> choose(
                        copiesJars ? javaImages(request.settings()) : candidates(target, request.settings(), notes),
                        clocks));
        List<Path> jars = copiesJars ? BuiltInBroker.jars() : List.of();

        Map<Target, String> byTarget = new LinkedHashMap<>(Map.of(target, nodes));
        ImageSettings general = request.settings().forOtherTargets();
        for (Target other : request.support().additionalTargets()) {
            byTarget.computeIfAbsent(
                    other, any -> copiesJars ? nodes : choose(candidates(other, general, notes), clocks));
        }
        Map<JvmTarget, String> directories = new LinkedHashMap<>();
        byTarget.forEach((program, image) -> program.jvm()
                .ifPresent(jvm -> directories.put(
                        jvm, copiesJars ? jvm.image().jars() : ImageJars.directory(daemon, jvm, image))));
        String engine = target.jvm().isPresent()
                ? nodes
                : javaImages(request.settings()).get(0);
        return new Images(nodes, jars, byTarget, directories, engine, toxiproxy(request, nodes, notes));
    }

    /** Returns the present images for a target. A named image cannot stand for the user's own build of Kafka. */
    private List<String> candidates(Target target, ImageSettings settings, Consumer<String> notes) {
        Optional<String> named = settings.nodes(target);
        if (named.isPresent() && !(target instanceof ApacheKafka.Home)) {
            return List.of(ensurePresent(named.get(), target.family()));
        }
        named.ifPresent(
                image -> notes.accept("the Kafka in " + image + " is not used, because the target is " + target));
        return imagesOf(target.jvm().orElseThrow(), settings);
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
    private List<String> imagesOf(JvmTarget target, ImageSettings settings) {
        if (target instanceof ApacheKafka.Release && !target.isIdentified()) {
            // The jars of a snapshot change under its name, so an earlier image may have older code.
            return List.of(build(target, settings));
        }
        List<String> present = presentImagesOf(target);
        if (!present.isEmpty()) {
            return present;
        }
        Optional<String> published = target.image().published();
        if (published.isPresent()) {
            try {
                return List.of(ensurePresent(published.get(), target.family()));
            } catch (ClusterException e) {
                // The default image may be the base of a build, so a build cannot replace it.
                if (target.equals(KAFKA) || source.progress().isEmpty()) {
                    throw e;
                }
                String reason = String.valueOf(e.getMessage()).split("\n", 2)[0];
                source.progress().get().step("building an image from Maven's jars, since " + reason);
            }
        }
        return List.of(build(target, settings));
    }

    private String build(JvmTarget target, ImageSettings settings) {
        String image = target.image().local();
        ClusterProgress progress =
                source.progress().orElseThrow(() -> new ClusterException("the image " + image + " must be built"));
        ImageBuilder builder = new ImageBuilder(daemon, CacheDirectory.find(), progress);
        String base;
        try {
            base = builder.java(false, name -> {});
        } catch (ClusterException e) {
            base = javaImages(settings).get(0);
            progress.step("building on " + base + ", since this machine's Java cannot be put into an image");
        }
        builder.nodes(target, base);
        return image;
    }

    private List<String> presentImagesOf(JvmTarget target) {
        return Stream.concat(
                        target.image().published().flatMap(source::present).stream(),
                        Stream.of(target.image().local()).filter(daemon::hasImage))
                .toList();
    }

    /** Returns at least one present image that has Java, in order of preference. */
    public List<String> javaImages(ImageSettings settings) {
        if (settings.kafka().isPresent()) {
            return List.of(ensurePresent(settings.nodes(KAFKA).orElseThrow(), KAFKA.family()));
        }
        List<String> builtIn = presentImagesOf(BUILT_IN);
        return builtIn.isEmpty() ? imagesOf(KAFKA, settings) : builtIn;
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
        Optional<String> present = presentToxiproxy(request.settings());
        Optional<String> named = request.settings().toxiproxy();
        if (request.engine().isPresent() || named.isPresent()) {
            return present.or(() -> Optional.of(ensurePresent(named.orElse(Images.TOXIPROXY), "toxiproxy")));
        }
        return present.or(() -> pullToxiproxy(request.target(), nodes, notes));
    }

    /** Returns the image of Toxiproxy that a run would use, if it is present. */
    public Optional<String> presentToxiproxy(ImageSettings settings) {
        return settings.toxiproxy().map(List::of).orElse(List.of(Images.TOXIPROXY, Images.LOCAL_TOXIPROXY)).stream()
                .flatMap(image -> source.present(image).stream())
                .findFirst();
    }

    /** Pulls Toxiproxy if that is possible. A user who has built the image of a release probably has no registry. */
    private Optional<String> pullToxiproxy(Target target, String nodes, Consumer<String> notes) {
        if (source.progress().isEmpty()) {
            return Optional.empty();
        }
        if (target.jvm()
                .map(JvmTarget::image)
                .filter(image -> image.published().isPresent() && image.local().equals(nodes))
                .isPresent()) {
            notes.accept("the links use the embedded engine: " + Images.TOXIPROXY + " is not present, and is not"
                    + " pulled for a locally built image of Kafka; pull it with --toxiproxy container, or choose"
                    + " --toxiproxy embedded");
            return Optional.empty();
        }
        String advice = "; name a mirror with --image toxiproxy=IMAGE, or skip the pull with --toxiproxy embedded";
        try {
            return Optional.of(source.withoutRetries().require(Images.TOXIPROXY, advice));
        } catch (ClusterException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            notes.accept("the links use the embedded engine: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Takes the key under which the user can name another image; empty for an image of a target file. */
    private String ensurePresent(String image, String key) {
        String another = key.isEmpty()
                ? "\n        name another in the target file"
                : "\n        build images without a registry: sunder setup images"
                        + "\n        or name a local image:           --image " + key + "=IMAGE";
        return source.require(image, another + "\n        or, on Linux, use no containers: --runtime process");
    }
}
