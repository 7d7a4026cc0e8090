package io.sunder.harness.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.TargetFile;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.LoopbackAddresses;
import io.sunder.harness.cluster.NeverReadyException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.link.LinkMesh;
import io.sunder.histories.RequiresLinux;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests starting nodes from a target file, with shell commands as programs. */
@Tag("ci")
class TargetFileClusterTest {
    @TempDir
    private Path folder;

    private ClusterSpec spec(String yaml) throws IOException {
        return ClusterSpec.of(Target.parse(Files.writeString(folder.resolve("my.yaml"), "name: mine\n" + yaml)
                        .toString()))
                .withBrokers(2)
                .withReadyTimeout(Duration.ofSeconds(1));
    }

    private void start(ClusterSpec spec) {
        try (LinkMesh mesh = LinkMesh.embedded();
                ProcessCluster cluster = ProcessCluster.create(spec, folder, ClusterProgress.silent())) {
            mesh.add(cluster.links());
            cluster.start();
        }
    }

    @Test
    void readsTheRecoveryCriterionAndTheMaximumOfBrokers() throws IOException {
        Target target = spec("ports: {k: client}\ncommand: [x]\nrecovered-when: leader\nmax-brokers: 4")
                .target();
        assertThat(target.recoveryCriterion()).isEqualTo(Target.RecoveryCriterion.LEADER);
        assertThat(target.file().orElseThrow().maxBrokers()).isEqualTo(4);
    }

    @Test
    void everyShippedFileCanBeRead() {
        TargetFile.BUNDLED.forEach(name -> assertThat(Target.parse(name).file()).isPresent());
    }

    @Test
    void fillsInEachNodesOwnValuesAndLinksEveryPortOfPeersAndServices() throws IOException {
        ClusterSpec spec = spec("""
                ids: {from: 0}
                ports: {kafka: client, rpc: peer, raft: peer, admin: own}
                services: {s3: {command: [s3], port: 9000}}
                command: ["${id} ${address}:${kafka} ${client.host}", "[${peers: {to: $host:$rpc}}]", "${s3.host}:${s3.port}",
                  "${property.a:-x}${property.b:-${number}} $${HOME} $1"]
                """).withProperties(Map.of("a@2", "mine"));
        Addresses addresses = new LoopbackAddresses(7, 9092, spec.topology());

        assertThat(addresses
                        .recipe(Node.broker(2), spec, "/n/data", "")
                        .orElseThrow()
                        .command())
                .containsExactly(
                        "1 127.7.2.2:9094 127.7.200.2",
                        "[{to: broker-1:9092},{to: broker-2:9092}]",
                        "s3:9000",
                        "mine2 ${HOME} $1");
        assertThat(addresses.links())
                .map(link -> link.id().toString())
                .containsExactly("1>2", "1>2.raft", "1>151", "2>1", "2>1.raft", "2>151", "client>1", "client>2");
        assertThat(addresses.hosts(Node.broker(2))).containsEntry("s3", "127.7.2.151");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {k: client}            | ["${adress}"]     | my.yaml:3:11: target.command[0]: unknown placeholder 'adress'; did you mean 'address'?
            {k: client}            | ["${peers: $rpc}"] | unknown placeholder 'rpc'
            {k: client}            | ["${id"]          | has no closing
            {k: client}            | []                | at least one item was expected
            {k: peer}              | [x]               | a port for clients was expected
            {k: clients}           | [x]               | did you mean 'client'?
            {k: client, l: client} | [x]               | a broker can have only one such port
            {data: client}         | [x]               | that is not already a placeholder
            """)
    void anErrorIsReportedWithItsPosition(String ports, String command, String message) {
        assertThatThrownBy(() -> spec("ports: " + ports + "\ncommand: " + command))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(message);
    }

    @Test
    void allErrorsAreReportedTogether() {
        assertThatThrownBy(() -> spec("""
                        ports: {k: client}
                        cmd: ["${adress}", "${s3.port}", "${prot}"]
                        replication: pul
                        services: {s3: {command: [x], environment: {A: b}}}
                        """))
                .satisfies(error -> assertThat(error.getMessage().lines()).hasSize(5))
                .hasMessageContainingAll("mean 'command'", "mean 'address'", "'prot'", "mean 'pull'", "mean 'env'");
    }

    @Test
    @RequiresLinux("it starts a cluster of processes")
    void aProgramThatExitsImmediatelyIsReportedWithItsOutput() {
        assertThatThrownBy(() -> start(spec("ports: {k: client}\ncommand: [sh, -c, 'echo no licence; exit 3']")
                        .withReadyTimeout(Duration.ofMinutes(1))))
                .hasMessageContainingAll("exited with code 3", "no licence", "my.yaml is correct");
    }

    @Test
    @RequiresLinux("it starts a cluster of processes")
    void aProgramThatNeverBecomesReadyIsKilledWithItsDescendants() throws IOException {
        assertThatThrownBy(() -> start(
                        spec("ports: {k: client}\nready: {log: serving}\ncommand: [sh, -c, '(setsid sleep 99 & echo $! >orphan); echo thinking; sleep 99']")
                                .withReadyTimeout(Duration.ofSeconds(5))))
                .isInstanceOf(NeverReadyException.class)
                .hasMessageContainingAll("broker-1 has not printed 'serving'", "thinking");
        long orphan = Long.parseLong(
                Files.readString(folder.resolve("nodes/broker-1/orphan")).strip());
        await().until(() -> ProcessIdentity.of(orphan).isEmpty());
    }

    @Test
    @RequiresLinux("it starts a cluster of processes")
    void aStartIsAwaitedWhileItAdvancesButNotForever() {
        assertThat(timeUntilNeverReady("for i in $(seq 200); do s=x$s; echo step $s; sleep 0.1; done; echo ended"))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(5));
        assertThat(folder.resolve("nodes/broker-1/server.log")).content().doesNotContain("ended");
    }

    @Test
    @RequiresLinux("it starts a cluster of processes")
    void retriesDoNotExtendAStart() {
        assertThat(timeUntilNeverReady("for i in $(seq 200); do echo attempt $i; sleep 0.1; done"))
                .isLessThan(Duration.ofSeconds(5));
    }

    @Test
    @RequiresLinux("it starts a cluster of processes")
    void aNodeThatExitsAfterTheTimeoutWasNeverReady() {
        assertThat(timeUntilNeverReady("for i in $(seq 25); do s=x$s; echo step $s; sleep 0.1; done; exit 1"))
                .isGreaterThan(Duration.ofSeconds(1));
    }

    private Duration timeUntilNeverReady(String script) {
        String yaml = "ports: {k: client}\nready: {log: serving}\ncommand: [sh, -c, '" + script + "']";
        String summary =
                assertThrows(NeverReadyException.class, () -> start(spec(yaml))).summary();
        return Duration.ofMillis(Long.parseLong(summary.replaceFirst(".* after (\\d+) ms.*", "$1")));
    }

    @Test
    @RequiresLinux("it starts a cluster of processes")
    void aFixedPortThatIsInUseIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            assertThatThrownBy(() -> start(spec("ports: {k: client}\ncommand: [x]\nservices: {s3: {command: [y], port: "
                            + taken.getLocalPort() + "}}")))
                    .hasMessageContaining("s3 must listen on port " + taken.getLocalPort() + ", which is in use");
        }
    }

    @Test
    void containersAreSuggestedIfNamespacesAreUnavailable() throws IOException {
        Path hosts = Files.createFile(folder.resolve("hosts"));
        assertThatThrownBy(() -> ProgramLaunch.hostsWrapper("false", hosts)).hasMessageContaining("--runtime docker");
    }
}
