package io.sunder.harness.runtime;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.link.LinkMesh;
import java.util.Optional;
import java.util.function.Function;

/**
 * A cluster and the mesh for its links.
 *
 * @param image the image of the brokers; empty if they do not run in containers
 */
public record LinkedCluster(BrokerCluster cluster, LinkMesh mesh, Optional<String> image) implements AutoCloseable {

    /** Creates a cluster whose link engine runs in this JVM. */
    public static LinkedCluster withLocalLinks(ClusterRequest request, Function<LinkMesh, BrokerCluster> factory) {
        return withLinks(request, request.engine().mesh(request.seed()), factory);
    }

    /** Creates a cluster that owns the given mesh. */
    public static LinkedCluster withLinks(
            ClusterRequest request, LinkMesh mesh, Function<LinkMesh, BrokerCluster> factory) {
        try {
            BrokerCluster cluster = factory.apply(mesh);
            request.onCreated().accept(cluster);
            return new LinkedCluster(cluster, mesh, Optional.empty());
        } catch (RuntimeException e) {
            mesh.close();
            throw e;
        }
    }

    @Override
    public void close() {
        // Engines in containers stop with the cluster, so the mesh must be closed first.
        boolean meshFirst = image.isPresent();
        try {
            (meshFirst ? (Runnable) mesh::close : (Runnable) cluster::close).run();
        } finally {
            (meshFirst ? (Runnable) cluster::close : (Runnable) mesh::close).run();
        }
    }
}
