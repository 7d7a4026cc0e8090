package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;

import java.util.List;

/** The unusual settings of an episode's consumers. */
final class ConsumerFeatures {
    static final List<Feature> ALL = List.of(
            Feature.of(
                            CLIENTS,
                            "reset-to-earliest",
                            33,
                            (episode, draws) -> episode.consumer("auto.offset.reset", "earliest"))
                    .excluding("The members of a group always reset to the earliest offset.", COORDINATED, SHARES),
            // This selects the consumer with a background thread, even if it joins no group.
            Feature.of(
                            CLIENTS,
                            "async-consumer",
                            15,
                            (episode, draws) -> episode.consumer("group.protocol", "consumer"))
                    .excluding("For the members of a group, the protocol selects the consumer.", COORDINATED, SHARES)
                    .onlyOn(Features.clientSince("3.7.0")));

    private ConsumerFeatures() {}
}
