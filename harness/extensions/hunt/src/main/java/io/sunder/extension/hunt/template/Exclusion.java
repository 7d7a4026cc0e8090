package io.sunder.extension.hunt.template;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a feature or a fault template out of some episodes.
 *
 * @param properties an episode with any of these properties is excluded
 * @param reason a sentence for the documentation, in Markdown
 */
public record Exclusion(Set<EpisodeProperty> properties, String reason) {
    public Exclusion {
        properties = Set.copyOf(properties);
        if (properties.isEmpty() || reason.isBlank()) {
            throw new IllegalArgumentException("an exclusion needs a property and a reason");
        }
    }

    /** Returns some exclusions, followed by a new one. */
    public static List<Exclusion> append(List<Exclusion> exclusions, String reason, EpisodeProperty... properties) {
        return Stream.concat(exclusions.stream(), Stream.of(new Exclusion(Set.of(properties), reason)))
                .toList();
    }

    /** Returns whether this excludes an episode with these properties. */
    public boolean excludes(Set<EpisodeProperty> episode) {
        return !Collections.disjoint(episode, properties);
    }
}
