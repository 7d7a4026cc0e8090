package io.sunder.harness.fault;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.runtime.container.RunningContainers;
import io.sunder.harness.runtime.process.ProcessCluster;
import java.nio.file.Path;
import java.util.function.IntFunction;

/**
 * A started cluster on one of the runtimes.
 *
 * @param end closes the cluster and its links
 */
public record RunningKafka(BrokerCluster cluster, IntFunction<Path> data, Runnable end) implements AutoCloseable {
    /** Starts one on a runtime. */
    @FunctionalInterface
    public interface Starter {
        RunningKafka start(ClusterSpec spec, Path directory);
    }

    public static RunningKafka asProcesses(ClusterSpec spec, Path directory) {
        ProcessCluster cluster = ProcessCluster.create(spec, directory, ClusterProgress.silent());
        LinkMesh mesh = LinkMesh.embedded();
        mesh.add(cluster.links());
        return started(
                new RunningKafka(cluster, id -> cluster.node(id).files().data(), () -> closeBoth(cluster, mesh)));
    }

    public static RunningKafka inContainers(ClusterSpec spec, Path directory) {
        RunningContainers running = RunningContainers.prepare(spec, directory);
        return started(new RunningKafka(running.cluster(), running::copyOfData, running::close));
    }

    private static RunningKafka started(RunningKafka running) {
        try {
            running.cluster.start();
            return running;
        } catch (RuntimeException e) {
            running.close();
            throw e;
        }
    }

    /** Prepares a node fault, which needs no links. */
    public Injection prepare(Fault fault, Roles roles, Administrator administrator) {
        try (LinkMesh none = LinkMesh.embedded()) {
            return FaultFixture.prepare(new FaultContext(cluster, none, roles, administrator), fault);
        }
    }

    private static void closeBoth(BrokerCluster cluster, LinkMesh mesh) {
        try {
            mesh.close();
        } finally {
            cluster.close();
        }
    }

    @Override
    public void close() {
        end.run();
    }
}
