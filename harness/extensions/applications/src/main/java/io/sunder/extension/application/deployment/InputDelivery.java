package io.sunder.extension.application.deployment;

import io.sunder.extension.application.event.ApplicationEvent.SendState;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.workload.Input;
import io.sunder.extension.application.workload.InputRecords;
import io.sunder.extension.application.workload.InputRecords.Numbered;
import io.sunder.extension.application.workload.TextRecord;
import io.sunder.harness.io.yaml.SecretSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/** Sends one input by a command or an HTTP request, and tells what is known about its fate. */
public final class InputDelivery {
    /** The exit status of a command that certainly delivered nothing. It is curl's if it cannot connect. */
    private static final int NOT_DELIVERED = 7;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int REQUEST_TIMEOUT_STATUS = 408;

    private final ApplicationEnvironment environment;
    private final InputRecords input;

    /**
     * The outcome of a send.
     *
     * @param response what the application answered, if it acknowledged the input
     * @param problem why it did not; further lines are the end of a log
     * @param misconfigured whether no input can be sent like this
     */
    public record Receipt(SendState state, TextRecord response, String problem, boolean misconfigured) {
        private static Receipt acknowledged(String body, Map<String, String> headers) {
            return new Receipt(
                    SendState.ACKNOWLEDGED,
                    new TextRecord(Optional.empty(), Optional.of(body.strip()), headers),
                    "",
                    false);
        }

        private static Receipt of(SendState state, String problem, boolean misconfigured) {
            return new Receipt(
                    state,
                    new TextRecord(Optional.empty(), Optional.empty(), Map.of()),
                    SecretSettings.maskedText(problem),
                    misconfigured);
        }
    }

    public InputDelivery(ApplicationEnvironment environment, InputRecords input) {
        this.environment = environment;
        this.input = input;
    }

    /** Sends a record whose input is not a topic, and waits for the outcome. */
    public Receipt send(Numbered record, BooleanSupplier stopRequested) throws InterruptedException {
        Map<String, String> variables = new HashMap<>(environment.ofCommand(record.number()));
        if (record.input().destination() instanceof Input.Request request) {
            return request(request, record, variables);
        }
        record.content().key().ifPresent(key -> variables.put("SUNDER_KEY", key));
        ShellCommand.Outcome outcome = new ShellCommand(
                        "send",
                        ((Input.Command) record.input().destination()).command(),
                        environment,
                        variables,
                        TIMEOUT)
                .run(record.content().value().stream().toList(), stopRequested);
        if (outcome instanceof ShellCommand.Failed failed) {
            return Receipt.of(
                    failed.status().equals(OptionalInt.of(NOT_DELIVERED)) ? SendState.FAILED : SendState.UNKNOWN,
                    failed.problem(),
                    failed.isNotRunnable());
        }
        return Receipt.acknowledged(String.join("\n", ((ShellCommand.Printed) outcome).lines()), Map.of());
    }

    /** Each request has a connection of its own, so that one that cannot be opened proves that nothing was sent.
     * Messages have the URL as it is written, because its variables may be secrets. */
    private Receipt request(Input.Request request, Numbered record, Map<String, String> variables) {
        String url = input.render(ApplicationEnvironment.expand(request.url(), variables), record.original());
        HttpURLConnection http;
        try {
            http = open(URI.create(url), request.method(), record.content());
            http.connect();
        } catch (IllegalArgumentException | MalformedURLException e) {
            return Receipt.of(
                    SendState.FAILED,
                    "the URL of 'send' is invalid, or has an unknown variable: " + request.url(),
                    true);
        } catch (IOException e) {
            return Receipt.of(SendState.FAILED, request.url() + " accepts no connection: " + e.getMessage(), false);
        }
        try {
            return exchange(http, request.url(), record.content());
        } catch (IOException e) {
            return Receipt.of(SendState.UNKNOWN, request.url() + " did not respond: " + e.getMessage(), false);
        } finally {
            http.disconnect();
        }
    }

    /** With a fixed length, the request is streamed, and so is never sent again. */
    private static HttpURLConnection open(URI uri, String method, TextRecord content) throws IOException {
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        http.setConnectTimeout((int) TIMEOUT.toMillis());
        http.setReadTimeout((int) TIMEOUT.toMillis());
        http.setInstanceFollowRedirects(false);
        http.setRequestMethod(method);
        http.setDoOutput(true);
        http.setFixedLengthStreamingMode(body(content).length);
        http.setRequestProperty("Connection", "close");
        http.setRequestProperty("Accept", "*/*");
        http.setRequestProperty(
                "Content-Type",
                content.value().orElse("").matches("(?s)\\s*[\\[{].*") ? "application/json" : "text/plain");
        content.headers().forEach(http::setRequestProperty);
        return http;
    }

    private static byte[] body(TextRecord content) {
        return content.value().orElse("").getBytes(StandardCharsets.UTF_8);
    }

    private static Receipt exchange(HttpURLConnection http, String url, TextRecord content) throws IOException {
        try (OutputStream out = http.getOutputStream()) {
            out.write(body(content));
        }
        int status = http.getResponseCode();
        String body;
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
            body = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        if (status / 100 == 2) {
            Map<String, String> headers = new HashMap<>();
            http.getHeaderFields().forEach((name, values) -> {
                if (name != null) {
                    headers.put(name, values.get(0));
                    headers.put(name.toLowerCase(Locale.ROOT), values.get(0));
                }
            });
            return Receipt.acknowledged(body, headers);
        }
        boolean rejected = status / 100 == 4 && status != REQUEST_TIMEOUT_STATUS;
        return Receipt.of(
                rejected ? SendState.FAILED : SendState.UNKNOWN,
                url + " responded with status " + status + " "
                        + ApplicationResult.shortForm(body.strip().replaceAll("\\s+", " ")),
                false);
    }
}
