package io.sunder.harness.cli.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.ExternalTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Types into an emulated terminal. {@code UpIT} uses a pseudo-terminal and a cluster. */
class CommandPromptTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String READY = "\u001b[?2004h";
    private static final CommandCompletion COMPLETION = new CommandCompletion(
            ScenarioFile.parse("up", "{name: up, topics: [{name: payments, partitions: 1}]}"),
            List.of("broker-1"),
            () -> List.of("manual-7"));

    private final PipedOutputStream keys = new PipedOutputStream();
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final ByteArrayOutputStream direct = new ByteArrayOutputStream();
    private final Console console = new Console(new PrintStream(direct, true, StandardCharsets.UTF_8), true, false, 80);
    private final BlockingQueue<String> executed = new LinkedBlockingQueue<>();
    private final AtomicBoolean interrupted = new AtomicBoolean();
    private CommandPrompt prompt;
    private int prompts;

    @BeforeEach
    void open() throws IOException {
        Terminal terminal =
                new ExternalTerminal("test", "xterm", new PipedInputStream(keys), screen, StandardCharsets.UTF_8);
        terminal.setSize(Size.of(80, 24));
        CommandPrompt.Actions actions = new CommandPrompt.Actions(
                line -> {
                    executed.add(line);
                    return "done";
                },
                COMPLETION::after,
                () -> interrupted.set(true));
        prompt = new CommandPrompt(Optional.of(terminal), console, actions);
    }

    @AfterEach
    void close() throws IOException {
        keys.close();
        prompt.close();
    }

    /** The reader enables bracketed paste whenever it starts to read a line. */
    private void awaitPrompt() {
        await().atMost(LIMIT).until(() -> shown().split(Pattern.quote(READY), -1).length > prompts + 1);
    }

    private String shown() {
        return screen.toString(StandardCharsets.UTF_8);
    }

    private void type(String text) throws IOException {
        awaitPrompt();
        prompts++;
        keys.write(text.getBytes(StandardCharsets.UTF_8));
        keys.flush();
    }

    private String enter(String text) throws IOException, InterruptedException {
        type(text);
        return String.valueOf(executed.poll(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .strip();
    }

    @Test
    void editsRecallsAndCompletes() throws IOException, InterruptedException {
        assertThat(enter("tatusX\u007f\u0001s\r")).isEqualTo("status");
        assertThat(enter("\u001bOA\r")).isEqualTo("status");
        assertThat(enter("ki\tlea\t\t5s\r")).isEqualTo("kill leader(payments-0) for 5s");
        assertThat(enter("heal \t\r")).isEqualTo("heal manual-7");
        assertThat(enter("run {command: 'a\\b !!}\r")).isEqualTo("run {command: 'a\\b !!}");
        assertThat(enter("\u0004")).isEqualTo("quit");
    }

    @Test
    void theConsolePrintsAboveThePromptUntilItIsClosed() {
        awaitPrompt();
        console.print("a fault was healed");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(shown()).containsSubsequence("healed", "sunder>"));

        prompt.close();
        console.print("VALID");

        assertThat(direct.toString(StandardCharsets.UTF_8)).isEqualTo("VALID\n");
        assertThat(interrupted).isFalse();
    }

    @Test
    void controlCStopsTheRun() throws IOException {
        type("\u0003");
        await().atMost(LIMIT).untilTrue(interrupted);
    }

    @Test
    void onlyArgumentsThatTheFaultAcceptsAreOffered() {
        assertThat(COMPLETION.after(List.of()))
                .contains("kill", "restart", "quit")
                .doesNotContain("power-loss");
        assertThat(COMPLETION.after(List.of("restart")))
                .contains("leader(payments-0)", "controller")
                .doesNotContain("leader(orders-0)");
        assertThat(COMPLETION.after(List.of("delay"))).doesNotContain("leader(payments-0)");
        assertThat(COMPLETION.after(List.of("nonsense"))).isEmpty();
        assertThat(COMPLETION.after(List.of("kill", "2", "for"))).isEmpty();
    }
}
