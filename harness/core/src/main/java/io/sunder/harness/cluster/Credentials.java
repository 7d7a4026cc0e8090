package io.sunder.harness.cluster;

import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.Security.User;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** The certificate and the passwords of one cluster. They exist only in memory, and in the environment of programs. */
public final class Credentials {
    /** The credentials of a cluster without {@link Security}. */
    public static final Credentials NONE = new Credentials(Security.NONE, Optional.empty(), Map.of());

    private static final int PASSWORD_BYTES = 16;

    private final Security security;
    private final Optional<ServerCertificate> certificate;
    private final Map<User, String> passwords;

    private Credentials(Security security, Optional<ServerCertificate> certificate, Map<User, String> passwords) {
        this.security = security;
        this.certificate = certificate;
        this.passwords = passwords;
    }

    /**
     * Generates what a cluster needs. The certificate names every host under which a broker is advertised.
     *
     * @throws io.sunder.harness.error.ClusterException if the certificate cannot be created
     */
    public static Credentials generate(Security security, Addresses addresses) {
        Map<User, String> passwords = new EnumMap<>(User.class);
        if (security.sasl() != Security.Sasl.NONE) {
            for (User user : User.values()) {
                passwords.put(user, newPassword());
            }
        }
        Set<String> hosts = new TreeSet<>(Set.of(TlsGateway.HOST));
        addresses.brokers().forEach(broker -> {
            hosts.add(broker.name());
            hosts.add(addresses.addressFromHarness(broker, Purpose.CLIENT).getHostString());
        });
        return new Credentials(
                security,
                Optional.of(hosts)
                        .filter(any -> security.tls() != Security.Tls.NONE)
                        .map(ServerCertificate::generate),
                passwords);
    }

    static String newPassword() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the brokers' certificate, if they use TLS. */
    public Optional<ServerCertificate> certificate() {
        return certificate;
    }

    /** Returns the variables to which {@link Security#nodeProperties} refer. */
    public Map<String, String> nodeEnvironment() {
        Map<String, String> variables = new HashMap<>();
        passwords.forEach((user, password) -> variables.put(user.variable(), password));
        certificate.ifPresent(present -> {
            variables.put(Security.KEY, present.keyPem());
            variables.put(Security.CERTIFICATE, present.pem());
        });
        return variables;
    }

    /** Returns the properties with which a client in this JVM connects to a listener. */
    Map<String, String> clientProperties(Purpose listener) {
        Class<?> module = security.sasl() == Security.Sasl.PLAIN ? PlainLoginModule.class : ScramLoginModule.class;
        return security.clientProperties(
                listener,
                certificate.map(ServerCertificate::pem).orElse(""),
                module.getName() + " required " + User.CLIENT.login(passwords.getOrDefault(User.CLIENT, "")) + ";");
    }
}
