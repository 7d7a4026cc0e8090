package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.runtime.container.Leftovers.RunLabels;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * The private network of a run, with statically assigned addresses. All the run's containers are attached to it.
 *
 * @param name the name prefix of all the run's resources
 * @param labels the labels of all the run's resources
 * @param id Docker's network id
 */
record RunNetwork(DockerDaemon daemon, String name, Map<String, String> labels, String id, Subnet subnet) {
    private static final int ATTEMPTS = 10;

    /**
     * Creates the network. Docker knows which subnets are free, but allows static addresses only in an explicitly
     * configured subnet. This method therefore creates and removes a probe network, and then requests its subnet. It
     * retries if another run takes the subnet in between.
     */
    static RunNetwork create(DockerDaemon daemon, String name) {
        Map<String, String> labels = RunLabels.of(name).asMap();
        for (int attempt = 1; ; attempt++) {
            Network.Ipam.Config free = freeAddresses(daemon, name + "-probe", labels);
            try {
                Network.Ipam ipam = new Network.Ipam()
                        .withConfig(new Network.Ipam.Config()
                                .withSubnet(free.getSubnet())
                                .withGateway(free.getGateway()));
                String id = bridge(daemon.client(), name, labels)
                        .withIpam(ipam)
                        .exec()
                        .getId();
                return new RunNetwork(daemon, name, labels, id, Subnet.parse(free.getSubnet()));
            } catch (DockerException e) {
                if (attempt == ATTEMPTS) {
                    throw daemon.failure("create the run's network " + name + " (" + ATTEMPTS + " attempts)", e);
                }
            }
        }
    }

    private static CreateNetworkCmd bridge(DockerClient docker, String name, Map<String, String> labels) {
        return docker.createNetworkCmd().withName(name).withDriver("bridge").withLabels(labels);
    }

    private static Network.Ipam.Config freeAddresses(DockerDaemon daemon, String name, Map<String, String> labels) {
        String action = "create a network; remove unused ones with 'docker network prune' if it has no addresses left";
        String id = daemon.call(action, docker -> bridge(docker, name, labels)).getId();
        try {
            Network probe = daemon.call(
                    "inspect network " + name,
                    docker -> docker.inspectNetworkCmd().withNetworkId(id));
            return probe.getIpam().getConfig().stream()
                    .filter(config -> config.getSubnet().indexOf(':') < 0)
                    .findFirst()
                    .orElseThrow(() -> new ClusterException(
                            "Docker created a network without IPv4 addresses; enable IPv4 in its configuration"));
        } finally {
            Leftovers.removeNetwork(daemon, id);
        }
    }

    /** Returns a request to create a container that has the run's labels. */
    CreateContainerCmd containerCommand(String image, String containerName, HostConfig host) {
        return daemon.client()
                .createContainerCmd(image)
                .withName(containerName)
                .withLabels(labels)
                .withHostConfig(host);
    }

    /** An IPv4 subnet, given by its network address and prefix length. */
    record Subnet(int first, int bits) {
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

        private static InetAddress toAddress(int number) {
            return Addresses.fromBytes(ByteBuffer.allocate(4).putInt(number).array());
        }

        @Override
        public String toString() {
            return toAddress(first).getHostAddress() + "/" + bits;
        }
    }
}
