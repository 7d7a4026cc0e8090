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
 * Settings whose values are secrets: passwords, keys, logins. What a run leaves to read is copied to CI servers and into issues,
 * so there it has {@code [hidden]} in their place, as Kafka's own logs have; a run from such a file needs them anew.
 */
public final class SecretSettings {
    /** Of clients, and so of brokers, which have these names as they are or behind {@code listener.name.NAME.}. */
    private static final Set<String> KNOWN = Stream.of(
                    ProducerConfig.configDef(), ConsumerConfig.configDef(), AdminClientConfig.configDef())
            .flatMap(settings -> settings.configKeys().values().stream())
            .filter(key -> key.type == ConfigDef.Type.PASSWORD)
            .map(key -> key.name)
            .collect(Collectors.toUnmodifiableSet());

    /** What a broker's other settings, those of plug-ins and those of librdkafka end in. */
    private static final Pattern USUAL = Pattern.compile(
            "(.*[._-])?(password|passphrase|token|secret|secret[._-]key|key\\.pem|oauthbearer\\.config)");

    /** {@code ${env:NAME}}: Kafka looks the value up where a configuration provider has it. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[^{}]+}");

    private static final Pattern ASSIGNMENT = Pattern.compile("((?:--[a-z-]+=)?([^=]+)=)(.*)", Pattern.DOTALL);

    private SecretSettings() {}

    private static boolean isSecret(String name) {
        String plain = name.replaceFirst("@\\d+$", "");
        return USUAL.matcher(plain).matches()
                || KNOWN.stream().anyMatch(known -> plain.equals(known) || plain.endsWith("." + known));
    }

    private static String shown(String name, String value) {
        return isSecret(name) && !REFERENCE.matcher(value).matches() ? Password.HIDDEN : value;
    }

    /** The settings without their secrets. */
    public static Map<String, String> masked(Map<String, String> settings) {
        Map<String, String> masked = new LinkedHashMap<>(settings);
        masked.replaceAll(SecretSettings::shown);
        return masked;
    }

    /** A word of a command line, where it may be {@code NAME=VALUE} or {@code --property=NAME=VALUE}. */
    public static String masked(String word) {
        Matcher assignment = ASSIGNMENT.matcher(word);
        return assignment.matches() ? assignment.group(1) + shown(assignment.group(2), assignment.group(3)) : word;
    }

    /** The names of secrets that were left out, so that they have to be given anew. */
    public static List<String> missing(Map<String, String> settings) {
        return settings.keySet().stream()
                .filter(name -> isSecret(name) && Password.HIDDEN.equals(settings.get(name)))
                .sorted()
                .toList();
    }
}
