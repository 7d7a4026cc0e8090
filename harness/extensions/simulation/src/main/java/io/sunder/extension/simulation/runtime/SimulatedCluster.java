package io.sunder.extension.simulation.runtime;

import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.Credentials;
import io.sunder.harness.cluster.LoopbackAddresses;
import io.sunder.harness.cluster.MeshCheck;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.net.SimulatedNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A cluster whose nodes are processes of the current simulation. They have the same files, addresses and main class as
 * local processes.
 */
public final class SimulatedCluster extends BrokerCluster {
    /** A simulation has a network of its own, so its first cluster always has the same addresses. */
    private static final int FIRST_CLUSTER_NUMBER = 2;

    private static final int FIRST_PORT = 9092;

    private final List<SimulatedNode> members;

    private SimulatedCluster(ClusterSpec spec, Addresses addresses, List<SimulatedNode> members) {
        super(spec, addresses, Credentials.NONE, members);
        this.members = members;
    }

    /** Writes the nodes' files, without starting the cluster. Must be called by a thread of a worker's simulation. */
    public static SimulatedCluster create(ClusterSpec spec, Path runDirectory) {
        spec.target().requireControllers(spec.controllers());
        Addresses addresses = new LoopbackAddresses(
                FIRST_CLUSTER_NUMBER + WorkerContext.current().countCluster(), FIRST_PORT, spec.topology());
        List<SimulatedNode> members = spec.topology().hosts().stream()
                .map(node -> new SimulatedNode(node, NodeFiles.of(runDirectory, node), spec, addresses))
                .toList();
        return new SimulatedCluster(spec, addresses, members);
    }

    /** Loading the target's classes here would add steps to a worker's first simulation only. */
    @Override
    public NewerVersions newerVersions() {
        return WorkerContext.current().newerVersions();
    }

    @Override
    protected boolean runsInRealTime() {
        return false;
    }

    @Override
    protected void requireLinks() {
        for (LinkEndpoint link : links()) {
            if (!SimulatedNetwork.of(Simulation.current()).isListening(link.listen())) {
                throw new ClusterException(
                        "nothing listens for the link " + link.id().printed());
            }
        }
    }

    @Override
    protected List<MeshCheck.NodeConnections> connections() {
        return members.stream()
                .map(member -> new MeshCheck.NodeConnections(
                        member.node(), "", SimulatedPrograms.connections(member.simulated(), false)))
                .toList();
    }

    @Override
    public Optional<RunningProgram.Host> programHost() {
        return Optional.of(new SimulatedPrograms());
    }

    @Override
    protected void release(boolean allExited) {}
}
