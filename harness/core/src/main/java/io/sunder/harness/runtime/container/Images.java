package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Target;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The images of a run. The daemon has all of them under these names, which are not substituted again.
 *
 * @param nodes the node image
 * @param nodeJars the jars to copy into the nodes' containers; empty if the image has them
 * @param byTarget the node image of each target, including those that nodes may switch to
 * @param jarDirectories the directory of each target's jars in its image
 * @param engine the image in which Sunder's link engine runs
 * @param toxiproxy the image of the real Toxiproxy; empty if the engine injects all faults
 */
public record Images(
        String nodes,
        List<Path> nodeJars,
        Map<Target, String> byTarget,
        Map<JvmTarget, String> jarDirectories,
        String engine,
        Optional<String> toxiproxy) {
    /** The official Toxiproxy image. */
    public static final String TOXIPROXY = "ghcr.io/shopify/toxiproxy:2.13.0";

    /** A Toxiproxy image built locally from the user's binary. */
    public static final String LOCAL_TOXIPROXY = "sunder/toxiproxy:local";

    /**
     * The label that states an image's purpose: {@code java}, {@code kafka}, {@code target-broker} or
     * {@code toxiproxy}.
     */
    static final String PURPOSE = "io.sunder.image";

    public Images {
        nodeJars = List.copyOf(nodeJars);
        byTarget = Map.copyOf(byTarget);
        jarDirectories = Map.copyOf(jarDirectories);
    }

    /** Returns the node image for a target. */
    public String nodes(Target program) {
        return byTarget.getOrDefault(program, nodes);
    }

    /** Returns the directory of a target's jars in its image. */
    String jars(JvmTarget program) {
        return Objects.requireNonNull(jarDirectories.get(program));
    }

    /** Returns a description such as {@code nodes apache/kafka:4.4.0, links embedded engine in apache/kafka:4.4.0}. */
    public String describe() {
        return "nodes " + (nodeJars.isEmpty() ? "" : "built-in broker in ") + nodes + ", links "
                + toxiproxy.orElse("embedded engine in " + engine);
    }
}
