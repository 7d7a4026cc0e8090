package io.sunder.extension.hunt.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OlderReleasesTest {
    @ParameterizedTest
    @CsvSource({"3.6.0, false, false", "3.7.0, true, false", "3.8.0, true, true"})
    void severalLogDirectoriesAreDrawnOnlyWhereTheReleaseAcceptsThem(String version, boolean alone, boolean tiered) {
        FeatureSampler sampler = new FeatureSampler(Target.parse("kafka:" + version), true, FeatureChoice.RANDOM);
        RandomDraws draws = new RandomDraws(new SplittableRandom(1));

        List<FeatureSet> withLogDirs = IntStream.range(0, 2_000)
                .boxed()
                .flatMap(episode -> sampler.draw(draws).stream())
                .filter(features -> features.names().contains("log-dirs"))
                .toList();

        assertThat(!withLogDirs.isEmpty()).isEqualTo(alone);
        assertThat(withLogDirs.stream().anyMatch(features -> features.names().contains("tiered-storage")))
                .isEqualTo(tiered);
    }
}
