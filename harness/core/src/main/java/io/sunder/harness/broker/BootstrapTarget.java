package io.sunder.harness.broker;

import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.Target.NotReady;
import io.sunder.harness.broker.Target.RecoveryCriterion;
import io.sunder.harness.error.ClusterException;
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
 * An existing cluster at {@code host:port,...}. Sunder cannot configure its nodes, so the scenario's properties are
 * client security settings.
 */
public record BootstrapTarget(String servers) implements Target {
    /** The start of this target's name. */
    public static final String PREFIX = "bootstrap:";

    private static final int REQUEST_TIMEOUT_MS = 10_000;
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
                        throw new IllegalArgumentException(
                                "'" + server
                                        + "' is not an address; bootstrap:HOST:PORT was expected, with commas between several addresses");
                    }
                    return InetSocketAddress.createUnresolved(Utils.getHost(server), Utils.getPort(server));
                })
                .toList();
    }

    /**
     * Returns the brokers by their real ids, after checking that each responds.
     *
     * @param security client properties for TLS and SASL
     * @throws ClusterException if no bootstrap server responds, or an advertised broker does not
     */
    public SortedMap<Integer, InetSocketAddress> brokers(Map<String, String> security) {
        SortedMap<Integer, InetSocketAddress> brokers = advertised(security);
        brokers.forEach((id, address) -> {
            BrokerEndpoint broker = new BrokerEndpoint(address, security);
            try {
                new BrokerProbe(broker, REQUEST_TIMEOUT_MS).advertised();
            } catch (IOException e) {
                throw new ClusterException(
                        servers + " responds, but its broker with id " + id
                                + " does not respond at its advertised address, " + broker + ": " + e.getMessage()
                                + "\n        check advertised.listeners, or run Sunder where that address can be reached",
                        e);
            }
        });
        return brokers;
    }

    private SortedMap<Integer, InetSocketAddress> advertised(Map<String, String> security) {
        List<String> failures = new ArrayList<>();
        String protocol = security.getOrDefault("security.protocol", "PLAINTEXT");
        for (InetSocketAddress address : addresses(servers)) {
            BrokerEndpoint server = new BrokerEndpoint(address, security);
            try {
                return new BrokerProbe(server, REQUEST_TIMEOUT_MS).advertised();
            } catch (IOException e) {
                if (e.getCause() instanceof AuthenticationException) {
                    throw new ClusterException(
                            "authentication at " + server + " with " + protocol + " failed: " + e.getMessage()
                                    + "\n        check the sasl.* and ssl.* properties of the target's 'client'",
                            e);
                }
                failures.add(server + ": " + e.getMessage());
            }
        }
        throw new ClusterException(
                "a broker that speaks " + protocol + " was expected at " + String.join(", or at ", failures)
                        + "\n        check the address, and security.protocol and the other properties of the target's 'client'");
    }

    /** Returns whether clients can use links, which need plaintext and authentication independent of host names. */
    public static boolean allowsLinks(Map<String, String> security) {
        String protocol = security.getOrDefault("security.protocol", "PLAINTEXT");
        return protocol.equalsIgnoreCase("PLAINTEXT")
                || (protocol.equalsIgnoreCase("SASL_PLAINTEXT")
                        && !security.getOrDefault("sasl.mechanism", "GSSAPI").equals("GSSAPI"));
    }

    @Override
    public Optional<BootstrapTarget> existingCluster() {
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

    /** The meaning of the ISR in an unknown cluster cannot be assumed. */
    @Override
    public RecoveryCriterion recoveryCriterion() {
        return RecoveryCriterion.SERVES;
    }

    /** Allows faults on links, and the user's own commands. Any other fault must declare which topic it changes. */
    @Override
    public boolean supportsFault(String kind) {
        return Set.of("links", "run").contains(kind);
    }

    @Override
    public boolean supportsProperty(String name) {
        return SECURITY.matcher(name).matches();
    }

    @Override
    public LogPatterns logPatterns() {
        return LogPatterns.ANY;
    }

    /** Sunder does not start these nodes, so there is nothing to wait for. */
    @Override
    public Optional<NotReady> checkReady(Collection<Node> nodes, Function<Node, BrokerEndpoint> listener) {
        return Optional.empty();
    }

    @Override
    public String toString() {
        return PREFIX + servers;
    }
}
