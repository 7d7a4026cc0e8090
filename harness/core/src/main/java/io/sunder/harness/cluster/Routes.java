package io.sunder.harness.cluster;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * How a program reaches the cluster and the application's services.
 *
 * @param services the address of each service, by name
 */
public record Routes(ClientAccess kafka, Map<String, InetSocketAddress> services) {
    public Routes {
        services = Map.copyOf(services);
    }

    public List<InetSocketAddress> brokers() {
        return Stream.of(kafka.bootstrapServers().split(",", -1))
                .filter(address -> !address.isEmpty())
                .map(Routes::parse)
                .toList();
    }

    public static InetSocketAddress parse(String address) {
        return new InetSocketAddress(Utils.getHost(address), Utils.getPort(address));
    }

    public boolean contains(InetSocketAddress address) {
        return brokers().contains(address) || services.containsValue(address);
    }
}
