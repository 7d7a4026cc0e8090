package io.sunder.workloads.client;

import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.event.ClientError;
import io.sunder.histories.history.event.ClientError.Usage;
import io.sunder.workloads.client.RecordedClients.ClientPair;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens clients whose fatal errors are recorded as {@link ClientError}s, wherever the workload handles them. Each
 * distinct error of a client is recorded once. Thread-safe.
 */
final class WatchedClients implements KafkaClients {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedClients.class);

    /**
     * The errors that are not recorded: those that a caller may retry, those that Sunder has caused itself, and those
     * that a client program reports only as text.
     */
    private static final List<Class<?>> IGNORED = List.of(
            RetriableException.class,
            WakeupException.class,
            InterruptException.class,
            InterruptedException.class,
            SunderException.class,
            ProgramException.class);

    private final KafkaClients kafka;
    private final Recording recording;

    WatchedClients(KafkaClients kafka, Recording recording) {
        this.kafka = kafka;
        this.recording = recording;
    }

    @Override
    public ProducerClient producer(Map<String, Object> properties) {
        return watched(ProducerClient.class, () -> kafka.producer(properties), properties);
    }

    @Override
    public ConsumerClient consumer(Map<String, Object> properties) {
        return watched(ConsumerClient.class, () -> kafka.consumer(properties), properties);
    }

    @Override
    @SuppressWarnings("unchecked") // the proxy has the type of its client
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties) {
        return watched(ShareConsumer.class, () -> kafka.shareConsumer(properties), properties);
    }

    @Override
    public ClientPair transactor(Map<String, Object> producer, Map<String, Object> consumer) {
        long createdEvent = recording.history().nextIndex();
        ClientPair pair = kafka.transactor(producer, consumer);
        return new ClientPair(
                watched(ProducerClient.class, pair.producer(), producer, createdEvent),
                watched(ConsumerClient.class, pair.consumer(), consumer, createdEvent));
    }

    @Override
    public ConsumerClient finalReader(Map<String, Object> properties) {
        return kafka.finalReader(properties);
    }

    /** A client may connect before its constructor returns. */
    private <T> T watched(Class<T> type, Supplier<T> constructor, Map<String, Object> properties) {
        long createdEvent = recording.history().nextIndex();
        return watched(type, constructor.get(), properties, createdEvent);
    }

    private <T> T watched(Class<T> type, T client, Map<String, Object> properties, long createdEvent) {
        return type.cast(Proxy.newProxyInstance(
                WatchedClients.class.getClassLoader(),
                new Class<?>[] {type},
                new Watcher(client, properties, createdEvent)));
    }

    private static List<Usage> usage(Object client, Map<String, Object> properties) {
        return Stream.of(Usage.values())
                .filter(usage -> switch (usage) {
                    case TRANSACTIONS -> properties.containsKey(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
                    case GROUP -> properties.containsKey(ConsumerConfig.GROUP_ID_CONFIG);
                    case SHARE_GROUP -> client instanceof ShareConsumer;
                    case STATIC_MEMBERSHIP -> properties.containsKey(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
                    case NO_OFFSET_RESET ->
                        String.valueOf(properties.get(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG))
                                .strip()
                                .equalsIgnoreCase("none");
                })
                .toList();
    }

    /**
     * Removes the plain {@link KafkaException}s in which clients wrap errors. The wrapper of a retriable error is kept,
     * because the client has made that error fatal.
     */
    private static Throwable unwrapped(Throwable error) {
        Throwable cause = error.getCause();
        return error.getClass() == KafkaException.class && cause != null && !(cause instanceof RetriableException)
                ? unwrapped(cause)
                : error;
    }

    private final class Watcher implements InvocationHandler {
        private final Object client;
        private final Map<String, Object> properties;
        private final long createdEvent;
        private final Set<String> recorded = ConcurrentHashMap.newKeySet();

        /** Kafka promises nothing about a client that is being closed, or whose poll has failed fatally. */
        private volatile boolean ended;

        Watcher(Object client, Map<String, Object> properties, long createdEvent) {
            this.client = client;
            this.properties = properties;
            this.createdEvent = createdEvent;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            String call = method.getName();
            if (call.equals("close")) {
                ended = true;
            } else if (arguments != null && arguments[arguments.length - 1] instanceof Callback callback) {
                arguments[arguments.length - 1] = watched(call, callback);
            }
            try {
                return method.invoke(client, arguments);
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof RuntimeException error) {
                    observe(call, error);
                }
                throw Objects.requireNonNull(e.getCause());
            }
        }

        private Callback watched(String call, Callback callback) {
            return (metadata, error) -> {
                callback.onCompletion(metadata, error);
                if (error != null) {
                    observe(call, error);
                }
            };
        }

        private void observe(String call, Throwable thrown) {
            Throwable error = unwrapped(thrown);
            if (ended || IGNORED.stream().anyMatch(type -> type.isInstance(error))) {
                return;
            }
            if (call.equals("poll")) {
                ended = true;
            }
            List<String> classes = new ArrayList<>();
            for (Class<?> type = error.getClass(); type != Throwable.class; type = type.getSuperclass()) {
                classes.add(type.getSimpleName());
            }
            ClientError event = new ClientError(
                    String.valueOf(properties.get(CommonClientConfigs.CLIENT_ID_CONFIG)),
                    usage(client, properties),
                    OptionalLong.of(createdEvent),
                    call,
                    classes,
                    origin(error),
                    ClientErrors.text(error));
            if (recorded.add(event.cause())) {
                LOG.info("{} has received a fatal error from {}", event.client(), call, thrown);
                recording.history().record(event);
            }
        }
    }

    /** Returns the innermost method of Kafka in the stack trace. The errors of the protocol have no stack trace. */
    private static Optional<String> origin(Throwable error) {
        return Stream.of(error.getStackTrace())
                .filter(frame -> frame.getClassName().contains(".apache.kafka."))
                .findFirst()
                .map(frame -> frame.getClassName().replaceFirst(".*\\.", "") + "." + frame.getMethodName());
    }
}
