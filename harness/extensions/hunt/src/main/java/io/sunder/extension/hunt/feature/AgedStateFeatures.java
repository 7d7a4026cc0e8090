package io.sunder.extension.hunt.feature;

import static io.sunder.extension.hunt.feature.Feature.Scope.CLIENTS;
import static io.sunder.extension.hunt.feature.Features.kafkaSince;
import static io.sunder.extension.hunt.template.EpisodeProperty.EXPIRY;
import static io.sunder.extension.hunt.template.EpisodeProperty.OLD_METADATA;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;

import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.workloads.workload.TxnWorkload;
import java.util.List;

/** The state that clients usually reach only after a long time or a crash. */
final class AgedStateFeatures {
    static final List<Feature> ALL = List.of(
            Feature.of(CLIENTS, "crashing-transactors", 15, (episode, draws) -> crashes(episode, draws.oneOf(10, 25)))
                    .needing(TXNS),
            Feature.of(CLIENTS, "last-epochs", 20, AgedStateFeatures::lastEpochs)
                    .needing(TXNS)
                    .excluding("Only transaction version 2 uses an epoch for each transaction.", OLD_METADATA)
                    .excluding("The prepared ids would expire before their use, and start again at epoch 0.", EXPIRY)
                    .onlyOn(kafkaSince("4.0.0")));

    private AgedStateFeatures() {}

    private static void crashes(EpisodeBuilder episode, int percent) {
        episode.changeWorkload(load -> load.with(TxnWorkload.CRASH_PERCENT, percent));
    }

    /** An id is exhausted only once, so a transactor takes the next one after it has used its new producer id. */
    private static void lastEpochs(EpisodeBuilder episode, RandomDraws draws) {
        int epochs = draws.oneOf(1, 1, 2);
        episode.changeWorkload(
                load -> load.with(TxnWorkload.EPOCHS_LEFT, epochs).with(TxnWorkload.COMMITS_PER_ID, epochs + 1));
        if (draws.happens(0.5)) {
            crashes(episode, 30);
        }
    }
}
