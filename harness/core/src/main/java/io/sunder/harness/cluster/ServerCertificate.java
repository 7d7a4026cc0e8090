package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A self-signed certificate and its private key, created by the JDK's {@code keytool}. Clients trust it as their CA.
 */
public final class ServerCertificate {
    private static final String ALIAS = "broker";

    private final String pem;
    private final String keyPem;
    private final SSLContext context;

    private ServerCertificate(KeyStore store, char[] password) throws GeneralSecurityException {
        this.pem = pem("CERTIFICATE", store.getCertificate(ALIAS).getEncoded());
        this.keyPem = pem("PRIVATE KEY", store.getKey(ALIAS, password).getEncoded());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        this.context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
    }

    /**
     * Creates a certificate for host names and IP addresses. It is valid for ten years back and ahead, for clock
     * faults.
     */
    static ServerCertificate generate(Collection<String> hosts) {
        String password = Credentials.newPassword();
        String names = hosts.stream()
                .map(host -> (host.matches("[0-9.]+|.*:.*") ? "ip:" : "dns:") + host)
                .collect(Collectors.joining(","));
        try {
            Path directory = Files.createTempDirectory("sunder-key");
            Path file = directory.resolve("broker.p12");
            try {
                List<String> command = new ArrayList<>();
                command.add(Path.of(System.getProperty("java.home"), "bin", "keytool")
                        .toString());
                command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-alias", ALIAS, "-dname", "CN=Sunder"));
                command.addAll(List.of("-startdate", "-10y", "-validity", "7305", "-ext", "san=" + names));
                command.addAll(List.of("-keystore", file.toString(), "-storepass", password));
                CommandOutput output = CommandOutput.of(command);
                if (output.status() != 0) {
                    throw new IOException(output.text());
                }
                return new ServerCertificate(
                        KeyStore.getInstance(file.toFile(), password.toCharArray()), password.toCharArray());
            } finally {
                Files.deleteIfExists(file);
                Files.delete(directory);
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new ClusterException("keytool cannot create the brokers' certificate: " + e.getMessage(), e);
        }
    }

    private static String pem(String label, byte[] der) {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
    }

    String pem() {
        return pem;
    }

    String keyPem() {
        return keyPem;
    }

    /** Returns a context for servers that present this certificate. */
    SSLContext context() {
        return context;
    }
}
