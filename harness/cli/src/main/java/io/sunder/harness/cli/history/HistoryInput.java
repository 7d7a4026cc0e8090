package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.report.ReportFile;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.StoredVerdict;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One history that the arguments of a command name.
 *
 * @param origin the file or directory that the user named, or the first of them; {@code -} for standard input
 * @param files the files that are read, including an archive that contains the others
 * @param arguments the shell words that name this history again; empty if it came from a stream
 * @param source imports the history if necessary, or throws {@code HistoryException}; it has the user's requirements
 * @param temporary whether the history's file is deleted when the command ends
 */
record HistoryInput(
        Path origin, List<Path> files, Optional<String> arguments, Supplier<HistorySource> source, boolean temporary) {
    HistoryInput requiring(Requirements more) {
        return new HistoryInput(origin, files, arguments, () -> source.get().requiring(more), temporary);
    }

    /** Returns whether this history is stored below the directory of a run of Sunder, as its shrinking is. */
    boolean isInRunOf(HistoryInput other) {
        RunDirectory run = RunDirectory.of(other.files.getLast().resolveSibling(""));
        return Files.exists(run.log()) && files.getLast().startsWith(run.path().resolve("shrink"));
    }

    /** Returns a source that has a file, for a command that reads its history several times. */
    HistorySource inFile() {
        return InputFiles.inFile(source.get());
    }

    /** Returns this input, with a copy in place of a stream. */
    HistoryInput copied() {
        HistorySource copy = inFile();
        return new HistoryInput(origin, files, arguments, () -> copy, temporary);
    }

    /** Writes the HTML report, by default into the run or beside the origin, and returns its path. */
    Path report(List<HistoryInput> brokerLogs, Optional<Path> output) {
        List<Path> inputs = Stream.concat(Stream.of(this), brokerLogs.stream())
                .flatMap(input -> input.files().stream())
                .toList();
        output.ifPresent(file -> OutputFile.requireReplaceable(file, inputs, Set.of()));
        HistorySource history = inFile();
        Path named = arguments.isPresent() ? origin.toAbsolutePath().normalize() : Path.of("history");
        Path beside = temporary ? named : history.file().orElseThrow();
        // A report with other requirements gets another name, so that it does not replace the run's own report.
        Path usual = history.requirements().equals(Requirements.DEFAULT)
                ? ReportFile.of(beside)
                : Path.of(beside + ".require.html");
        Optional<String> subject = Optional.of(arguments.orElse("-")).filter(words -> temporary);
        return ReportFile.write(
                history, subject, brokerLogs.stream().map(HistoryInput::inFile).toList(), verdict -> {
                    Optional<String> difference = StoredVerdict.difference(history, verdict);
                    difference.ifPresent(text -> System.err.println("sunder: note: " + text));
                    return output.orElseGet(() -> ReportFile.requireOwn(
                            (difference.isPresent() && !temporary) ? usual.resolveSibling("rechecked.html") : usual));
                });
    }
}
