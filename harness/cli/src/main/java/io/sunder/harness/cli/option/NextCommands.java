package io.sunder.harness.cli.option;

import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.report.NextCommand;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Suggests the commands that follow a verdict, in a form that can be copied into the user's shell. */
public final class NextCommands {
    private NextCommands() {}

    /** Adds the report of a run, and the commands that examine it. */
    public static void addForRun(TerminalSummary summary, RunDirectory run, boolean explainable) {
        if (Files.exists(run.report())) {
            summary.addPath("report", relative(run.report()));
        }
        add(summary, name(run), explainable);
    }

    /** Adds the commands that examine a run or a history file, given its name as a shell word. */
    public static void add(TerminalSummary summary, String name, boolean explainable) {
        summary.addNext(command("report open " + name), "the HTML report");
        if (explainable) {
            summary.addNext(command(NextCommand.EXPLAIN.arguments(name)), NextCommand.EXPLAIN.why());
        } else {
            summary.addNext(command(NextCommand.DETAILS.arguments(name)), NextCommand.DETAILS.why());
        }
    }

    /** Returns whether {@code sunder explain} has something to tell without options. */
    public static boolean isExplainable(Verdict verdict) {
        return verdict.leading().isPresent() || !verdict.outages().isEmpty();
    }

    /** Returns a command line. It starts with {@code ./} in the directory of the launcher. */
    public static String command(String arguments) {
        Path launcher = Path.of(System.getProperty("sunder.home", "/"), "sunder");
        return (isSameFile(Path.of("sunder"), launcher) ? "./sunder " : "sunder ") + arguments;
    }

    /** Returns the shortest name of a run, as a shell word. */
    public static String name(RunDirectory run) {
        boolean latest = RunDirectory.named("latest", new StoreOption().directory)
                .limit(1)
                .anyMatch(found -> isSameFile(found.path(), run.path()));
        return latest ? "latest" : word(run.path());
    }

    /** Returns a path as a shell word that is not mistaken for an option. */
    public static String word(Path path) {
        return HtmlTemplates.shellWord(path);
    }

    /** Returns a path relative to the working directory, if it lies below that. */
    public static Path relative(Path path) {
        return HtmlTemplates.relative(path);
    }

    private static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false; // one of them does not exist
        }
    }
}
