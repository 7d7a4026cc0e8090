package io.sunder.extension.hunt.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FeatureSamplerTest {
    private final RandomDraws draws = new RandomDraws(new SplittableRandom(1));

    private List<FeatureSet> sample(String target, int count) {
        FeatureSampler sampler = new FeatureSampler(Target.parse(target), true, FeatureChoice.RANDOM);
        return Stream.generate(() -> sampler.draw(draws))
                .limit(count)
                .flatMap(Optional::stream)
                .toList();
    }

    @Test
    void featuresAndFaultTemplatesHaveDistinctNames() {
        assertThat(FeatureChoice.names()).doesNotHaveDuplicates();
    }

    @Test
    void everyFeatureIsInSomeEpisodesAndMissingFromOthers() {
        List<FeatureSet> episodes = Stream.concat(sample("kafka", 2_500).stream(), sample("kafka:3.9.0", 500).stream())
                .toList();

        assertThat(Features.ALL)
                .allSatisfy(feature -> assertThat(episodes.stream()
                                .filter(episode -> episode.names().contains(feature.name()))
                                .count())
                        .as(feature.name())
                        .isBetween(3L, 2_900L));
    }

    @Test
    void followersFetchFromTheLastTieredOffsetOnlyWithANewMetadataVersion() {
        FeatureChoice tiered = new FeatureChoice(Set.of("tiered-storage"), Set.of());
        FeatureSampler sampler = new FeatureSampler(Target.parse("kafka"), true, tiered);

        assertThat(Stream.generate(() -> sampler.draw(draws)).limit(1_000).flatMap(Optional::stream))
                .filteredOn(episode -> "true"
                        .equals(sampler.apply(episode, "t")
                                .cluster()
                                .properties()
                                .get(TieringFeatures.FETCH_LAST_TIERED_OFFSET)))
                .isNotEmpty()
                .noneMatch(episode -> episode.names().contains("metadata-3.9"));
    }

    @Test
    void onlyAQuorumWithoutPreVotesHasAFirstCandidate() {
        assertThat(sample("kafka:3.9.0", 200))
                .filteredOn(episode -> episode.names().contains("three-controllers"))
                .isNotEmpty()
                .allMatch(episode -> episode.names().contains("first-candidate"));
        assertThat(sample("kafka:4.0.0", 200))
                .noneMatch(episode -> episode.names().contains("first-candidate"));
    }

    @Test
    void theFeaturesWithKnownBugsAreExcludedUnlessTheyAreRequired() {
        FeatureChoice choice = new FeatureChoice(Set.of("log-dirs"), Set.of(FeatureChoice.KNOWN_BUGS, "kill"));

        assertThat(choice.excluded()).contains("voter-changes", "kill").doesNotContain("log-dirs");
    }
}
