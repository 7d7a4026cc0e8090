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
 * Asks one broker and nobody else: Kafka's own clients go on to whichever broker they like, and here it matters who said it.
 * It connects when needed, logs in as a client would, and speaks the newest version of a request that both sides know. One
 * thread asks; any may close. After an {@link IOException} the next question connects anew.
 */
public final class BrokerConnection implements Closeable {
    private static final int MAX_ANSWER_BYTES = 64 * 1024 * 1024;

    /** A login costs a broker far more than an answer. */
    private static final Duration LOGIN_PATIENCE = Duration.ofSeconds(5);

    private final BrokerEndpoint broker;
    private final String clientId;
    private final Duration patience;
    private final Queue<AutoCloseable> held = new ConcurrentLinkedQueue<>();
    private @Nullable KafkaChannel channel;
    private NodeApiVersions versions = NodeApiVersions.create();
    private int correlation;

    /**
     * How a broker is reached.
     *
     * @param security client properties for TLS and SASL, by Kafka's names
     */
    public record BrokerEndpoint(InetSocketAddress address, Map<String, String> security) {
        public static BrokerEndpoint plain(InetSocketAddress address) {
            return new BrokerEndpoint(address, Map.of());
        }

        /** {@code host:port}, and never a secret. */
        @Override
        public String toString() {
            return Utils.formatAddress(address.getHostString(), address.getPort());
        }
    }

    /** @param patience how long the broker may be silent */
    public BrokerConnection(BrokerEndpoint broker, String clientId, Duration patience) {
        this.broker = broker;
        this.clientId = clientId;
        this.patience = patience;
    }

    /**
     * The requests that the broker says it takes.
     *
     * @throws IOException as {@link #ask}
     */
    public Set<ApiKeys> apis() throws IOException {
        return connected(open -> versions.allSupportedApiVersions().keySet());
    }

    /**
     * The broker's answer.
     *
     * @throws IOException if there is none in time or none that can be understood, or the broker lacks the request; after a refused
     *     login its cause is an {@link AuthenticationException}
     */
    public <T extends AbstractResponse> T ask(AbstractRequest.Builder<?> request, Class<T> answer) throws IOException {
        return connected(open -> answer.cast(exchange(
                open,
                request.build(versions.latestUsableVersion(
                        request.apiKey(), request.oldestAllowedVersion(), request.latestAllowedVersion())))));
    }

    /** Whether it hangs up on the first request of this kafka-clients, although it answers an older one. */
    public boolean hangsUpOnNewClients() {
        // As on a client's second connection, when it knows whom it expects.
        var greeting = new ApiVersionsRequest.Builder();
        greeting.setClusterId("any-cluster");
        greeting.setNodeId(1);
        try {
            return connected(open -> {
                try {
                    exchange(open, greeting.build());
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

    private interface Talk<T> {
        T on(KafkaChannel open) throws IOException;
    }

    /** Whatever a broker under test answers is no failure of ours. A late answer would be taken for the next question's. */
    private <T> T connected(Talk<T> talk) throws IOException {
        try {
            if (channel == null || !channel.selectionKey().isValid()) {
                channel = connect();
            }
            return talk.on(channel);
        } catch (IOException | RuntimeException e) {
            close();
            throw new IOException(reason(e), e);
        }
    }

    private static String reason(Throwable failure) {
        if (failure instanceof EOFException) {
            return "it closed the connection";
        }
        if (failure instanceof InvalidReceiveException) {
            return "what it answers is not Kafka's protocol";
        }
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString())
                + (failure.getCause() == null ? "" : ": " + reason(failure.getCause()));
    }

    private KafkaChannel connect() throws IOException {
        // Looked up anew: a pod comes back under its name, at another address.
        InetSocketAddress address = new InetSocketAddress(
                InetAddress.getByName(broker.address().getHostString()),
                broker.address().getPort());
        SocketChannel socket = hold(SocketChannel.open());
        socket.socket().setTcpNoDelay(true);
        socket.socket().connect(address, Math.toIntExact(patience.toMillis()));
        SelectionKey key = socket.configureBlocking(false).register(hold(Selector.open()), SelectionKey.OP_READ);
        Map<String, Object> settings = new HashMap<>(broker.security());
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, broker.toString());
        AdminClientConfig config = new AdminClientConfig(settings);
        requireReadableLogin(config);
        KafkaChannel fresh = hold(ClientUtils.createChannelBuilder(config, Time.SYSTEM, new LogContext()))
                .buildChannel(clientId, key, MAX_ANSWER_BYTES, MemoryPool.NONE, new NothingRegistered());
        fresh.finishConnect();
        for (fresh.prepare(); !fresh.ready(); fresh.prepare()) {
            await(fresh, LOGIN_PATIENCE);
        }
        var told = (ApiVersionsResponse) exchange(fresh, new ApiVersionsRequest.Builder((short) 0).build());
        versions = new NodeApiVersions(told.data().apiKeys(), List.of());
        return fresh;
    }

    /** Kafka's own message would quote a word of it, which may be the password. */
    private static void requireReadableLogin(AdminClientConfig config) {
        try {
            if (config.getPassword(SaslConfigs.SASL_JAAS_CONFIG) != null) {
                JaasContext.loadClientContext(config.values());
            }
        } catch (IllegalArgumentException | KafkaException e) {
            throw new AuthenticationException(
                    "sasl.jaas.config can't be used; one allowed module was expected, as in: MODULE required username=\"...\" password=\"...\";");
        }
    }

    private <T extends AutoCloseable> T hold(T resource) {
        held.add(resource);
        return resource;
    }

    private AbstractResponse exchange(KafkaChannel open, AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), clientId, ++correlation);
        open.setSend(new NetworkSend(clientId, request.toSend(header)));
        for (open.write(); open.maybeCompleteSend() == null; open.write()) {
            await(open, patience);
        }
        NetworkReceive answer = null;
        while (answer == null) {
            await(open, patience);
            open.read();
            answer = open.maybeCompleteReceive();
        }
        return AbstractResponse.parseResponse(answer.payload(), header);
    }

    private static void await(KafkaChannel open, Duration limit) throws IOException {
        Selector selector = open.selectionKey().selector();
        selector.selectedKeys().clear();
        if (!open.hasBytesBuffered() && selector.select(limit.toMillis()) == 0) {
            throw new SocketTimeoutException("no answer within " + limit.toMillis() + " ms");
        }
    }

    @Override
    public void close() {
        for (AutoCloseable each = held.poll(); each != null; each = held.poll()) {
            Utils.closeQuietly(each, "connection to " + broker);
        }
    }

    /** Kafka keeps these for its metrics. */
    private static final class NothingRegistered implements ChannelMetadataRegistry {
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
