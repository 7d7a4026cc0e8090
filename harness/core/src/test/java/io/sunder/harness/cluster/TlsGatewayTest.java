package io.sunder.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TlsGatewayTest {
    private static final ServerCertificate CERTIFICATE =
            ServerCertificate.generate(List.of("broker-1", TlsGateway.HOST));

    @Test
    void bytesPassInPlaintextUntilAResetWhichReachesTheClient() throws Exception {
        try (ServerSocket link = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                TlsGateway gateway = new TlsGateway(CERTIFICATE, (InetSocketAddress) link.getLocalSocketAddress());
                Socket client = connect(gateway)) {
            client.getOutputStream().write(7);
            try (Socket server = link.accept()) {
                assertThat(server.getInputStream().read()).isEqualTo(7);
                server.getOutputStream().write(8);
                assertThat(client.getInputStream().read()).isEqualTo(8);
                server.setSoLinger(true, 0);
            }

            assertThatThrownBy(client.getInputStream()::read).isInstanceOf(IOException.class);
        }
    }

    @Test
    void theCloseOfAClientReachesTheLink() throws Exception {
        try (ServerSocket link = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                TlsGateway gateway = new TlsGateway(CERTIFICATE, (InetSocketAddress) link.getLocalSocketAddress());
                Socket client = connect(gateway)) {
            client.getOutputStream().write(7);
            client.shutdownOutput();

            try (Socket server = link.accept()) {
                assertThat(server.getInputStream().readAllBytes()).containsExactly(7);
            }
        }
    }

    /** Connects as a client that trusts only the certificate, and verifies its host name. */
    private static Socket connect(TlsGateway gateway) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        var pem = new ByteArrayInputStream(CERTIFICATE.pem().getBytes(StandardCharsets.US_ASCII));
        trusted.setCertificateEntry(
                "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        int port = Integer.parseInt(gateway.address().replaceFirst(".*:", ""));
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(TlsGateway.HOST, port);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }
}
