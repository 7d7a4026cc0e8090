package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.runner.ScenarioRunner;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Examines the jar that users get. Maven puts it on this test's class path. */
@Tag("ci")
@ResourceLock("Kafka clients of this JVM")
class PackagedClassesIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static List<String> classNames() throws IOException, URISyntaxException {
        try (ZipFile jar = new ZipFile(new File(SunderTest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()))) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class")
                            && !name.endsWith("package-info.class")
                            && !name.startsWith("io/sunder/shaded/"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .toList();
        }
    }

    @Test
    void theJarHasTheCoreButNoCommandLineOrCodeOfNodes() throws IOException, URISyntaxException {
        assertThat(classNames())
                .contains(SunderTest.class.getName(), ScenarioRunner.class.getName())
                .allMatch(name -> name.startsWith("io.sunder."))
                .noneMatch(name -> name.matches("io\\.sunder\\.(broker|harness\\.(cli|search|node))\\..*"));
    }

    /** A release without {@code StorageTool.execute} formats its storage through a class that refers to Kafka's own. */
    @Test
    @SunderTest(target = "kafka:3.6.2", settings = """
            brokers: 1
            topics: [{name: orders, partitions: 1, replication-factor: 1, config: {min.insync.replicas: 1}}]
            workload: {name: log, rate: 100}
            """)
    void startsAnOlderKafka(Run run) {
        run.awaitAcknowledged(150, LIMIT);
    }
}
