package io.sunder.harness.junit;

import io.sunder.harness.io.console.Console;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Writes the progress of a test to standard output. Each line names the test, because tests may run in parallel. */
final class TestConsole extends OutputStream {
    private static final int COLUMNS = 120;

    private final String test;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private TestConsole(String test) {
        this.test = test;
    }

    /** Returns a console that also reports long phases, until the caller closes it. */
    static Console open(String test) {
        PrintStream out = new PrintStream(new TestConsole(test), false, StandardCharsets.UTF_8);
        return new Console(out, false, false, COLUMNS).withoutLiveStatus().ticking();
    }

    @Override
    public void write(int next) {
        if (next == '\n') {
            System.out.println(
                    "[" + test + "] " + line.toString(StandardCharsets.UTF_8).stripTrailing());
            line.reset();
        } else {
            line.write(next);
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }
}
