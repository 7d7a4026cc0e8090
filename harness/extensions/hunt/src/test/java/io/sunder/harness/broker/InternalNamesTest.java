package io.sunder.harness.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InternalNamesTest {

    private static List<Path> jars() {
        return JvmTarget.parse("kafka").jars(CacheDirectory.find(), ClusterProgress.silent());
    }

    @Test
    @Tag("ci")
    void theDefaultReleaseHasAllNames() {
        assertThat(InternalNames.missingIn(jars())).isEmpty();
    }

    @Test
    @Tag("ci")
    void aBuildWithoutTheBrokersClassesLacksTheirNames() {
        List<Path> others = jars().stream()
                .filter(jar ->
                        ApacheKafka.serverVersion(jar.getFileName().toString()).isEmpty())
                .toList();

        assertThat(String.join("\n", InternalNames.missingIn(others)))
                .contains("Skipped the become-leader state change for", "ReplicaFetcherThread")
                .doesNotContain("metadata-loader");
    }
}
