package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.convert.HistoryImport;
import io.sunder.histories.history.read.HistorySource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that name plain lists of values, whose format cannot be detected. */
final class ValueListOptions {
    @Option(
            names = "--acknowledged",
            paramLabel = "FILE",
            description = "A file of values that were sent and acknowledged, one per line; may be repeated.")
    private List<Path> acknowledged = new ArrayList<>();

    @Option(
            names = "--read-back",
            paramLabel = "FILE",
            description =
                    "A file of all values in the topic, one per line; an acknowledged value that is missing is lost. May be repeated.")
    private List<Path> readBack = new ArrayList<>();

    @Option(
            names = "--partial-read-back",
            paramLabel = "FILE",
            description = "Like --read-back, for a read that may have stopped early; a missing value gives unknown.")
    private List<Path> partialReadBack = new ArrayList<>();

    List<Path> all() {
        return Stream.of(acknowledged, readBack, partialReadBack)
                .flatMap(List::stream)
                .toList();
    }

    /** Throws a {@link UsageException} if the lists and the other files name standard input twice. */
    void validate(Stream<Path> others) {
        if (Stream.concat(others, all().stream())
                        .filter(OutputFile.STANDARD::equals)
                        .count()
                > 1) {
            throw new UsageException("standard input can be read only once");
        }
    }

    /** Returns the inputs of an import of these lists and other files. */
    HistoryImport.Sources with(List<HistorySource> files) {
        return new HistoryImport.Sources(files, sources(acknowledged), sources(readBack), sources(partialReadBack));
    }

    /** Returns the options as shell words. */
    Stream<String> words() {
        return Stream.of(
                        words("--acknowledged", acknowledged),
                        words("--read-back", readBack),
                        words("--partial-read-back", partialReadBack))
                .flatMap(words -> words);
    }

    private static Stream<String> words(String option, List<Path> files) {
        return files.stream().map(file -> option + " " + NextCommands.word(file));
    }

    private static List<HistorySource> sources(List<Path> files) {
        return files.stream().map(InputFiles::one).toList();
    }
}
