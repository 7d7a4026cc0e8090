package io.sunder.harness.cli.up;

import io.sunder.harness.io.console.Console;
import java.io.BufferedReader;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the commands of {@code sunder up} on its own thread. On a terminal, it shows a prompt with line editing,
 * history and completion, and the console prints above that prompt. Otherwise it reads plain lines.
 */
final class CommandPrompt implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CommandPrompt.class);
    private static final String PROMPT = "sunder> ";
    private static final long CLOSE_TIMEOUT_MILLIS = 1000;

    /**
     * What the prompt does with the user's input.
     *
     * @param execute executes a command, and returns the reply
     * @param complete returns the candidates for the word that follows the given ones
     * @param interrupt called for Ctrl-C
     */
    record Actions(
            Function<String, String> execute, Function<List<String>, List<String>> complete, Runnable interrupt) {}

    private final Optional<Terminal> terminal;
    private final Console console;
    private final Actions actions;
    private final Thread thread;
    private volatile boolean closed;

    /** Starts to read from a terminal or, if there is none, from standard input. */
    CommandPrompt(Optional<Terminal> terminal, Console console, Actions actions) {
        this.terminal = terminal;
        this.console = console;
        this.actions = actions;
        this.thread = new Thread(() -> terminal.ifPresentOrElse(this::edit, this::readLines), "keyboard");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the terminal, if both standard input and the console are connected to it. */
    static Optional<Terminal> systemTerminal(Console console) {
        if (!console.isTerminal()) {
            return Optional.empty();
        }
        try {
            // Signals keep their meaning, so that Ctrl-C also stops the run while a command executes.
            return Optional.of(TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .nativeSignals(false)
                    .build());
        } catch (IOException | IllegalStateException e) {
            LOG.debug("standard input is not a terminal", e);
            return Optional.empty();
        }
    }

    /** The end of the input does not quit, because a script may provide no input. */
    private void readLines() {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .takeWhile(line -> !closed)
                .forEach(this::execute);
    }

    private void edit(Terminal open) {
        // Commands are YAML, in which the shell's quotes, escapes and history references have other meanings.
        LineReader reader = LineReaderBuilder.builder()
                .terminal(open)
                .parser(new DefaultParser().quoteChars(new char[0]).escapeChars(new char[0]))
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.INSERT_TAB, false)
                .completer((unused, line, candidates) -> actions.complete
                        .apply(line.words().subList(0, line.wordIndex()))
                        .forEach(word -> candidates.add(new Candidate(word))))
                .build();
        console.printThrough(Optional.of(reader::printAbove));
        try {
            while (!closed) {
                execute(reader.readLine(PROMPT));
            }
        } catch (EndOfFileException e) {
            execute("quit");
        } catch (UserInterruptException | IOError e) {
            // Closing the prompt interrupts this thread, which has the same effect on the reader.
            if (!closed) {
                actions.interrupt.run();
            }
        } finally {
            console.printThrough(Optional.empty());
        }
    }

    private void execute(String line) {
        if (!line.isBlank() && !closed) {
            console.result(actions.execute.apply(line));
        }
    }

    /** Removes the prompt, and restores the terminal's settings. Idempotent. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        terminal.ifPresent(open -> {
            try {
                thread.interrupt();
                thread.join(CLOSE_TIMEOUT_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            console.printThrough(Optional.empty());
            try {
                open.close();
            } catch (IOException | IOError e) {
                LOG.warn("the terminal's settings could not be restored", e);
            }
        });
    }
}
