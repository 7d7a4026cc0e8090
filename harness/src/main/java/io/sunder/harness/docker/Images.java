package io.sunder.harness.docker;

import io.sunder.harness.target.Target;
import java.util.Map;

/**
 * The images of a run. All are present on the daemon.
 *
 * @param nodes the node image
 * @param additional the images of targets that nodes may switch to
 * @param links the link engine image
 * @param engine the engine that {@code links} contains
 */
public record Images(String nodes, Map<Target, String> additional, String links, EngineKind engine) {
    /** The official Toxiproxy image. */
    public static final String TOXIPROXY = "ghcr.io/shopify/toxiproxy:2.12.0";

    /** A Toxiproxy image built locally from the user's binary. */
    public static final String LOCAL_TOXIPROXY = "sunder/toxiproxy:local";

    /** The locally built image of the embedded engine. */
    public static final String LINKS = "sunder/links:local";

    /**
     * The label that states an image's purpose: {@code java}, {@code kafka}, {@code target-broker}, {@code toxiproxy}
     * or {@code links}.
     */
    static final String PURPOSE = "io.sunder.image";

    public Images {
        additional = Map.copyOf(additional);
    }

    /** Returns the node image for a target. */
    public String nodes(Target program) {
        return additional.getOrDefault(program, nodes);
    }

    /** The link engine that an image contains. */
    public enum EngineKind {
        /** The real Toxiproxy, or a program with the same command line. */
        TOXIPROXY,
        /** Sunder's engine, in an image built by {@code sunder setup images}. */
        EMBEDDED
    }
}
