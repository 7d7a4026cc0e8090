package io.sunder.harness.io.yaml;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Decides whether a setting, an option or an environment variable holds a secret. Kafka's definitions decide for the
 * names that they contain. Other names are split into words, so case and separators do not matter.
 */
final class SecretNames {
    /** The settings of clients. Brokers use the same names, optionally after {@code listener.name.NAME.}. */
    private static final Map<String, ConfigDef.Type> KAFKA_TYPES = Stream.of(
                    ProducerConfig.configDef(), ConsumerConfig.configDef(), AdminClientConfig.configDef())
            .flatMap(settings -> settings.configKeys().values().stream())
            .collect(Collectors.toUnmodifiableMap(key -> key.name, key -> key.type, (first, second) -> first));

    private static final List<String> KAFKA_PASSWORDS = KAFKA_TYPES.keySet().stream()
            .filter(name -> KAFKA_TYPES.get(name) == ConfigDef.Type.PASSWORD)
            .map(name -> "." + name)
            .toList();

    private static final Pattern WORD_BOUNDARY = Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])");

    /** Matches anywhere in a name whose words are joined by dots. */
    private static final Pattern SECRET_WORDS = Pattern.compile(
            "passw(or)?d|passphrase|passcode|secret|credential|tokens?\\b|\\b(pass|pwd|pin|creds|bearer)\\b"
                    + "|(api|access|account|private|shared|master|license|signing|encryption|auth|hmac)\\.?key"
                    + "|user\\.?info|connection\\.?string|(jaas|oauthbearer)\\.config|key\\.(pem|data|json|base64)"
                    + "|(?<!partition|message|record|routing|primary|public|sort)\\.key$"
                    + "|\\.(auth|sas|license)$|\\b(authorization|cookies?)$|^sig$|signature$");

    /** Last words of settings that describe a secret or say where it is, as in {@code ssl.password.file}. */
    private static final Set<String> DESCRIPTIVE_WORDS = Set.of(
            "algorithm",
            "bytes",
            "class",
            "classes",
            "count",
            "dir",
            "enable",
            "enabled",
            "endpoint",
            "factor",
            "file",
            "iterations",
            "jitter",
            "length",
            "location",
            "mechanism",
            "method",
            "mode",
            "ms",
            "name",
            "path",
            "provider",
            "providers",
            "required",
            "seconds",
            "size",
            "source",
            "timeout",
            "ttl",
            "type",
            "uri",
            "url");

    private static final int MAX_DECIDED = 10_000;

    /** Caches the answers, because the lines of a log repeat a few names. */
    private static final Map<String, Boolean> DECIDED = new ConcurrentHashMap<>();

    private SecretNames() {}

    /** Returns whether the value of a name is secret. A node or topic suffix such as {@code @2} is ignored. */
    static boolean isSecret(String name) {
        if (DECIDED.size() >= MAX_DECIDED) {
            DECIDED.clear();
        }
        return DECIDED.computeIfAbsent(name, SecretNames::decide);
    }

    private static boolean decide(String name) {
        String plain = name.replaceFirst("@[\\w.-]+$", "");
        List<String> words = WORD_BOUNDARY
                .splitAsStream(plain)
                .filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
        String dotted = String.join(".", words);
        Optional<ConfigDef.Type> defined = Optional.ofNullable(KAFKA_TYPES.get(dotted));
        if (defined.isPresent()) {
            return defined.get() == ConfigDef.Type.PASSWORD;
        }
        // A broker's ssl.client.auth says whether clients must authenticate.
        if (words.isEmpty() || dotted.endsWith("ssl.client.auth")) {
            return false;
        }
        return KAFKA_PASSWORDS.stream().anyMatch(dotted::endsWith)
                || (SECRET_WORDS.matcher(dotted).find() && !DESCRIPTIVE_WORDS.contains(words.getLast()));
    }
}
