package io.sunder.harness.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.runtime.ImageSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("docker")
class ImageJarsIT {
    private static final String SERVER = "kafka_2.13-4.4.0.jar";

    private final DockerDaemon daemon = DockerDaemon.connect();
    private final String image = ImageFinder.withoutPulling(daemon)
            .find(ImageRequest.of(ImageFinder.KAFKA, ImageSettings.of(System.getenv())), note -> {})
            .nodes();

    @Test
    void findsAnyDirectoryAndPrefersTheUsualOnes() {
        try (ShellContainer container = new ShellContainer(daemon, image, RunContainer.newName())) {
            container.withNetworkMode("none").start();
            container.run("rm -r /opt/kafka");
            assertThat(container.run(ImageJars.SEARCH).text()).isEmpty();

            for (String directory :
                    List.of("/usr/share/java/cp-base-new", "/opt/bitnami/kafka/libs", "/usr/share/java/kafka")) {
                container.files().put(directory, Map.of(SERVER, new byte[0]));
                List<String> paths =
                        container.run(ImageJars.SEARCH).text().lines().toList();
                assertThat(ImageJars.select(new ApacheKafka.Release("4.4.0"), image, paths))
                        .startsWith(directory);
            }
        }
    }

    @Test
    void refusesTheImageOfAnotherTarget() {
        assertThatThrownBy(() -> ImageJars.directory(daemon, JvmTarget.parse("kafka:4.1.1"), image))
                .hasMessageContaining("runs Kafka " + ApacheKafka.DEFAULT_VERSION);
        assertThatThrownBy(() -> ImageJars.directory(daemon, JvmTarget.parse("target-broker"), image))
                .hasMessageContaining("has no jars in /opt/target-broker/lib");
    }
}
