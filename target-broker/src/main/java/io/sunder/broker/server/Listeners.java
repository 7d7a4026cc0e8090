package io.sunder.broker.server;

import io.sunder.broker.replica.BrokerState.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Parses a node's roles and listeners from its settings. */
record Listeners(SettingValues values) {
    private List<String> controllerNames() {
        return values.list("controller.listener.names", "CONTROLLER").stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
    }

    List<Endpoint> broker() {
        return all().stream()
                .filter(e -> !controllerNames().contains(e.listener()))
                .toList();
    }

    List<Endpoint> controller() {
        List<Endpoint> found = all().stream()
                .filter(e -> controllerNames().contains(e.listener()))
                .toList();
        if (found.isEmpty()) {
            throw new ConfigException(
                    "listeners", values.text("listeners", ""), "a controller needs one of " + controllerNames());
        }
        return found;
    }

    private List<Endpoint> all() {
        List<Endpoint> all =
                endpoints("listeners", roles().contains("broker") ? "PLAINTEXT://:9092" : "CONTROLLER://:9093");
        all.forEach(listener -> requirePlaintext(listener.listener()));
        controllerNames().forEach(this::requirePlaintext);
        return all;
    }

    /** Checks only listeners that are in use, because Kafka's sample configuration maps every protocol. */
    private void requirePlaintext(String name) {
        String protocol = values.list("listener.security.protocol.map", "").stream()
                .map(entry -> entry.toUpperCase(Locale.ROOT).split("\\s*:\\s*", 2))
                .filter(entry -> entry.length == 2 && entry[0].equals(name))
                .map(entry -> entry[1])
                .findFirst()
                .orElse(SecurityProtocol.names().contains(name) ? name : "PLAINTEXT");
        if (!protocol.equals("PLAINTEXT")) {
            throw new ConfigException(
                    "the listener " + name + " has the protocol " + protocol
                            + ", but this broker supports only PLAINTEXT (no encryption or authentication); change listeners or listener.security.protocol.map");
        }
    }

    /** Returns the advertised address of each broker listener; by default, the address to which it is bound. */
    List<Endpoint> advertised() {
        List<Endpoint> advertised = endpoints("advertised.listeners", "");
        return broker().stream()
                .map(bound -> find(advertised, bound.listener()).orElse(bound))
                .toList();
    }

    /** Returns the endpoint with the given listener name. */
    static Optional<Endpoint> find(List<Endpoint> endpoints, String name) {
        return endpoints.stream().filter(e -> e.listener().equals(name)).findFirst();
    }

    String interBroker() {
        String name = values.text(
                        "inter.broker.listener.name", values.text("security.inter.broker.protocol", "PLAINTEXT"))
                .toUpperCase(Locale.ROOT);
        if (find(broker(), name).isEmpty()) {
            throw new ConfigException("inter.broker.listener.name", name, "expected one of " + broker());
        }
        return name;
    }

    /** Returns {@code process.roles}: broker, controller or both. */
    Set<String> roles() {
        Set<String> roles = Set.copyOf(values.list("process.roles", "broker,controller"));
        if (roles.isEmpty() || !Set.of("broker", "controller").containsAll(roles)) {
            throw new ConfigException(
                    "process.roles", values.text("process.roles", ""), "expected broker, controller or both");
        }
        return roles;
    }

    /** Parses a setting of the form {@code NAME://HOST:PORT,...}. */
    private List<Endpoint> endpoints(String key, String defaultValue) {
        List<Endpoint> all = new ArrayList<>();
        for (String entry : values.list(key, defaultValue)) {
            Endpoint endpoint = parse(key, entry);
            if (find(all, endpoint.listener()).isPresent()) {
                throw new ConfigException(
                        key, values.text(key, ""), "the listener " + endpoint.listener() + " is defined twice");
            }
            all.add(endpoint);
        }
        return all;
    }

    private static Endpoint parse(String key, String entry) {
        int scheme = entry.indexOf("://");
        int colon = entry.lastIndexOf(':');
        if (scheme <= 0 || colon < scheme + 3) {
            throw new ConfigException(key, entry, "expected NAME://HOST:PORT");
        }
        try {
            String host = entry.substring(scheme + 3, colon);
            return new Endpoint(
                    entry.substring(0, scheme).toUpperCase(Locale.ROOT),
                    host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                    Integer.parseInt(entry.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new ConfigException(key, entry, "the port is not a number");
        }
    }
}
