package io.sunder.harness.broker;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.proxy.frame.FieldSpec;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.harness.proxy.frame.NewerVersions.Definition;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.commons.lang3.reflect.MethodUtils;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the schemas of a build of Kafka from its generated message classes. They are loaded in isolation, and only
 * their static initializers and constructors run.
 */
final class MessageSchemas {

    private static final Logger LOG = LoggerFactory.getLogger(MessageSchemas.class);
    private static final Map<String, List<Definition>> BY_BUILD = new ConcurrentHashMap<>();

    private MessageSchemas() {}

    /**
     * Returns the versions of requests, responses and metadata records that some jars have and Sunder's own lack. A
     * message whose schema cannot be read is left out, so the trace has a gap where it occurs.
     *
     * @param build identifies the jars, which are read only once
     * @throws ClusterException if a jar cannot be read
     */
    static List<Definition> newerIn(List<Path> jars, String build) {
        return BY_BUILD.computeIfAbsent(
                build, _ -> ClusterException.wrapIo("the target's schemas cannot be read", () -> read(jars)));
    }

    private static List<Definition> read(List<Path> jars) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        List<Definition> definitions = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            for (ApiMessage own : ownMessages().toList()) {
                try {
                    addNewer(own, loader, definitions);
                } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
                    LOG.debug(
                            "the target's schema of {} cannot be read",
                            own.getClass().getSimpleName(),
                            e);
                }
            }
        }
        return List.copyOf(definitions);
    }

    private static Stream<ApiMessage> ownMessages() {
        return Stream.concat(
                Stream.of(ApiKeys.values())
                        .filter(ApiKeys::hasValidVersion)
                        .flatMap(api -> Stream.of(NewerVersions.empty(api, true), NewerVersions.empty(api, false))),
                Stream.of(MetadataRecordType.values()).map(MetadataRecordType::newMetadataRecord));
    }

    private static void addNewer(ApiMessage own, ClassLoader loader, List<Definition> definitions)
            throws ReflectiveOperationException {
        // The JUnit extension has relocated Sunder's Kafka classes, and would relocate a literal package name too.
        String name = own.getClass().getName();
        Class<?> type =
                Class.forName(name.substring(name.indexOf(String.join(".", "org", "apache", "kafka"))), true, loader);
        short highest = (short) call(type.getConstructor().newInstance(), "highestSupportedVersion");
        Object[] schemas = (Object[]) type.getField("SCHEMAS").get(null);
        for (int version = own.highestSupportedVersion() + 1; version <= highest; version++) {
            definitions.add(new Definition(
                    type.getSimpleName(),
                    (short) version,
                    describe("", -1, schemas[Math.min(version, schemas.length - 1)]),
                    describe("", -1, schemas[own.highestSupportedVersion()])));
        }
    }

    private static FieldSpec describe(String name, int tag, Object type) throws ReflectiveOperationException {
        List<FieldSpec> fields = new ArrayList<>();
        String kind = switch (type.getClass().getSimpleName()) {
            case "Schema", "NullableSchema" -> {
                for (Object bound : (Object[]) call(type, "fields")) {
                    fields.add(describeField(-1, get(bound, "def")));
                }
                yield FieldSpec.STRUCT;
            }
            case "TaggedFields" -> {
                for (Map.Entry<?, ?> field : ((Map<?, ?>) call(type, "fields")).entrySet()) {
                    fields.add(describeField((Integer) field.getKey(), field.getValue()));
                }
                yield FieldSpec.TAGS;
            }
            case "CompactArrayOf" -> {
                fields.add(describe("element", -1, ((Optional<?>) call(type, "arrayElementType")).orElseThrow()));
                yield FieldSpec.ARRAY;
            }
            default -> constantName(type);
        };
        return new FieldSpec(name, kind, (boolean) call(type, "isNullable"), tag, fields);
    }

    private static FieldSpec describeField(int tag, Object field) throws ReflectiveOperationException {
        return describe((String) get(field, "name"), tag, get(field, "type"));
    }

    /** The constants of Kafka's class {@code Type} are instances of its anonymous classes. */
    private static String constantName(Object type) throws ReflectiveOperationException {
        for (Field constant : type.getClass().getNestHost().getFields()) {
            if (type.equals(constant.get(null))) {
                return constant.getName();
            }
        }
        return type.toString();
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return MethodUtils.invokeMethod(target, method);
    }

    private static Object get(Object target, String field) throws ReflectiveOperationException {
        return target.getClass().getField(field).get(target);
    }
}
