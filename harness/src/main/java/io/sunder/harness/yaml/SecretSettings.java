package io.sunder.harness.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.types.Password;

/**
 * Masks secret settings such as passwords and keys. A run's files are copied to CI servers and issue trackers, so they
 * contain {@code [hidden]} instead, as Kafka's logs do. To run such a file, the user must provide the secrets again.
 */
public final class SecretSettings {
    /** The password settings of clients. Brokers use the same names, optionally after {@code listener.name.NAME.}. */
    private static final Set<String> KNOWN = Stream.of(
                    ProducerConfig.configDef(), ConsumerConfig.configDef(), AdminClientConfig.configDef())
            .flatMap(settings -> settings.configKeys().values().stream())
            .filter(key -> key.type == ConfigDef.Type.PASSWORD)
            .map(key -> key.name)
            .collect(Collectors.toUnmodifiableSet());

    /** Common suffixes of other secrets in brokers, plug-ins and librdkafka. */
    private static final Pattern SECRET_SUFFIX = Pattern.compile(
            "(.*[._-])?(password|passphrase|token|secret|secret[._-]key|key\\.pem|oauthbearer\\.config)");

    /** A reference such as {@code ${env:NAME}}, which Kafka resolves through a configuration provider. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[^{}]+}");

    private static final Pattern ASSIGNMENT = Pattern.compile("((?:--[a-z-]+=)?([^=]+)=)(.*)", Pattern.DOTALL);

    private SecretSettings() {}

    private static boolean isSecret(String name) {
        String plain = name.replaceFirst("@\\d+$", "");
        return SECRET_SUFFIX.matcher(plain).matches()
                || KNOWN.stream().anyMatch(known -> plain.equals(known) || plain.endsWith("." + known));
    }

    private static String maskedValue(String name, String value) {
        return isSecret(name) && !REFERENCE.matcher(value).matches() ? Password.HIDDEN : value;
    }

    /** Returns the settings with their secrets masked. */
    public static Map<String, String> masked(Map<String, String> settings) {
        Map<String, String> masked = new LinkedHashMap<>(settings);
        masked.replaceAll(SecretSettings::maskedValue);
        return masked;
    }

    /** Masks a command-line argument of the form {@code NAME=VALUE} or {@code --property=NAME=VALUE}. */
    public static String masked(String argument) {
        Matcher assignment = ASSIGNMENT.matcher(argument);
        return assignment.matches()
                ? assignment.group(1) + maskedValue(assignment.group(2), assignment.group(3))
                : argument;
    }

    /** Returns the names of the masked secrets, which the user must provide again. */
    public static List<String> missing(Map<String, String> settings) {
        return settings.keySet().stream()
                .filter(name -> isSecret(name) && Password.HIDDEN.equals(settings.get(name)))
                .sorted()
                .toList();
    }
}
