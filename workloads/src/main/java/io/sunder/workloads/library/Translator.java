package io.sunder.workloads.library;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Translates the objects of Kafka's client API from one class loader to another. Values and exceptions are copied.
 * Clients, callbacks and futures get a proxy, which translates its arguments in the other direction. If the two builds
 * of kafka-clients do not fit, the methods throw a {@link LinkageError}. Thread-safe.
 */
final class Translator {
    private static final String KAFKA = "org.apache.kafka.";

    /** For each class that is copied, the accessors whose results are the arguments of its constructor. */
    private static final Map<String, List<String>> COMPONENTS = Map.ofEntries(
            components("common.TopicPartition", "topic partition"),
            components("common.TopicIdPartition", "topicId topicPartition"),
            components("common.Uuid", "getMostSignificantBits getLeastSignificantBits"),
            components("clients.consumer.OffsetAndMetadata", "offset leaderEpoch metadata"),
            components("clients.consumer.ConsumerGroupMetadata", "groupId generationId memberId groupInstanceId"),
            components("common.header.internals.RecordHeader", "key value"),
            components("clients.producer.ProducerRecord", "topic partition timestamp key value headers"),
            components(
                    "clients.consumer.ConsumerRecord",
                    "topic partition offset timestamp timestampType serializedKeySize serializedValueSize key value"
                            + " headers leaderEpoch"),
            components(
                    "clients.consumer.LogTruncationException",
                    "getMessage offsetOutOfRangePartitions divergentOffsets"),
            components("clients.consumer.OffsetOutOfRangeException", "getMessage offsetOutOfRangePartitions"),
            components("clients.consumer.NoOffsetForPartitionException", "partitions"),
            Map.entry("common.errors.WakeupException", List.of()));

    /** The constructors with which all other exceptions are copied, in order of preference. */
    private static final List<List<Class<?>>> EXCEPTION_PARAMETERS =
            List.of(List.of(String.class, Throwable.class), List.of(String.class));

    private static final Map<String, Class<?>> BOXES = Map.of("int", Integer.class, "long", Long.class);

    private final ClassLoader from;
    private final ClassLoader to;
    private final Translator inverse;

    /** The keys are names, because the hash code of a class differs between the simulations of one JVM. */
    private final Map<String, Optional<Class<?>>> classes = new ConcurrentHashMap<>();

    private final Map<Map.Entry<String, String>, Optional<Method>> accessors = new ConcurrentHashMap<>();
    private final Map<String, Constructor<?>> constructors = new ConcurrentHashMap<>();
    private final Map<Method, Method> methods = new ConcurrentHashMap<>();

    /** Creates a translator from the classes of a library to Sunder's own. */
    Translator(ClassLoader library) {
        this.from = library;
        this.to = Translator.class.getClassLoader();
        this.inverse = new Translator(this);
    }

    private Translator(Translator inverse) {
        this.from = inverse.to;
        this.to = inverse.from;
        this.inverse = inverse;
    }

    private static Map.Entry<String, List<String>> components(String type, String names) {
        return Map.entry(type, List.of(names.split(" ", -1)));
    }

    /** Returns the class with the same name in the class loader from which this translates. */
    Class<?> sourceClass(Class<?> type) {
        return inverse.required(type.getName());
    }

    /** Calls a constructor on the side from which this translates, with arguments that are objects of the JDK. */
    Object open(Class<?> type, Object... arguments) {
        Constructor<?> constructor = accepting(Stream.of(sourceClass(type).getConstructors()), type, arguments);
        try {
            return inSource(() -> constructor.newInstance(arguments));
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new LinkageError(constructor + " has thrown a checked exception", e);
        }
    }

    /** Returns a proxy for an interface that calls {@code source}, an object of the other class loader. */
    <T> T view(Class<T> type, Object source) {
        return type.cast(Proxy.newProxyInstance(to, new Class<?>[] {type}, (proxy, method, given) -> {
            Object[] arguments = new Object[method.getParameterCount()];
            Arrays.setAll(arguments, i -> inverse.translate(given[i], method.getParameterTypes()[i]));
            Method namesake = methods.computeIfAbsent(
                    method,
                    _ -> accepting(
                            Stream.of(sourceClass(method.getDeclaringClass()).getMethods())
                                    .filter(candidate -> candidate.getName().equals(method.getName())),
                            method,
                            arguments));
            return translate(inSource(() -> namesake.invoke(source, arguments)), method.getReturnType());
        }));
    }

    private interface ReflectiveCall {
        Object run() throws ReflectiveOperationException;
    }

    /** Makes a call with the source as the context class loader, from which Kafka loads its plug-ins. */
    private Object inSource(ReflectiveCall call) throws Throwable {
        Thread thread = Thread.currentThread();
        ClassLoader context = thread.getContextClassLoader();
        thread.setContextClassLoader(from);
        try {
            return call.run();
        } catch (InvocationTargetException e) {
            throw exception(Objects.requireNonNull(e.getCause()));
        } finally {
            thread.setContextClassLoader(context);
        }
    }

    private @Nullable Object translate(@Nullable Object value, Class<?> declared) {
        boolean hasBehaviour = declared == Future.class || (declared.isInterface() && isKafka(declared));
        return value != null && hasBehaviour ? view(required(declared.getName()), value) : translate(value);
    }

    private @Nullable Object translate(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Throwable error -> exception(error);
            case Optional<?> optional -> optional.map(this::translate);
            case Map<?, ?> map -> {
                Map<Object, Object> copy = new LinkedHashMap<>();
                map.forEach((key, entry) -> copy.put(translate(key), translate(entry)));
                yield copy;
            }
            case Set<?> set -> new LinkedHashSet<>(elements(set));
            case Collection<?> elements -> elements(elements);
            default -> isKafka(value.getClass()) ? copy(value) : value;
        };
    }

    private List<Object> elements(Iterable<?> source) {
        List<Object> copy = new ArrayList<>();
        source.forEach(element -> copy.add(translate(element)));
        return copy;
    }

    private static boolean isKafka(Class<?> type) {
        return type.getName().startsWith(KAFKA);
    }

    private static String shortName(Object ofKafka) {
        return ofKafka.getClass().getName().substring(KAFKA.length());
    }

    private Object copy(Object value) {
        String name = value.getClass().getName();
        try {
            if (value instanceof Enum<?> constant) {
                return required(name).getField(constant.name()).get(null);
            } else if (value instanceof CloseOptions options) {
                // Before 4.1, a consumer is closed with a plain timeout.
                Duration timeout = options.timeout().orElseThrow();
                return find(name).isEmpty()
                        ? timeout
                        : required(name).getMethod("timeout", Duration.class).invoke(null, timeout);
            }
            return switch (value.getClass().getSimpleName()) {
                case "RecordHeaders" -> create(name, elements((Iterable<?>) value));
                case "RecordMetadata" -> metadata(value);
                case "ConsumerRecords" -> records(value);
                default -> create(name, componentsOf(value));
            };
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a " + name + " cannot be copied to another build of kafka-clients", e);
        }
    }

    private Object[] componentsOf(Object value) throws ReflectiveOperationException {
        List<String> names = COMPONENTS.get(shortName(value));
        if (names == null) {
            throw new InstantiationException("its components are not known");
        }
        Object[] components = new Object[names.size()];
        for (int i = 0; i < components.length; i++) {
            components[i] = read(value, names.get(i));
        }
        return components;
    }

    private RecordMetadata metadata(Object value) throws ReflectiveOperationException {
        TopicPartition partition =
                new TopicPartition(read(value, "topic", String.class), read(value, "partition", Integer.class));
        return new RecordMetadata(
                partition,
                read(value, "offset", Long.class),
                0,
                read(value, "timestamp", Long.class),
                read(value, "serializedKeySize", Integer.class),
                read(value, "serializedValueSize", Integer.class));
    }

    /** Copies the result of a poll. Releases before 4.0 do not report the next offsets. */
    @SuppressWarnings("unchecked") // the workloads use only byte arrays
    private ConsumerRecords<byte[], byte[]> records(Object value) throws ReflectiveOperationException {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> byPartition = new LinkedHashMap<>();
        for (Object element : elements((Iterable<?>) value)) {
            ConsumerRecord<byte[], byte[]> message = (ConsumerRecord<byte[], byte[]>) element;
            byPartition
                    .computeIfAbsent(new TopicPartition(message.topic(), message.partition()), key -> new ArrayList<>())
                    .add(message);
        }
        Object next = accessor(value, "nextOffsets").isPresent() ? read(value, "nextOffsets", Map.class) : Map.of();
        return new ConsumerRecords<>(byPartition, (Map<TopicPartition, OffsetAndMetadata>) next);
    }

    /** Returns an exception of the nearest class that the other side can create, with the same stack trace. */
    private Throwable exception(Throwable error) {
        Throwable cause = error.getCause();
        if (!isKafka(error.getClass())) {
            return error instanceof ExecutionException && cause != null
                    ? new ExecutionException(exception(cause))
                    : error;
        }
        Throwable copy = COMPONENTS.containsKey(shortName(error))
                ? (Throwable) copy(error)
                : exception(error.getClass(), error.getMessage(), cause == null ? null : exception(cause));
        copy.setStackTrace(error.getStackTrace());
        return copy;
    }

    private Throwable exception(Class<?> type, @Nullable String message, @Nullable Throwable cause) {
        Optional<Class<?>> namesake = find(type.getName())
                .filter(found -> Modifier.isPublic(found.getModifiers()) && !Modifier.isAbstract(found.getModifiers()));
        List<Constructor<?>> all = namesake.map(found -> List.<Constructor<?>>of(found.getConstructors()))
                .orElse(List.of());
        try {
            for (List<Class<?>> parameters : EXCEPTION_PARAMETERS) {
                for (Constructor<?> constructor : all) {
                    if (List.of(constructor.getParameterTypes()).equals(parameters)) {
                        return (Throwable) constructor.newInstance(
                                Arrays.copyOf(new Object[] {message, cause}, parameters.size()));
                    }
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a " + type.getName() + " cannot be created", e);
        }
        return exception(type.getSuperclass(), type.getSimpleName() + ": " + message, cause);
    }

    private <T> T read(Object value, String name, Class<T> type) throws ReflectiveOperationException {
        return type.cast(Objects.requireNonNull(read(value, name)));
    }

    private @Nullable Object read(Object value, String name) throws ReflectiveOperationException {
        return translate(accessor(value, name)
                .orElseThrow(() -> new NoSuchMethodException(name))
                .invoke(value));
    }

    private Optional<Method> accessor(Object value, String name) {
        return accessors.computeIfAbsent(
                Map.entry(value.getClass().getName(), name),
                key -> Stream.of(value.getClass().getMethods())
                        .filter(method -> method.getName().equals(name) && method.getParameterCount() == 0)
                        .findFirst());
    }

    private Object create(String name, Object... arguments) throws ReflectiveOperationException {
        return constructors
                .computeIfAbsent(name, key -> accepting(Stream.of(required(name).getConstructors()), name, arguments))
                .newInstance(arguments);
    }

    /** Selects an overload by its arguments, because the declared types differ between releases. */
    private static <E extends Executable> E accepting(Stream<E> overloads, Object wanted, Object[] arguments) {
        return overloads
                .filter(one -> one.getParameterCount() == arguments.length
                        && IntStream.range(0, arguments.length)
                                .allMatch(i -> accepts(one.getParameterTypes()[i], arguments[i])))
                .findFirst()
                .orElseThrow(() -> new LinkageError("the other build of kafka-clients has nothing like " + wanted));
    }

    private static boolean accepts(Class<?> parameter, @Nullable Object argument) {
        return argument == null
                ? !parameter.isPrimitive()
                : BOXES.getOrDefault(parameter.getName(), parameter).isInstance(argument);
    }

    private Class<?> required(String name) {
        return find(name).orElseThrow(() -> new LinkageError("the other build of kafka-clients lacks " + name));
    }

    private Optional<Class<?>> find(String name) {
        return classes.computeIfAbsent(name, key -> {
            try {
                return Optional.of(to.loadClass(name));
            } catch (ClassNotFoundException e) {
                return Optional.empty();
            }
        });
    }
}
