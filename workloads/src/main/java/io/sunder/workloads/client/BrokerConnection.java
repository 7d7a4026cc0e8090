package io.sunder.workloads.client;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.network.CipherInformation;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.InvalidReceiveException;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one specific broker, for requests where the responding broker matters. Kafka's clients choose brokers
 * themselves. It connects lazily, authenticates like a client, and uses the highest request version that both sides
 * support. After an {@link IOException}, the next request reconnects. One thread sends requests; any thread may close
 * it.
 */
public final class BrokerConnection implements Closeable {
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

    /** Authentication takes a broker much longer than an ordinary request. */
    private static final Duration AUTHENTICATION_TIMEOUT = Duration.ofSeconds(5);

    private final BrokerEndpoint broker;
    private final String clientId;
    private final Duration timeout;
    private final Queue<AutoCloseable> resources = new ConcurrentLinkedQueue<>();
    private @Nullable KafkaChannel channel;
    private NodeApiVersions versions = NodeApiVersions.create();
    private int correlation;

    /** The address of a broker, and the Kafka client properties for its TLS and SASL. */
    public record BrokerEndpoint(InetSocketAddress address, Map<String, String> security) {
        public static BrokerEndpoint plain(InetSocketAddress address) {
            return new BrokerEndpoint(address, Map.of());
        }

        /** Returns {@code host:port}, without the security properties. */
        @Override
        public String toString() {
            return Utils.formatAddress(address.getHostString(), address.getPort());
        }
    }

    /** Creates a connection. {@code timeout} is the maximum wait for the connection and for each read or write. */
    public BrokerConnection(BrokerEndpoint broker, String clientId, Duration timeout) {
        this.broker = broker;
        this.clientId = clientId;
        this.timeout = timeout;
    }

    /** Returns the APIs that the broker advertises. Fails like {@link #send}. */
    public Set<ApiKeys> apis() throws IOException {
        return connected(open -> versions.allSupportedApiVersions().keySet());
    }

    /**
     * Sends a request and returns the response.
     *
     * @throws IOException if the request times out or is unsupported, or the response is malformed; if authentication
     *     failed, the cause is an {@link AuthenticationException}
     */
    public <T extends AbstractResponse> T send(AbstractRequest.Builder<?> request, Class<T> responseType)
            throws IOException {
        return connected(open -> responseType.cast(exchange(
                open,
                request.build(versions.latestUsableVersion(
                        request.apiKey(), request.oldestAllowedVersion(), request.latestAllowedVersion())))));
    }

    /** Returns the version in which {@link #send} sends the requests of an API. */
    public short latestVersion(ApiKeys api) throws IOException {
        return connected(open -> versions.latestUsableVersion(api));
    }

    /** Returns whether the broker accepts an old ApiVersions request but disconnects on the current version. */
    public boolean disconnectsOnLatestApiVersions() {
        // Set the fields that a client sends on reconnecting, when it knows which broker to expect.
        var request = new ApiVersionsRequest.Builder();
        request.setClusterId("any-cluster");
        request.setNodeId(1);
        try {
            return connected(open -> {
                try {
                    exchange(open, request.build());
                    return false;
                } catch (EOFException | SocketException e) {
                    return true;
                }
            });
        } catch (IOException e) {
            return false;
        } finally {
            close();
        }
    }

    private interface ChannelAction<T> {
        T on(KafkaChannel open) throws IOException;
    }

    /**
     * Runs an exchange, and reports any failure as an IOException, since the broker under test may send anything.
     * Closes the connection on failure, because a late response would be mistaken for the next one.
     */
    private <T> T connected(ChannelAction<T> action) throws IOException {
        try {
            if (channel == null || !channel.selectionKey().isValid()) {
                channel = connect();
            }
            return action.on(channel);
        } catch (IOException | RuntimeException e) {
            close();
            throw new IOException(reason(e), e);
        }
    }

    private static String reason(Throwable failure) {
        if (failure instanceof EOFException) {
            return "the broker closed the connection";
        }
        if (failure instanceof InvalidReceiveException) {
            return "the response is not in Kafka's protocol";
        }
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString())
                + (failure.getCause() == null ? "" : ": " + reason(failure.getCause()));
    }

    private KafkaChannel connect() throws IOException {
        // Resolve the name again: a restarted pod keeps its name but changes its address.
        InetSocketAddress address = new InetSocketAddress(
                InetAddress.getByName(broker.address().getHostString()),
                broker.address().getPort());
        SocketChannel socket = hold(SocketChannel.open());
        socket.socket().setTcpNoDelay(true);
        socket.socket().connect(address, Math.toIntExact(timeout.toMillis()));
        SelectionKey key = socket.configureBlocking(false).register(hold(Selector.open()), SelectionKey.OP_READ);
        Map<String, Object> settings = new HashMap<>(broker.security());
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, broker.toString());
        AdminClientConfig config = new AdminClientConfig(settings);
        requireValidJaasConfig(config);
        KafkaChannel fresh = hold(ClientUtils.createChannelBuilder(config, Time.SYSTEM, new LogContext()))
                .buildChannel(clientId, key, MAX_RESPONSE_BYTES, MemoryPool.NONE, new NoOpMetadataRegistry());
        fresh.finishConnect();
        for (fresh.prepare(); !fresh.ready(); fresh.prepare()) {
            await(fresh, AUTHENTICATION_TIMEOUT);
        }
        var apiVersions = (ApiVersionsResponse) exchange(fresh, new ApiVersionsRequest.Builder((short) 0).build());
        versions = new NodeApiVersions(apiVersions.data().apiKeys(), List.of());
        return fresh;
    }

    /** Validates the JAAS configuration. Kafka's own error message would quote a token, which may be the password. */
    private static void requireValidJaasConfig(AdminClientConfig config) {
        try {
            if (config.getPassword(SaslConfigs.SASL_JAAS_CONFIG) != null) {
                JaasContext.loadClientContext(config.values());
            }
        } catch (IllegalArgumentException | KafkaException e) {
            throw new AuthenticationException(
                    "sasl.jaas.config is invalid; expected one allowed module, as in: MODULE required username=\"...\" password=\"...\";");
        }
    }

    private <T extends AutoCloseable> T hold(T resource) {
        resources.add(resource);
        return resource;
    }

    private AbstractResponse exchange(KafkaChannel open, AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), clientId, ++correlation);
        open.setSend(new NetworkSend(clientId, request.toSend(header)));
        for (open.write(); open.maybeCompleteSend() == null; open.write()) {
            await(open, timeout);
        }
        NetworkReceive response = null;
        while (response == null) {
            await(open, timeout);
            open.read();
            response = open.maybeCompleteReceive();
        }
        return AbstractResponse.parseResponse(response.payload(), header);
    }

    private static void await(KafkaChannel open, Duration limit) throws IOException {
        Selector selector = open.selectionKey().selector();
        selector.selectedKeys().clear();
        if (!open.hasBytesBuffered() && selector.select(limit.toMillis()) == 0) {
            throw new SocketTimeoutException("no response within " + limit.toMillis() + " ms");
        }
    }

    @Override
    public void close() {
        for (AutoCloseable each = resources.poll(); each != null; each = resources.poll()) {
            Utils.closeQuietly(each, "connection to " + broker);
        }
    }

    /** Discards the channel metadata that Kafka collects for metrics. */
    private static final class NoOpMetadataRegistry implements ChannelMetadataRegistry {
        @Override
        public void registerCipherInformation(CipherInformation cipher) {}

        @Override
        public @Nullable CipherInformation cipherInformation() {
            return null;
        }

        @Override
        public void registerClientInformation(ClientInformation client) {}

        @Override
        public @Nullable ClientInformation clientInformation() {
            return null;
        }

        @Override
        public void close() {}
    }
}
