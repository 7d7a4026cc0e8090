package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.LoopbackPorts;
import io.sunder.harness.cluster.Routes;
import io.sunder.harness.proxy.TcpRelay;
import io.sunder.histories.history.InstanceNames;
import io.sunder.workloads.application.Application.Launch;
import io.sunder.workloads.application.Application.Program;
import io.sunder.workloads.application.Application.Service;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The instances and services that run in images. Each has the addresses of its variables on its own loopback interface,
 * from where they lead to this machine. It therefore uses the same links as a command would.
 */
final class ApplicationContainers {
    private final ApplicationEnvironment environment;
    private final ApplicationNetwork network;
    private final Map<String, ProgramContainer> containers = new HashMap<>();

    /** Prepares the containers without starting the programs. */
    ApplicationContainers(ApplicationEnvironment environment, ApplicationNetwork network) {
        this.environment = environment;
        this.network = network;
        List<Program> instances = environment.application().instances();
        for (int number = 1; number <= instances.size(); number++) {
            int port = environment.instancePorts().get(number - 1);
            add(InstanceNames.name(number), instances.get(number - 1).launch(), environment.routes(number), port, port);
        }
        for (Service service : environment.application().services()) {
            int port = environment.address(service).getPort();
            add(
                    ServiceProcess.name(service),
                    service.launch(),
                    environment.routes(ApplicationEnvironment.NO_INSTANCE),
                    service.port().orElse(port),
                    port);
        }
    }

    private void add(String name, Launch launch, Routes routes, int inside, int outside) {
        if (launch.image().isEmpty()) {
            return;
        }
        List<InetSocketAddress> known = new ArrayList<>(routes.brokers());
        known.addAll(routes.services().values());
        environment.instancePorts().forEach(port -> known.add(LoopbackPorts.address(port)));
        Map<InetSocketAddress, TcpRelay.Upstream> forwarded = new LinkedHashMap<>();
        known.forEach(address -> forwarded.put(address, client -> TcpRelay.connect(address)));
        environment
                .fixedAddresses()
                .forEach((address, destinations) -> forwarded.put(
                        Routes.parse(address), FixedAddress.inTurn(client -> destinations.apply(routes))));
        forwarded.keySet().removeIf(address -> address.getPort() == inside || !ProgramContainer.canForward(address));
        containers.put(
                name, network.add(name, launch.image().get(), new ProgramContainer.Ports(inside, outside, forwarded)));
    }

    /** Returns the container of an instance or a service, if it has an image. */
    Optional<ProgramContainer> of(String name) {
        return Optional.ofNullable(containers.get(name));
    }

    Optional<String> failure() {
        return containers.values().stream()
                .flatMap(container -> container.failure().stream())
                .findFirst();
    }
}
