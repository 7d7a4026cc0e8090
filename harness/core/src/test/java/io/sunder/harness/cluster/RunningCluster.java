package io.sunder.harness.cluster;

import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.runtime.process.ProcessCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/** A started cluster and its link mesh. */
public record RunningCluster(ProcessCluster cluster, LinkMesh mesh) implements AutoCloseable {
    public static RunningCluster start(ClusterSpec spec, Path runDirectory) {
        RunningCluster running = prepare(spec, runDirectory);
        try {
            running.cluster.start();
            return running;
        } catch (RuntimeException e) {
            running.close();
            throw e;
        }
    }

    /** Prepares a cluster without starting it. */
    static RunningCluster prepare(ClusterSpec spec, Path runDirectory) {
        ProcessCluster cluster = ProcessCluster.create(spec, runDirectory, System.out::println);
        LinkMesh mesh = LinkMesh.embedded();
        mesh.add(cluster.links());
        return new RunningCluster(cluster, mesh);
    }

    @Override
    public void close() {
        cluster.close();
        mesh.close();
    }

    /**
     * Creates a topic. On a busy machine a broker may retry the request to the controller and get TopicExistsException.
     */
    public static void create(Admin admin, NewTopic topic) throws Exception {
        try {
            admin.createTopics(List.of(topic)).all().get(60, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }
}
