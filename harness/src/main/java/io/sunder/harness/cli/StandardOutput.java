package io.sunder.harness.cli;

import io.sunder.harness.report.Console;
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

/** Standard output that knows whether anything was lost: a {@link PrintStream} tells nobody that the disk is full. */
public final class StandardOutput extends FilterOutputStream {
    private static final int STANDARD_COLUMNS = 160;
    private static final int STANDARD_ROWS = 24;
    private static final Path SELF = Path.of("/proc/self/fd/1");

    private volatile Optional<IOException> failure = Optional.empty();

    private StandardOutput() {
        super(new FileOutputStream(FileDescriptor.out));
    }

    /** Nothing more can be written to standard output, and {@link #end} will tell. */
    static final class LostException extends IOException {
        private static final long serialVersionUID = 1L;

        LostException() {
            super("standard output can't be written");
        }
    }

    /** Takes the place of {@link System#out}. */
    static StandardOutput install() {
        StandardOutput output = new StandardOutput();
        System.setOut(printable(new BufferedOutputStream(output, 1 << 13), colours()));
        System.setErr(printable(System.err, false));
        return output;
    }

    /** Whatever text a command prints may come from a history. Bytes, as those of an export, pass as they are. */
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

    /** What the JVM has found out about the terminal, or else about the locale. */
    private static Charset encoding() {
        return Stream.of("stdout.encoding", "sun.stdout.encoding", "native.encoding")
                .flatMap(name -> Optional.ofNullable(System.getProperty(name)).stream())
                .filter(Charset::isSupported)
                .findFirst()
                .map(Charset::forName)
                .orElseGet(Charset::defaultCharset);
    }

    /** For much at a time: fails once {@link System#out} has failed, and is not closed with whoever writes to it. */
    static OutputStream stream() {
        return new BufferedOutputStream(new FilterOutputStream(System.out) {
            private final ByteArrayOutputStream line = new ByteArrayOutputStream();

            /** A terminal gets whole lines as text, so that their control codes are escaped. */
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
     * Ends the output. Whoever reads from a pipe may have enough before its end, as {@code head} does; anything else is lost.
     *
     * @param code what the command exits with if nothing was lost
     */
    int end(int code) {
        System.out.flush();
        if (failure.isEmpty() || isPipe()) {
            return code;
        }
        System.err.println(
                "sunder: standard output can't be written: " + failure.get().getMessage());
        return ExitCode.worse(code, ExitCode.HARNESS);
    }

    private static boolean isPipe() {
        try {
            return Files.readSymbolicLink(SELF).toString().startsWith("pipe:");
        } catch (IOException | UnsupportedOperationException e) {
            return false; // no /proc here
        }
    }

    /** Whether a person sees it, as the launcher has found out. */
    public static boolean isTerminal() {
        return Boolean.getBoolean("sunder.terminal");
    }

    /** Colours only on a terminal, and only if nobody asked for none (the NO_COLOR convention). */
    static boolean colours() {
        return isTerminal() && System.getenv("NO_COLOR") == null;
    }

    public static Console console() {
        return console(System.out);
    }

    /** A console on this or another stream; what was found out about standard output holds for that only. */
    public static Console console(PrintStream out) {
        int rows = Integer.getInteger("sunder.rows", 0);
        boolean terminal = out == System.out && isTerminal();
        return new Console(
                out, terminal, terminal && colours(), columns(), rows < 3 ? STANDARD_ROWS : rows, System::nanoTime);
    }

    private static int columns() {
        Integer columns = Integer.getInteger("sunder.columns");
        return columns == null || columns < 20 ? STANDARD_COLUMNS : columns;
    }
}
