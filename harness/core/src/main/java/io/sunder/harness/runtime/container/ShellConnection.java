package io.sunder.harness.runtime.container;

import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.ClusterException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The standard input and output of a shell in a container, which runs one script at a time. Thread-safe. */
final class ShellConnection {
    /** Proxies and firewalls close connections that are idle. */
    private static final int KEEP_ALIVE_SECONDS = 20;

    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    private final String container;
    private final BlockingQueue<String> scripts = new LinkedBlockingQueue<>();
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final ContainerOutput output = new ContainerOutput(received, OutputStream.nullOutputStream());

    ShellConnection(String container) {
        this.container = container;
    }

    /** Attaches to the container, which must not have started yet. */
    void open(DockerDaemon daemon) {
        daemon.open(
                "attach to " + container, daemon.attach(container).withStdIn(DockerDaemon.input(new Input())), output);
    }

    boolean isClosed() {
        return output.end().isDone();
    }

    /** See {@link ShellContainer#run}. */
    synchronized CommandOutput run(String script) {
        // The output of an earlier script may still arrive if its caller was interrupted.
        String mark = UUID.randomUUID().toString();
        Pattern response = Pattern.compile(mark + "\n(.*)" + mark + " (\\d+)\n", Pattern.DOTALL);
        received.reset();
        scripts.add("echo %1$s; (eval %2$s) </dev/null 2>&1; echo %1$s $?\n"
                .formatted(mark, ShellContainer.quoted(List.of(script))));
        Supplier<Optional<MatchResult>> result = () -> response.matcher(received.toString(StandardCharsets.UTF_8))
                .results()
                .findFirst();
        boolean ended = Deadline.after(SCRIPT_TIMEOUT)
                .await(
                        () -> output.end().isDone() || result.get().isPresent(),
                        POLL_INTERVAL,
                        "waiting for " + container);
        MatchResult match = result.get()
                .orElseThrow(() -> new ClusterException("the container " + container
                        + (ended
                                ? " is gone: it was killed, or the connection to the engine was lost"
                                : " does not respond")));
        return new CommandOutput(
                Integer.parseInt(match.group(2)), match.group(1).strip());
    }

    /** The scripts, with empty lines between them while there is none. */
    private final class Input extends InputStream {
        private InputStream current = InputStream.nullInputStream();

        @Override
        public int read() throws IOException {
            return next().read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            return next().read(buffer, offset, length);
        }

        private InputStream next() throws IOException {
            if (current.available() == 0 && !output.end().isDone()) {
                try {
                    String text = Objects.requireNonNullElse(scripts.poll(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS), "\n");
                    current = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            return current;
        }
    }
}
