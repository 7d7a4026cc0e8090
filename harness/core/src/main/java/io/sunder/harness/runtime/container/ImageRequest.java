package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine.EngineKind;
import java.util.Optional;

/**
 * The requirements that a run has of its images.
 *
 * @param support the capabilities of nodes that the faults need
 * @param engine the required link engine; empty for either
 * @param settings the images that the user names
 */
public record ImageRequest(Target target, FaultSupport support, Optional<EngineKind> engine, ImageSettings settings) {

    /** Returns the request of a run without faults. */
    public static ImageRequest of(Target target, ImageSettings settings) {
        return new ImageRequest(target, FaultSupport.none(), Optional.empty(), settings);
    }
}
