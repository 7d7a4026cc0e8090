package io.sunder.harness.cli.option;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.read.HistorySource;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --store} option of every command that creates runs or looks them up by name. */
public final class StoreOption {
    @Option(names = "--store", paramLabel = "DIR", description = "The directory of runs (default: ${DEFAULT-VALUE}).")
    public Path directory;

    public StoreOption() {
        this(Path.of("store"));
    }

    public StoreOption(Path defaultDirectory) {
        directory = defaultDirectory;
    }

    /** Resolves an argument that names either a history file or a run, such as {@code latest}, to a history file. */
    public Path history(String name) {
        Path file = Path.of(name);
        return Files.isRegularFile(file)
                ? file
                : RunDirectory.named(name, directory)
                        .filter(run -> Files.isRegularFile(run.history()) || Files.isRegularFile(run.log()))
                        .map(RunDirectory::history)
                        .findFirst()
                        .orElse(file);
    }

    /** Returns the source for a file argument, where {@code -} is standard input. */
    public static HistorySource source(Path file) {
        return file.toString().equals("-") ? HistorySource.standardInput(System.in) : HistorySource.of(file);
    }
}
