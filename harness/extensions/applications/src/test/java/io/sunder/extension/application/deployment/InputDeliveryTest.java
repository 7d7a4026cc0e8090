package io.sunder.extension.application.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.sunder.extension.application.deployment.InputDelivery.Receipt;
import io.sunder.extension.application.event.ApplicationEvent.SendState;
import io.sunder.extension.application.workload.InputRecords;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An input has failed only if the application certainly did not accept it. */
class InputDeliveryTest {
    @TempDir
    Path directory;

    private Receipt send(String send) throws InterruptedException {
        var environment = Deployments.environment(
                "command: x, input: {value: 'v{id}', send: " + send + "}", directory, number -> 1);
        InputRecords input = InputRecords.of(environment.application(), 1);
        return new InputDelivery(environment, input).send(input.get(17).orElseThrow(), () -> false);
    }

    @ParameterizedTest
    @CsvSource({
        "grep v17, ACKNOWLEDGED, false",
        "exit 7, FAILED, false",
        "exit 1, UNKNOWN, false",
        "false | cat, UNKNOWN, false",
        "./missing, UNKNOWN, true"
    })
    void theStatusOfACommandIsItsOutcome(String command, SendState state, boolean misconfigured)
            throws InterruptedException {
        assertThat(send("'" + command + "'"))
                .returns(state, Receipt::state)
                .returns(misconfigured, Receipt::misconfigured);
    }

    /** With the status 0, the server closes the connection without a response. */
    @ParameterizedTest
    @CsvSource({"201, ACKNOWLEDGED", "303, UNKNOWN", "400, FAILED", "408, UNKNOWN", "500, UNKNOWN", "0, UNKNOWN"})
    void aRequestIsSentOnce(int status, SendState state) throws IOException, InterruptedException {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                received.add(exchange.getRequestURI() + " "
                        + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                if (status > 0) {
                    exchange.sendResponseHeaders(status, -1);
                }
            }
        });
        server.start();
        try {
            assertThat(send("{url: 'http://127.0.0.1:" + server.getAddress().getPort() + "/o/{id}'}")
                            .state())
                    .isEqualTo(state);
            assertThat(received).containsExactly("/o/17 v17");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aRefusedConnectionHasSentNothing() throws InterruptedException {
        assertThat(send("{url: 'http://127.0.0.1:${SUNDER_PORT}/'}").state()).isEqualTo(SendState.FAILED);
    }
}
