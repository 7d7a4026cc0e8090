package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network.Ipam;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.error.ClusterException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.testcontainers.containers.Network;

/** The private network of a run, with static addresses. It owns the run's containers and volumes. Thread-safe. */
public final class RunNetwork implements AutoCloseable {
    private static final int ATTEMPTS = 10;

    private final DockerDaemon daemon;
    private final String name;
    private final Network network;
    private final Subnet subnet;
    private final List<RunContainer> containers = new ArrayList<>();
    private final Set<String> volumes = new HashSet<>();
    private boolean closed;

    private RunNetwork(DockerDaemon daemon, String name, Network network, Subnet subnet) {
        this.daemon = daemon;
        this.name = name;
        this.network = network;
        this.subnet = subnet;
    }

    /**
     * Creates the network. Docker knows which subnets are free, but allows static addresses only in an explicitly
     * configured subnet. This method therefore creates and removes a probe network, and then requests its subnet. It
     * retries if another run takes the subnet in between.
     */
    public static RunNetwork create(DockerDaemon daemon) {
        // Every container that publishes a port is on such a network.
        daemon.requireConsentToPublish(System.getenv());
        Leftovers.remove(daemon, Leftovers.MIN_AGE);
        String name = RunContainer.newName();
        for (int attempt = 1; ; attempt++) {
            try {
                Ipam.Config free = freeAddresses(daemon, name + "-probe");
                Ipam ipam = new Ipam()
                        .withConfig(
                                new Ipam.Config().withSubnet(free.getSubnet()).withGateway(free.getGateway()));
                Network network = bridge(name, command -> command.withIpam(ipam));
                return new RunNetwork(daemon, name, network, Subnet.parse(free.getSubnet()));
            } catch (DockerException e) {
                if (attempt == ATTEMPTS) {
                    throw daemon.failure(
                            "create a network (if it has no addresses left, run 'docker network prune')", e);
                }
            }
        }
    }

    private static Network bridge(String name, Consumer<CreateNetworkCmd> settings) {
        Network network = Network.builder()
                .driver("bridge")
                .createNetworkCmdModifier(command -> command.withName(name).withLabels(Leftovers.labels(name)))
                .createNetworkCmdModifier(settings)
                .build();
        SharedTestcontainers.withoutRyuk(network::getId); // creates it
        return network;
    }

    private static Ipam.Config freeAddresses(DockerDaemon daemon, String name) {
        try (Network probe = bridge(name, command -> {})) {
            Ipam ipam = daemon.client()
                    .inspectNetworkCmd()
                    .withNetworkId(probe.getId())
                    .exec()
                    .getIpam();
            return ipam.getConfig().stream()
                    .filter(config -> config.getSubnet().indexOf(':') < 0)
                    .findFirst()
                    .orElseThrow(() -> new ClusterException(
                            "Docker created a network without IPv4 addresses; enable IPv4 in its configuration"));
        }
    }

    public DockerDaemon daemon() {
        return daemon;
    }

    /** Returns the name prefix of all the run's resources. */
    public String name() {
        return name;
    }

    public Subnet subnet() {
        return subnet;
    }

    /** Returns a new container of this network, which is not started yet. {@code role} ends its name. */
    public ShellContainer container(String image, String role, InetAddress address) {
        return add(new ShellContainer(daemon, image, name + "-" + role), address);
    }

    /** Gives a container that is not started yet an address in this network. */
    <T extends RunContainer> T add(T container, InetAddress address) {
        own(container)
                .withNetwork(network)
                .withCreateContainerCmdModifier(command -> command.withIpv4Address(address.getHostAddress()));
        return container;
    }

    /** Makes a container that is not started yet a part of the run, without an address. */
    public synchronized <T extends RunContainer> T own(T container) {
        if (closed) {
            throw new ClusterException("the network " + name + " has been removed");
        }
        containers.add(container);
        container.withLabel(Leftovers.RUN, name);
        return container;
    }

    /** Returns the name of a volume, and creates it on first use with the options of Docker's local driver. */
    public synchronized String volume(String role, Map<String, String> options) {
        String volume = name + "-" + role;
        if (volumes.add(volume)) {
            daemon.call(
                    "create volume " + volume,
                    docker -> docker.createVolumeCmd()
                            .withName(volume)
                            .withDriverOpts(options)
                            .withLabels(Leftovers.labels(name)));
        }
        return volume;
    }

    /** Removes the containers, the volumes and the network. */
    @Override
    public synchronized void close() {
        closed = true;
        try (network) {
            containers.parallelStream().forEach(RunContainer::stop);
            volumes.forEach(
                    volume -> daemon.callIfExists("remove volume " + volume, docker -> docker.removeVolumeCmd(volume)));
        }
    }

    /** An IPv4 subnet, given by its network address and prefix length. */
    public record Subnet(int first, int bits) {
        /** Parses CIDR notation such as {@code 172.18.0.0/16}. */
        static Subnet parse(String text) {
            int slash = text.indexOf('/');
            if (!text.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}/[0-9]{1,2}")) {
                throw new ClusterException("Docker returned a network with the subnet '" + text
                        + "'; an IPv4 network such as 172.18.0.0/16 was expected");
            }
            try {
                byte[] bytes = InetAddress.getByName(text.substring(0, slash)).getAddress();
                return new Subnet(ByteBuffer.wrap(bytes).getInt(), Integer.parseInt(text.substring(slash + 1)));
            } catch (UnknownHostException e) {
                throw new ClusterException("'" + text + "' is not a subnet: " + e.getMessage(), e);
            }
        }

        /** Returns a host address, counted from 1, or throws {@link ClusterException} if the subnet is too small. */
        InetAddress address(int index) {
            long size = 1L << (32 - bits);
            if (index <= 0 || index >= size - 1) {
                throw new ClusterException("the network " + this + " that Docker allocated has only " + (size - 2)
                        + " addresses, too few for this cluster; configure larger subnets (default-address-pools in Docker's"
                        + " daemon.json), or use fewer brokers");
            }
            return toAddress(first + index);
        }

        /** Returns a host address, counted from 0 at the last one. */
        public InetAddress addressFromEnd(int index) {
            return address((1 << (32 - bits)) - 2 - index);
        }

        private static InetAddress toAddress(int number) {
            return Addresses.fromBytes(ByteBuffer.allocate(4).putInt(number).array());
        }

        @Override
        public String toString() {
            return toAddress(first).getHostAddress() + "/" + bits;
        }
    }
}
