package io.sunder.harness.cli.option;

import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Verbosity;
import java.io.PrintStream;
import picocli.CommandLine.Option;

/** The options {@code --verbose} and {@code --quiet} of the commands that end with a verdict. */
public final class VerbosityOptions {
    @Option(
            names = {"-v", "--verbose"},
            description = "Print all details before the verdict.")
    private boolean verbose;

    @Option(
            names = {"-q", "--quiet"},
            description = "Print no progress, only warnings and the verdict.")
    private boolean quiet;

    /** Throws a usage error if the options contradict each other. */
    public void validate() {
        if (verbose && quiet) {
            throw new UsageException("--verbose cannot be combined with --quiet");
        }
    }

    public Verbosity level() {
        validate();
        return verbose ? Verbosity.VERBOSE : quiet ? Verbosity.QUIET : Verbosity.NORMAL;
    }

    /** Returns a console on standard output, which the caller must close. */
    public Console open() {
        return open(false);
    }

    /** Returns a console on standard error or standard output. It reports long phases until it is closed. */
    public Console open(boolean onStandardError) {
        PrintStream out = onStandardError ? System.err : System.out;
        return StandardOutput.console(out).withVerbosity(level()).ticking();
    }
}
