package io.sunder.workloads.library;

import io.sunder.workloads.client.ConsumerClient;
import io.sunder.workloads.client.EffectiveContract;
import io.sunder.workloads.client.PollRate;
import io.sunder.workloads.client.ProducerClient;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.client.SenderBrake;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The clients of another build of kafka-clients, 2.8 or later. The final read uses Sunder's own, so that the library
 * under test does not verify itself. Thread-safe.
 */
@SuppressWarnings("unchecked") // all clients are configured for byte arrays
public final class LibraryClients implements KafkaClients {
    /** The prefix of the classes that a library shares with Sunder, so that it writes to the log of the run. */
    public static final String LOGGING = "org.slf4j.";

    private final Translator translator;
    private final PollRate rate;
    private final Map<String, String> added;

    /**
     * Creates the factory without opening a client.
     *
     * @param library loads kafka-clients, and its own copy of this module, which has plug-ins for the clients
     * @param added the properties that every client gets in addition
     */
    public LibraryClients(ClassLoader library, PollRate rate, Map<String, String> added) {
        this.translator = new Translator(library);
        this.rate = rate;
        this.added = Map.copyOf(added);
    }

    /** Returns a loader for jars that shares only the JDK and {@link #LOGGING} with Sunder. */
    public static ClassLoader loader(List<Path> jars) {
        ClassLoader shared = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                return name.startsWith(LOGGING)
                        ? LibraryClients.class.getClassLoader().loadClass(name)
                        : super.findClass(name);
            }
        };
        return new URLClassLoader(jars.stream().map(LibraryClients::url).toArray(URL[]::new), shared);
    }

    /** Returns the names of a library's settings. {@code config} is the class that defines them in Sunder's client. */
    public static Set<String> settingNames(ClassLoader library, Class<?> config) {
        try {
            return (Set<String>)
                    library.loadClass(config.getName()).getMethod("configNames").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the library does not list the settings of " + config, e);
        }
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(jar + " has no URL", e);
        }
    }

    /** Sets {@code acks} and {@code enable.idempotence} explicitly, because their defaults differed before 3.2. */
    @Override
    public ProducerClient producer(Map<String, Object> properties) {
        Map<String, Object> all = new HashMap<>(EffectiveContract.withExplicitGuarantees(properties));
        all.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class.getName());
        all.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class.getName());
        all.putAll(added);
        Object producer = translator.open(KafkaProducer.class, all);
        try {
            translator
                    .sourceClass(SenderBrake.class)
                    .getMethod("install", translator.sourceClass(KafkaProducer.class), int.class)
                    .invoke(null, producer, rate.slowdown());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the producer's metrics do not fit " + SenderBrake.class, e);
        }
        return ProducerClient.of(translator.view(Producer.class, producer));
    }

    @Override
    public ConsumerClient consumer(Map<String, Object> properties) {
        return ConsumerClient.of(translator.view(Consumer.class, open(KafkaConsumer.class, properties)), properties);
    }

    @Override
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties) {
        return translator.view(ShareConsumer.class, open(KafkaShareConsumer.class, properties));
    }

    private Object open(Class<?> consumer, Map<String, Object> properties) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class.getName());
        all.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class.getName());
        all.putAll(added);
        return translator.open(consumer, all);
    }

    @Override
    public ConsumerClient finalReader(Map<String, Object> properties) {
        return KafkaClients.network().consumer(properties);
    }
}
