package io.sunder.harness.broker;

import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The encryption and authentication of a cluster that Sunder starts. The controllers' listeners have neither.
 *
 * <p>The settings contain no secret. They refer to variables in a node's environment, through Kafka's {@code
 * EnvVarConfigProvider} (KIP-887).
 */
public record Security(Tls tls, Sasl sasl) {
    /** Plaintext, without authentication. */
    public static final Security NONE = new Security(Tls.NONE, Sasl.NONE);

    /** The variable with the private key, as PKCS #8 in PEM. */
    public static final String KEY = "SUNDER_NODE_KEY";

    /** The variable with the self-signed certificate that all brokers share, in PEM. */
    public static final String CERTIFICATE = "SUNDER_NODE_CERTIFICATE";

    /** The listeners that use TLS. */
    public enum Tls {
        /** No listener. */
        NONE,
        /** The listener for clients. */
        CLIENTS,
        /** The listeners for clients and for other brokers. */
        ALL
    }

    /** The SASL mechanism of clients and brokers. */
    public enum Sasl {
        /** No authentication. */
        NONE,
        /** RFC 4616. */
        PLAIN,
        /** RFC 7677. */
        SCRAM_SHA_256,
        /** Like {@link #SCRAM_SHA_256}, with SHA-512. */
        SCRAM_SHA_512;

        /** Returns the value of {@code sasl.mechanism}. */
        public String mechanism() {
            return YamlValue.keyword(this).toUpperCase(Locale.ROOT);
        }
    }

    /** The SASL users. */
    public enum User {
        /** The user of connections between brokers. */
        BROKER,
        /** The user of all clients. */
        CLIENT;

        /** Returns the name of the variable that holds this user's password in a node's environment. */
        public String variable() {
            return "SUNDER_NODE_" + name() + "_PASSWORD";
        }

        /** Returns the options of a JAAS login module with which this user logs in. */
        public String login(String password) {
            return "username=\"" + YamlValue.keyword(this) + "\" password=\"" + password + "\"";
        }
    }

    /**
     * Returns whether a listener uses TLS. The direct one never does, so that the links of applications can read it.
     */
    public boolean encrypts(Purpose listener) {
        return (listener == Purpose.CLIENT && tls != Tls.NONE) || (listener == Purpose.INTERNAL && tls == Tls.ALL);
    }

    /** Returns the {@code security.protocol} of a listener. */
    public String protocol(Purpose listener) {
        return (sasl == Sasl.NONE || listener == Purpose.CONTROLLER ? "" : "SASL_")
                + (encrypts(listener) ? "SSL" : "PLAINTEXT");
    }

    /** Returns the properties that a node needs. */
    public Map<String, String> nodeProperties() {
        Map<String, String> properties = new TreeMap<>();
        if (equals(NONE)) {
            return properties;
        }
        List<Purpose> ofBrokers = List.of(Purpose.INTERNAL, Purpose.CLIENT, Purpose.DIRECT);
        properties.put("config.providers", "env");
        properties.put("config.providers.env.class", kafkaClass("config.provider.EnvVarConfigProvider"));
        properties.put(
                "listener.security.protocol.map",
                Stream.concat(Stream.of(Purpose.CONTROLLER), ofBrokers.stream())
                        .map(listener -> listener + ":" + protocol(listener))
                        .collect(Collectors.joining(",")));
        if (tls != Tls.NONE) {
            properties.put("ssl.keystore.type", "PEM");
            properties.put("ssl.keystore.key", reference(KEY));
            properties.put("ssl.keystore.certificate.chain", reference(CERTIFICATE));
            properties.putAll(trusting(reference(CERTIFICATE)));
        }
        if (sasl != Sasl.NONE) {
            properties.put("sasl.enabled.mechanisms", sasl.mechanism());
            properties.put("sasl.mechanism.inter.broker.protocol", sasl.mechanism());
            String users = Stream.of(User.values())
                    .filter(any -> sasl == Sasl.PLAIN)
                    .map(user -> " user_" + YamlValue.keyword(user) + "=\"" + reference(user.variable()) + "\"")
                    .collect(Collectors.joining());
            ofBrokers.forEach(listener -> properties.put(
                    "listener.name." + YamlValue.keyword(listener) + "." + YamlValue.keyword(sasl)
                            + ".sasl.jaas.config",
                    brokerLogin(users)));
        }
        return properties;
    }

    /** Returns the properties of a client inside a broker, such as those of tiered storage. */
    public Map<String, String> internalClientProperties() {
        return clientProperties(Purpose.INTERNAL, reference(CERTIFICATE), brokerLogin(""));
    }

    /** Returns the properties with which a client connects to a listener; none for plaintext. */
    public Map<String, String> clientProperties(Purpose listener, String certificate, String jaasConfig) {
        Map<String, String> properties = new TreeMap<>();
        if (encrypts(listener)) {
            properties.putAll(trusting(certificate));
        }
        if (sasl != Sasl.NONE) {
            properties.put("sasl.mechanism", sasl.mechanism());
            properties.put("sasl.jaas.config", jaasConfig);
        }
        if (!properties.isEmpty()) {
            properties.put("security.protocol", protocol(listener));
        }
        return properties;
    }

    /**
     * Returns the arguments of {@code kafka-storage format} that create SCRAM users. The node resolves the variables.
     */
    public List<String> formatArguments() {
        return Stream.of(User.values())
                .filter(any -> sasl != Sasl.NONE && sasl != Sasl.PLAIN)
                .flatMap(user -> Stream.of(
                        "--add-scram",
                        sasl.mechanism() + "=[name=" + YamlValue.keyword(user) + ",password="
                                + reference(user.variable()) + "]"))
                .toList();
    }

    private String brokerLogin(String moreOptions) {
        return kafkaClass(sasl == Sasl.PLAIN ? "security.plain.PlainLoginModule" : "security.scram.ScramLoginModule")
                + " required " + User.BROKER.login(reference(User.BROKER.variable())) + moreOptions + ";";
    }

    private static Map<String, String> trusting(String certificate) {
        return Map.of("ssl.truststore.type", "PEM", "ssl.truststore.certificates", certificate);
    }

    private static String reference(String variable) {
        return "${env:" + variable + "}";
    }

    /** The name is assembled, because a constant would be relocated in the jar for JUnit. */
    private static String kafkaClass(String name) {
        return String.join(".", "org.apache.kafka", "common", name);
    }
}
