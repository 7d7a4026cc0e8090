package io.sunder.harness.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.ApacheKafka;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageJarsTest {
    private static String select(String release, String... paths) {
        return ImageJars.select(new ApacheKafka.Release(release), "mine:1", List.of(paths));
    }

    @ParameterizedTest
    @CsvSource({"4.0.0, 4.0.0", "4.0.0, 8.0.0-ccs", "3.9.4, 7.9.4-ccs", "4.1.0, 8.1.0-0-ce", "8.0.0-ccs, 8.0.0-ccs"})
    void selectsTheDirectoryWithTheRelease(String release, String version) {
        assertThat(select(release, "/a/b/kafka_2.13-" + version + ".jar", "/old/kafka_2.12-3.3.2.jar"))
                .isEqualTo("/a/b");
    }

    @ParameterizedTest
    @CsvSource({
        "4.1.1, 4.1.0, 4.1.0",
        "4.0.0, 8.0.2-ccs, 4.0.2",
        "4.10.0, 8.1.0-ccs, 4.1.0",
        "4.4.0, 4.4.0-SNAPSHOT, 4.4.0-SNAPSHOT"
    })
    void refusesAnotherReleaseAndNamesItsTarget(String release, String version, String fitting) {
        assertThatThrownBy(() -> select(
                        release, "/a/kafka_2.13-" + version + "-scaladoc.jar", "/a/kafka_2.13-" + version + ".jar"))
                .isInstanceOf(UnsupportedImageException.class)
                .hasMessageContainingAll("mine:1 runs Kafka " + version + ";", "the target kafka:" + fitting + ";");
    }

    @Test
    void refusesAnImageWithoutAServer() {
        assertThatThrownBy(() -> select("4.4.0", "/a/kafka_2.13-4.4.0-sources.jar"))
                .isInstanceOf(UnsupportedImageException.class)
                .hasMessageContaining("has no kafka_2.13-VERSION.jar in /opt/kafka/libs");
    }

    @Test
    void theKafkaOfABaseImageDoesNotStandForAFork() {
        assertThatThrownBy(() -> select(
                        "4.4.0",
                        "/opt/fork/libs/kafka_2.13-4.5.0-SNAPSHOT.jar",
                        "/opt/kafka/libs/kafka_2.13-4.4.0.jar"))
                .hasMessageContaining("mine:1 runs Kafka 4.5.0-SNAPSHOT");
    }
}
