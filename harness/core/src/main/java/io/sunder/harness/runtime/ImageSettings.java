package io.sunder.harness.runtime;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Target;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The images that the user has named. The runtime selects the others.
 *
 * @param kafka the node image for Kafka, which may contain {@link #VERSION} or {@link #CONFLUENT_VERSION}
 * @param targetBroker the node image for the built-in broker
 * @param toxiproxy the link engine image
 */
public record ImageSettings(Optional<String> kafka, Optional<String> targetBroker, Optional<String> toxiproxy) {
    /** The placeholder for the version of a Kafka release. */
    public static final String VERSION = "{version}";

    /** The placeholder for the corresponding version of Confluent Platform. */
    public static final String CONFLUENT_VERSION = "{confluent-version}";

    private static final String KAFKA = "kafka";
    private static final String TARGET_BROKER = "target-broker";
    private static final String TOXIPROXY = "toxiproxy";

    /** Returns settings that name no image. */
    public static ImageSettings none() {
        return new ImageSettings(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns the settings from the environment alone. */
    public static ImageSettings of(Map<String, String> environment) {
        return of(Map.of(), Map.of(), environment);
    }

    /**
     * Combines, in order of precedence, the command line, the scenario, and the environment variables
     * {@code SUNDER_IMAGE_KAFKA}, {@code SUNDER_IMAGE_TARGET_BROKER} and {@code SUNDER_IMAGE_TOXIPROXY}.
     *
     * @param commandLine images by key: {@code kafka}, {@code target-broker} or {@code toxiproxy}
     * @param scenario the scenario's images, by the same keys
     * @throws IllegalArgumentException if a key on the command line is unknown or its image is blank
     */
    public static ImageSettings of(
            Map<String, String> commandLine, Map<String, String> scenario, Map<String, String> environment) {
        Map<String, String> all = new TreeMap<>();
        all.put(KAFKA, environment.getOrDefault("SUNDER_IMAGE_KAFKA", ""));
        all.put(TARGET_BROKER, environment.getOrDefault("SUNDER_IMAGE_TARGET_BROKER", ""));
        all.put(TOXIPROXY, environment.getOrDefault("SUNDER_IMAGE_TOXIPROXY", ""));
        all.putAll(scenario);
        commandLine.forEach((key, image) -> {
            if (!all.containsKey(key)) {
                throw new IllegalArgumentException("unknown image key '" + key
                        + "'; kafka=IMAGE, target-broker=IMAGE or toxiproxy=IMAGE was expected");
            }
            if (image.isBlank()) {
                throw new IllegalArgumentException("the image for " + key + " has no name");
            }
            all.put(key, image);
        });
        return new ImageSettings(
                nonBlank(all.get(KAFKA)), nonBlank(all.get(TARGET_BROKER)), nonBlank(all.get(TOXIPROXY)));
    }

    /** Returns the image named for the nodes of a target. */
    public Optional<String> nodes(Target target) {
        if (target instanceof ApacheKafka.Release release) {
            return kafka.map(image ->
                    image.replace(VERSION, release.version()).replace(CONFLUENT_VERSION, release.confluentVersion()));
        }
        return target.family().equals(KAFKA) ? kafka : targetBroker;
    }

    /** Returns whether an image is named for the nodes of any target. */
    public boolean namesNodes() {
        return kafka.isPresent() || targetBroker.isPresent();
    }

    /** Returns these settings with the placeholders replaced by the version of a target, if it is a Kafka release. */
    public ImageSettings resolvedFor(Target target) {
        return target instanceof ApacheKafka.Release ? new ImageSettings(nodes(target), targetBroker, toxiproxy) : this;
    }

    /** Returns the settings for an upgrade or a reference. A node image without a placeholder has only one target. */
    public ImageSettings forOtherTargets() {
        return new ImageSettings(
                kafka.filter(image -> image.contains(VERSION) || image.contains(CONFLUENT_VERSION)),
                Optional.empty(),
                toxiproxy);
    }

    private static Optional<String> nonBlank(String name) {
        return Optional.of(name).filter(text -> !text.isBlank());
    }
}
