package io.sunder.harness.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BrokerProbe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.runtime.process.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
class ClusterShapesIT {
    private static final ClusterSpec SMALL =
            ClusterSpec.of(Target.parse("kafka")).withBrokers(1);

    private static final ClusterSpec BUILT_IN =
            ClusterSpec.of(Target.parse("target-broker")).withBrokers(1);

    @TempDir
    Path directory;

    @Test
    void twoClustersRunConcurrentlyInIsolation() throws Exception {
        try (RunningCluster first = RunningCluster.start(SMALL, directory.resolve("a"));
                RunningCluster second = RunningCluster.start(SMALL, directory.resolve("b"))) {
            assertNotEquals(first.cluster().bootstrapServers(), second.cluster().bootstrapServers());
            assertNotEquals(clusterId(first), clusterId(second));
            first.cluster().node(1).kill();
            assertEquals(NodeState.RUNNING, second.cluster().state(1));
            assertTrue(!second.cluster().checkMesh().isEmpty());
        }
    }

    @Test
    void threeControllersFormOneQuorumThroughTheMesh() throws Exception {
        // Long timeouts: on a busy machine the first leader may be deposed before it commits anything. Kafka 4.4.0
        // brokers that have fetched from it then lose the voter set and never register.
        ClusterSpec spec = SMALL.withControllers(3)
                .withProperties(Map.of(
                        "controller.quorum.election.timeout.ms",
                        "3000",
                        "controller.quorum.fetch.timeout.ms",
                        "10000",
                        "controller.quorum.request.timeout.ms",
                        "5000"));
        try (RunningCluster running = RunningCluster.start(spec, directory)) {
            ProcessCluster cluster = running.cluster();
            BrokerProbe probe = new BrokerProbe(cluster.directAddress(1), 1000);
            assertEquals(Optional.of(Set.of(101, 102, 103)), probe.liveVoters());
            Set<LinkId> links = cluster.checkMesh().keySet();
            long among =
                    links.stream().filter(link -> link.from().startsWith("10")).count();
            assertTrue(among >= 2, "both followers fetch from the leader: " + links);
        }
    }

    @Test
    void aLocalBuildRunsFromItsDirectory() throws Exception {
        Path libs = Files.createDirectories(directory.resolve("home/libs"));
        List<Path> jars = SMALL.target().jvm().orElseThrow().jars(CacheDirectory.find(), ClusterProgress.silent());
        for (Path jar : jars) {
            Files.createLink(libs.resolve(jar.getFileName()), jar);
        }
        ClusterSpec spec = ClusterSpec.of(new ApacheKafka.Home(directory.resolve("home")))
                .withBrokers(1)
                .withJvmOptions(List.of("-Xshare:off"));
        try (RunningCluster running = RunningCluster.start(spec, directory.resolve("run"))) {
            assertTrue(!running.cluster().checkMesh().isEmpty());
        }
    }

    @Test
    void aCorruptClassDataArchiveIsIgnored() throws Exception {
        Path damaged = Files.writeString(directory.resolve("damaged.jsa"), "no archive");
        ClusterSpec spec = BUILT_IN.withJvmOptions(List.of("-XX:SharedArchiveFile=" + damaged));
        try (RunningCluster running = RunningCluster.start(spec, directory.resolve("run"))) {
            assertEquals(NodeState.RUNNING, running.cluster().state(1));
        }
    }

    private static String clusterId(RunningCluster running) throws Exception {
        return Files.readAllLines(running.cluster().node(1).files().directory().resolve("data/meta.properties"))
                .stream()
                .filter(line -> line.startsWith("cluster.id="))
                .findFirst()
                .orElseThrow();
    }
}
