package io.sunder.harness.cli.option;

import io.sunder.harness.io.console.Console;
import io.sunder.histories.verdict.Printable;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Standard output that records write failures, such as a full disk, which a {@link PrintStream} hides. */
public final class StandardOutput extends FilterOutputStream {
    private static final int DEFAULT_COLUMNS = 160;
    private static final int DEFAULT_ROWS = 24;
    private static final Path SELF = Path.of("/dev/fd/1");
    private static final int FILE_TYPE_MASK = 0170000;
    private static final int FILE_TYPE_PIPE = 0010000;

    private volatile Optional<IOException> failure = Optional.empty();

    private StandardOutput() {
        super(new FileOutputStream(FileDescriptor.out));
    }

    /** Signals that standard output has failed. {@link #end} reports the cause. */
    static final class LostException extends IOException {
        private static final long serialVersionUID = 1L;

        LostException() {
            super("standard output cannot be written");
        }
    }

    /** Replaces {@link System#out} and {@link System#err}. */
    public static StandardOutput install() {
        StandardOutput output = new StandardOutput();
        System.setOut(printable(new BufferedOutputStream(output, 1 << 13), colours()));
        System.setErr(printable(System.err, false));
        return output;
    }

    /** Escapes control characters in text, which may come from a history. Raw bytes, as in an export, pass. */
    private static PrintStream printable(OutputStream out, boolean colours) {
        return new PrintStream(out, true, encoding()) {
            @Override
            public void print(@Nullable String text) {
                super.print(Printable.lines(String.valueOf(text), colours));
            }

            @Override
            public void print(@Nullable Object value) {
                print(String.valueOf(value));
            }
        };
    }

    /** Returns the encoding of the terminal or, if that is unknown, of the locale. */
    private static Charset encoding() {
        return Stream.of("stdout.encoding", "native.encoding")
                .flatMap(name -> Optional.ofNullable(System.getProperty(name)).stream())
                .filter(Charset::isSupported)
                .findFirst()
                .map(Charset::forName)
                .orElseGet(Charset::defaultCharset);
    }

    /** Returns a stream for bulk output. It throws once {@link System#out} has failed, and closing it only flushes. */
    static OutputStream stream() {
        return new BufferedOutputStream(new FilterOutputStream(System.out) {
            private final ByteArrayOutputStream line = new ByteArrayOutputStream();

            // Prints complete lines as text, so that control characters are escaped on a terminal.
            private void show(byte[] bytes, int offset, int count) {
                for (int i = offset; i < offset + count; i++) {
                    line.write(bytes[i]);
                    if (bytes[i] == '\n') {
                        System.out.print(Printable.lines(line.toString(StandardCharsets.UTF_8), false));
                        line.reset();
                    }
                }
            }

            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
                if (isTerminal()) {
                    show(bytes, offset, count);
                } else {
                    System.out.write(bytes, offset, count);
                }
                if (System.out.checkError()) {
                    throw new LostException();
                }
            }

            @Override
            public void close() {
                System.out.flush();
            }
        });
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        try {
            out.write(bytes, offset, count);
        } catch (IOException e) {
            failure = Optional.of(e);
            throw e;
        }
    }

    /**
     * Flushes the output and returns the exit code. A write failure is a harness error, except on a pipe, whose reader
     * may close it early, as {@code head} does.
     *
     * @param code the exit code if no output was lost
     */
    public int end(int code) {
        System.out.flush();
        if (failure.isEmpty() || isPipe()) {
            return code;
        }
        System.err.println(
                "sunder: standard output cannot be written: " + failure.get().getMessage());
        return ExitCode.worse(code, ExitCode.HARNESS);
    }

    private static boolean isPipe() {
        try {
            return ((int) Files.getAttribute(SELF, "unix:mode") & FILE_TYPE_MASK) == FILE_TYPE_PIPE;
        } catch (IOException | UnsupportedOperationException e) {
            return false; // this system has no /dev/fd
        }
    }

    /** Returns whether standard output is a terminal, as detected by the launcher. */
    public static boolean isTerminal() {
        return Boolean.getBoolean("sunder.terminal");
    }

    /** Returns whether to use colours: only on a terminal, and only if {@code NO_COLOR} is not set. */
    public static boolean colours() {
        return isTerminal() && System.getenv("NO_COLOR") == null;
    }

    public static Console console() {
        return console(System.out);
    }

    /** Returns a console on a stream. Terminal features are used only if the stream is standard output. */
    public static Console console(PrintStream out) {
        int rows = Integer.getInteger("sunder.rows", 0);
        boolean terminal = out.equals(System.out) && isTerminal();
        return new Console(
                out, terminal, terminal && colours(), columns(), rows < 3 ? DEFAULT_ROWS : rows, System::nanoTime);
    }

    private static int columns() {
        Integer columns = Integer.getInteger("sunder.columns");
        return columns == null || columns < 20 ? DEFAULT_COLUMNS : columns;
    }
}
