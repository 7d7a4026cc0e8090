package io.sunder.harness.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.link.LinkMesh;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 leads orders-0, and has it in the log directory {@code b}. */
class LogDirFaultsTest {
    private static final LogDirState EMPTY_A = new LogDirState("/data/a", true, List.of(), Map.of());

    private final FaultFixture fixture = new FaultFixture();
    private final LinkMesh mesh = LinkMesh.embedded();

    @TempDir
    private Path data;

    @BeforeEach
    void createLogDirs() throws IOException {
        Files.createDirectories(data.resolve("a"));
        Files.createDirectories(data.resolve("b/orders-0"));
        fixture.cluster.data = Optional.of(data);
        fixture.cluster.properties = Map.of("log.dirs", "a,b");
        fixture.administrator.logDirs =
                List.of(EMPTY_A, new LogDirState("/data/b", true, List.of("orders-0"), Map.of()));
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private Injection prepare(String fault) {
        return FaultFixture.prepare(fixture.on(mesh), FaultFixture.read(fault, 1));
    }

    private Injection start(String fault) {
        Injection injection = prepare(fault);
        injection.start();
        return injection;
    }

    @Test
    void theDirectoryOfThePartitionFailsAndIsBackAfterARestart() {
        Injection injection = start("fail-log-dir: leader(orders-0)");
        assertThat(data.resolve("b")).isRegularFile();
        fixture.administrator.logDirs = List.of(EMPTY_A, new LogDirState("/data/b", false, List.of(), Map.of()));
        assertThat(injection.witness().orElseThrow()).contains("b of broker-1", "reported it as offline");

        injection.heal();
        injection.heal();

        assertThat(data.resolve("b/orders-0")).isDirectory();
        assertThat(fixture.cluster.node(1).incarnation().number()).isEqualTo(2);
        assertThat(fixture.cluster.state(1)).isEqualTo(NodeState.RUNNING);
        assertThat(injection.problem()).isEmpty();
    }

    @Test
    void aFailureThatTheBrokerNeverReportsIsAProblem() {
        Injection injection = start("fail-log-dir: {nodes: 1, log-dir: b, replace: true}");
        assertThat(injection.witness().orElseThrow()).doesNotContain("offline");

        injection.heal();

        assertThat(data.toFile().list()).containsExactly("a");
        assertThat(injection.problem().orElseThrow()).startsWith("broker-1 did not report b as offline");
    }

    @Test
    void aDirectoryThatCannotBeBlockedIsNotSaidToBeInaccessible() throws IOException {
        Files.createDirectories(data.resolve("b.failed").resolve("in-the-way"));
        Injection injection = prepare("fail-log-dir: {nodes: 1, log-dir: b}");

        assertThatThrownBy(injection::start).hasMessageContaining("could not be made inaccessible");
        assertThat(injection.witness().orElseThrow()).contains("could not be made inaccessible");
        assertThat(injection.problem().orElseThrow()).contains("could not be made inaccessible");
    }

    @Test
    void theLastDirectoryNeverFails() {
        start("fail-log-dir: {nodes: 1, log-dir: a}");
        Injection second = prepare("fail-log-dir: {nodes: 1, log-dir: b}");

        assertThatThrownBy(second::start).hasMessageContaining("the last log directory");
        second.heal();

        assertThat(second.witness()).isEmpty();
        assertThat(fixture.cluster.node(1).incarnation().number()).isEqualTo(1);
    }

    @Test
    void aReplicaMovesToTheOtherDirectory() throws InterruptedException {
        Injection injection = start("move-replicas: {nodes: 1, every: 1m}");
        assertThat(fixture.administrator.logDirMoves.take()).isEqualTo(Map.of("orders-0", "/data/a"));
        injection.heal();

        assertThat(injection.witness().orElseThrow()).contains("1 begun");
    }

    @Test
    void aRefusedMoveIsNoWitness() {
        fixture.administrator.trouble = Optional.of(new AdminException("refused"));
        Injection injection = start("move-replicas: 1");
        injection.heal();

        assertThat(fixture.administrator.logDirMoves).isNotEmpty();
        assertThat(injection.witness()).isEmpty();
    }

    @Test
    void aFaultMustIdentifyOneOfTheDirectories() {
        assertThatThrownBy(() -> FaultFixture.read("fail-log-dir: 1", 1))
                .hasMessageContaining("'log-dir' or 'partition'");
        assertThat(Capabilities.of(fixture.cluster)
                        .missingFor(FaultFixture.read("fail-log-dir: {nodes: 1, log-dir: c}", 1)))
                .contains("a log directory 'c', but the brokers have [a, b]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a,a", "a,", "a,/tmp/b", "a,..", "a,meta.properties"})
    void onlyDistinctPlainNamesAreLogDirs(String value) {
        assertThatThrownBy(() -> LogDirs.of(Map.of("log.dirs", value))).hasMessageContaining("different names");
    }
}
