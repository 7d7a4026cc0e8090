package io.sunder.harness.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a program of the user needs to connect to a cluster.
 *
 * @param bootstrapServers {@code host:port,...}
 * @param security the properties of Kafka's Java client for TLS and SASL, which may contain a password
 */
public record ClientAccess(String bootstrapServers, Map<String, String> security) {
    private static final String JAAS_CONFIG = "sasl.jaas.config";
    private static final Pattern LOGIN_OPTION = Pattern.compile("\\b(username|password)=\"([^\"]*)\"");

    /** Returns the properties for a Java client. Its login module is Kafka's, also if Sunder's own is relocated. */
    public Map<String, String> properties() {
        Map<String, String> properties = new TreeMap<>(security);
        properties.computeIfPresent(JAAS_CONFIG, (name, config) -> config.replaceFirst("^io\\.sunder\\.shaded\\.", ""));
        properties.put("bootstrap.servers", bootstrapServers);
        return properties;
    }

    /** Returns the {@link #properties} as variables: for any program, for Quarkus, and for Spring Boot. */
    public Map<String, String> environment() {
        Map<String, String> variables = new TreeMap<>(Map.of(
                "SUNDER_BOOTSTRAP", bootstrapServers,
                "KAFKA_BOOTSTRAP_SERVERS", bootstrapServers,
                "SPRING_KAFKA_BOOTSTRAP_SERVERS", bootstrapServers));
        Map<String, String> properties = properties();
        for (String prefix : List.of("SUNDER_", "KAFKA_", "SPRING_KAFKA_PROPERTIES_")) {
            security.keySet().forEach(name -> variables.put(prefix + upperCase(name), properties.get(name)));
        }
        Matcher options = LOGIN_OPTION.matcher(security.getOrDefault(JAAS_CONFIG, ""));
        options.results()
                .forEach(option -> variables.put("SUNDER_SASL_" + upperCase(option.group(1)), option.group(2)));
        return variables;
    }

    private static String upperCase(String name) {
        return name.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return bootstrapServers;
    }
}
