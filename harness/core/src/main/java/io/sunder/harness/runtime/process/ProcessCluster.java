package io.sunder.harness.runtime.process;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.ConnectionTable;
import io.sunder.harness.cluster.Credentials;
import io.sunder.harness.cluster.LoopbackAddresses;
import io.sunder.harness.cluster.MeshCheck;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.cluster.SecretFiles;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.runtime.process.NodeCommand.NodeProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A cluster of local processes. It holds its addresses from creation until it is closed. Its nodes exit if the harness
 * JVM is killed.
 */
public final class ProcessCluster extends BrokerCluster {
    private final AddressClaim claim;
    private final ProcessRecord record;
    private final SecretFiles secrets;
    private final List<NodeProcess> processes;

    private ProcessCluster(
            ClusterSpec spec,
            AddressClaim claim,
            Credentials credentials,
            ProcessRecord record,
            SecretFiles secrets,
            List<NodeProcess> processes) {
        super(spec, claim.addresses(), credentials, processes);
        this.claim = claim;
        this.record = record;
        this.secrets = secrets;
        this.processes = processes;
    }

    /**
     * Prepares a cluster without starting it: kills orphans of earlier runs, downloads the target, claims addresses and
     * writes the nodes' files.
     *
     * @param runDirectory the parent of each node's {@code nodes/NAME} directory
     * @param progress receives messages about slow steps
     * @throws ClusterException if the target is unavailable, no addresses are free, or a directory is not writable
     */
    public static ProcessCluster create(ClusterSpec spec, Path runDirectory, ClusterProgress progress) {
        spec.target().requireControllers(spec.controllers());
        Path cache = CacheDirectory.find(progress);
        ProcessRecord.killOrphans(cache).forEach(progress::step);
        List<NodeProgram> programs = new ArrayList<>();
        for (Target target : spec.targets()) {
            target.jvm()
                    .ifPresent(jvm -> programs.add(NodeProgram.prepare(jvm, spec.jvmOptions(), cache, progress)
                            .appending(RemoteStore.jars(spec, jvm, cache, progress))
                            .appending(spec.jars())));
        }
        AddressClaim claim = AddressClaim.acquire(cache.resolve("clusters"), spec.topology(), progress);
        Map<Node, MountedDisk> disks = new HashMap<>();
        SecretFiles secrets = new SecretFiles();
        try {
            Path directory = runDirectory.toAbsolutePath().normalize();
            Credentials credentials = Credentials.generate(spec.security(), claim.addresses());
            Map<Node, Map<Target, NodeLaunch>> commands = new HashMap<>();
            for (Node node : spec.topology().hosts()) {
                commands.put(node, prepare(node, spec, claim.addresses(), credentials, secrets, programs, directory));
                if (node.isBroker()) {
                    Path data = NodeFiles.of(directory, node).data();
                    spec.faultSupport()
                            .diskBytes()
                            .ifPresent(bytes -> disks.put(node, MountedDisk.mount(node, data, bytes)));
                }
            }
            // Created last, so that an earlier failure leaves no record to delete.
            ProcessRecord record = ProcessRecord.create(cache, claim.addresses().number());
            List<NodeProcess> processes = new ArrayList<>();
            for (Node node : spec.topology().hosts()) {
                NodeFiles files = NodeFiles.of(directory, node);
                Optional<MountedDisk> disk = Optional.ofNullable(disks.get(node));
                processes.add(new NodeProcess(
                        node,
                        files,
                        spec,
                        Objects.requireNonNull(commands.get(node)),
                        claim.addresses().boundBy(node),
                        record,
                        disk));
            }
            return new ProcessCluster(spec, claim, credentials, record, secrets, processes);
        } catch (RuntimeException e) {
            disks.values().forEach(MountedDisk::close);
            secrets.close();
            claim.close();
            throw e;
        }
    }

    /** Writes a node's files, which all its targets share, and returns the command for each target. */
    private static Map<Target, NodeLaunch> prepare(
            Node node,
            ClusterSpec spec,
            LoopbackAddresses addresses,
            Credentials credentials,
            SecretFiles secrets,
            List<NodeProgram> programs,
            Path runDirectory) {
        NodeFiles files = NodeFiles.of(runDirectory, node);
        String cluster = runDirectory + "/" + addresses.number();
        Optional<NodeRecipe> recipe = addresses.recipe(node, spec, files.data().toString(), cluster);
        if (recipe.isPresent()) {
            return Map.of(spec.target(), ProgramLaunch.prepare(recipe.get(), node, files, addresses));
        }
        NodeLayout layout = addresses.layout(node, files.data().toString());
        Path properties = secrets.write(
                files,
                programs.get(0).target().files(layout, RemoteStore.propertiesOf(spec, node, files)),
                addresses.hosts(node));
        Map<Target, NodeLaunch> commands = new HashMap<>();
        for (NodeProgram program : programs) {
            commands.put(
                    program.target(),
                    program.commandFor(layout, spec, files, properties, cluster).with(credentials.nodeEnvironment()));
        }
        return commands;
    }

    /** Without links the nodes could not reach each other, and startup would time out with a misleading message. */
    @Override
    protected void requireLinks() {
        for (LinkEndpoint link : links()) {
            if (!AddressClaim.isInUse(link.listen())) {
                throw new ClusterException(
                        "nothing listens for the link " + link.id().printed() + " at "
                                + Addresses.format(link.listen())
                                + "; all links must be in the mesh before the cluster starts");
            }
        }
    }

    @Override
    protected List<MeshCheck.NodeConnections> connections() {
        Map<Long, Node> live = new HashMap<>();
        processes.forEach(each -> each.pid().ifPresent(pid -> {
            live.put(pid, each.node());
            each.children().forEach(child -> live.put(child.pid(), each.node()));
        }));
        List<MeshCheck.NodeConnections> seen = new ArrayList<>();
        ConnectionTable.of(live.keySet())
                .forEach((pid, connections) -> seen.add(new MeshCheck.NodeConnections(
                        Objects.requireNonNull(live.get(pid)), "pid " + pid, connections)));
        return seen;
    }

    /** Returns the pid of a node, or empty if no process is alive. */
    public OptionalLong pid(int id) {
        return processes.stream()
                .filter(each -> each.node().id() == id)
                .findFirst()
                .map(NodeProcess::pid)
                .orElse(OptionalLong.empty());
    }

    /** Keeps the record if a node could not be killed, so that the next run can clean up. */
    @Override
    protected void release(boolean allExited) {
        try {
            if (allExited) {
                record.delete();
            }
        } finally {
            secrets.close();
            claim.close();
        }
    }
}
