package io.sunder.harness.io.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import eu.maveniverse.maven.mima.context.ContextOverrides;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.broker.Target;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TargetTest {
    @Test
    void plainKafkaMeansTheDefaultRelease() {
        assertEquals("kafka:4.4.0", Target.parse("kafka").toString());
    }

    @Test
    void aVersionIsKept() {
        assertEquals(new ApacheKafka.Release("4.3.1"), Target.parse("kafka:4.3.1"));
    }

    @Test
    void theBuiltInBrokerIsATarget() {
        assertEquals("target-broker", Target.parse("target-broker").toString());
    }

    @Test
    void toStringRoundTrips(@TempDir Path home) throws Exception {
        Files.createDirectory(home.resolve("libs"));
        Target target = new ApacheKafka.Home(home);
        assertEquals(target, Target.parse(target.toString()));
    }

    @Test
    void aHomeWithoutLibsIsRefusedByName(@TempDir Path home) {
        var refused = assertThrows(IllegalArgumentException.class, () -> new ApacheKafka.Home(home));
        assertTrue(refused.getMessage().contains(home.toString()), refused.getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "kafka:",
                "kafka:../4",
                "pulsar",
                "Kafka",
                "bootstrap:",
                "bootstrap:host",
                "bootstrap:host:99999"
            })
    void anythingElseIsRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> Target.parse(text));
    }

    @TempDir
    Path directory;

    @Test
    void aCachedReleaseNeedsNoResolver() throws Exception {
        Path jar = Files.createFile(directory.resolve("kafka.jar"));
        new ClassPathCache(directory).write("99.0.0", List.of(jar));
        assertEquals(List.of(jar), jars(Target.parse("kafka:99.0.0")));
    }

    @Test
    void aCachedReleaseWithAMissingJarCountsAsAbsent() throws Exception {
        Path jar = Files.createFile(directory.resolve("kafka.jar"));
        ClassPathCache cache = new ClassPathCache(directory);
        cache.write("99.0.0", List.of(jar));
        assertEquals(Optional.of(List.of(jar)), cache.read("99.0.0"));
        Files.delete(jar);
        assertEquals(Optional.empty(), cache.read("99.0.0"));
    }

    @Test
    void aReleaseBefore33IsRefused() {
        String message = assertThrows(IllegalArgumentException.class, () -> Target.parse("kafka:3.2.3"))
                .getMessage();
        assertTrue(message.contains("kafka:3.2.3") && message.contains("3.3"), message);
    }

    @Test
    void aReleaseBefore39IsFormattedByTheNameOfItsMetadataVersion() {
        assertEquals(
                7,
                new KafkaValues(new ApacheKafka.Release("3.3.2"))
                        .staticMetadataLevel()
                        .orElseThrow());
        assertTrue(new KafkaValues(new ApacheKafka.Release("3.9.0"))
                .staticMetadataLevel()
                .isEmpty());
        assertEquals(
                List.of("3.3-IV3", "3.4-IV0", "3.6-IV2", "3.8-IV0"),
                Stream.of(7, 8, 14, 20).map(KafkaValues::metadataVersionName).toList());
    }

    @Test
    void aHomeWithoutAServerJarIsRefused() throws Exception {
        Files.createDirectories(directory.resolve("libs"));
        Files.createFile(directory.resolve("libs/kafka-clients-4.4.0.jar"));
        assertTrue(refusal(new ApacheKafka.Home(directory)).contains("kafka_2.13-VERSION.jar"));
    }

    @Test
    void aHomesJarsAreTakenInOrder() throws Exception {
        Path libs = Files.createDirectories(directory.resolve("libs"));
        Path server = Files.createFile(libs.resolve("kafka_2.13-4.4.0.jar"));
        Path clients = Files.createFile(libs.resolve("kafka-clients-4.4.0.jar"));
        Files.createFile(libs.resolve("notes.txt"));
        assertEquals(List.of(clients, server), jars(new ApacheKafka.Home(directory)));
    }

    @Test
    void workingOfflineIsNamedAsTheReason() {
        MavenClassPath offline = new MavenClassPath(
                "4.4.0",
                ClusterProgress.silent(),
                ContextOverrides.create()
                        .withUserSettings(false)
                        .offline(true)
                        .withLocalRepositoryOverride(directory.resolve("repository")));
        String message = assertThrows(ClusterException.class, offline::resolve).getMessage();
        assertTrue(message.contains("kafka:4.4.0") && message.contains("offline"), message);
    }

    private List<Path> jars(Target target) {
        return target.jvm().orElseThrow().jars(directory, ClusterProgress.silent());
    }

    private String refusal(Target target) {
        return assertThrows(ClusterException.class, () -> jars(target)).getMessage();
    }
}
