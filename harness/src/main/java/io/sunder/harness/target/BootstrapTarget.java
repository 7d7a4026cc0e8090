package io.sunder.harness.target;

import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.harness.target.Target.NotReady;
import io.sunder.harness.target.Target.Whole;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.utils.Utils;

/**
 * A cluster that runs already. Sunder can't touch its nodes, so the scenario's properties are those that a client needs to log in.
 *
 * @param servers {@code host:port,...}
 */
public record BootstrapTarget(String servers) implements Target {
    private static final String PREFIX = "bootstrap:";
    private static final int ANSWER_WITHIN_MS = 10_000;
    private static final Pattern SECURITY = Pattern.compile("(security|ssl|sasl)\\..+|config\\.providers.*");

    public BootstrapTarget {
        addresses(servers);
    }

    static Optional<Target> parse(String text) {
        return text.startsWith(PREFIX)
                ? Optional.of(new BootstrapTarget(text.substring(PREFIX.length())))
                : Optional.empty();
    }

    private static List<InetSocketAddress> addresses(String servers) {
        return Stream.of(servers.split(",", -1))
                .map(String::strip)
                .map(server -> {
                    if (!server.matches("([\\w.-]+|\\[[\\p{XDigit}:]+]):\\d{1,5}")) {
                        throw new IllegalArgumentException("'" + server
                                + "' is no address; bootstrap:HOST:PORT was expected, several with commas");
                    }
                    return InetSocketAddress.createUnresolved(Utils.getHost(server), Utils.getPort(server));
                })
                .toList();
    }

    /**
     * Its brokers by their own ids. Each of them has answered.
     *
     * @param security client properties for TLS and SASL
     * @throws ClusterException if none of the servers answers, or a broker that they name doesn't; says what to check
     */
    public SortedMap<Integer, InetSocketAddress> brokers(Map<String, String> security) {
        SortedMap<Integer, InetSocketAddress> brokers = advertised(security);
        brokers.forEach((id, address) -> {
            BrokerEndpoint broker = new BrokerEndpoint(address, security);
            try {
                new BrokerProbe(broker, ANSWER_WITHIN_MS).advertised();
            } catch (IOException e) {
                throw new ClusterException(
                        servers + " answers, but its broker with id " + id
                                + " doesn't at the address that it advertises, " + broker + ": " + e.getMessage()
                                + "\n        check advertised.listeners, or run Sunder where that address can be reached",
                        e);
            }
        });
        return brokers;
    }

    private SortedMap<Integer, InetSocketAddress> advertised(Map<String, String> security) {
        List<String> seen = new ArrayList<>();
        String protocol = security.getOrDefault("security.protocol", "PLAINTEXT");
        for (InetSocketAddress address : addresses(servers)) {
            BrokerEndpoint server = new BrokerEndpoint(address, security);
            try {
                return new BrokerProbe(server, ANSWER_WITHIN_MS).advertised();
            } catch (IOException e) {
                if (e.getCause() instanceof AuthenticationException) {
                    throw new ClusterException(
                            "the login at " + server + " by " + protocol + " failed: " + e.getMessage()
                                    + "\n        check the sasl.* and ssl.* properties of the target's 'client'",
                            e);
                }
                seen.add(server + ": " + e.getMessage());
            }
        }
        throw new ClusterException(
                "a broker that speaks " + protocol + " was expected at " + String.join(", or at ", seen)
                        + "\n        check the address, and security.protocol and the other properties of the target's 'client'");
    }

    /** Whether clients can be led through links: their answers must be readable, and their login must not hang on a host's name. */
    public static boolean allowsLinks(Map<String, String> security) {
        String protocol = security.getOrDefault("security.protocol", "PLAINTEXT");
        return protocol.equalsIgnoreCase("PLAINTEXT")
                || (protocol.equalsIgnoreCase("SASL_PLAINTEXT")
                        && !security.getOrDefault("sasl.mechanism", "GSSAPI").equals("GSSAPI"));
    }

    @Override
    public Optional<BootstrapTarget> running() {
        return Optional.of(this);
    }

    @Override
    public String family() {
        return "bootstrap";
    }

    @Override
    public Topology topology(int brokers, int controllers) {
        Map<Node, List<Topology.Port>> ports = new LinkedHashMap<>();
        Topology.members(brokers, 0).forEach(broker -> ports.put(broker, List.of(Topology.Port.of(Purpose.CLIENT))));
        return new Topology(ports, false);
    }

    /** Nobody knows what an ISR means there. */
    @Override
    public Whole whole() {
        return Whole.SERVES;
    }

    /** None that could change more than the run's topics, but by the user's own commands. */
    @Override
    public boolean takesFault(String kind) {
        return Set.of("links", "run", "elect", "reassign").contains(kind);
    }

    @Override
    public boolean takesProperty(String name) {
        return SECURITY.matcher(name).matches();
    }

    @Override
    public LogPatterns logPatterns() {
        return LogPatterns.ANY;
    }

    /** Its nodes are never started, so none is waited for. */
    @Override
    public Optional<NotReady> missing(Collection<Node> nodes, Function<Node, InetSocketAddress> listener) {
        return Optional.empty();
    }

    @Override
    public String toString() {
        return PREFIX + servers;
    }
}
