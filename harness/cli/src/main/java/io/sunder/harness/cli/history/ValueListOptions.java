package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.histories.convert.FieldLayout;
import io.sunder.histories.convert.HistoryImport;
import io.sunder.histories.convert.ListFile;
import io.sunder.histories.convert.ListFile.Kind;
import io.sunder.histories.history.read.HistorySource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The options that name files whose format cannot be detected, and those that describe the file before them. Picocli
 * calls a method at each occurrence of its option, with all arguments so far.
 */
final class ValueListOptions {
    private static final String FIELDS = "--fields";
    private static final String PATTERN = "--pattern";
    private static final String OK = "--ok";
    private static final String ONLY = "--only";

    private final List<Named> lists = new ArrayList<>();
    private Optional<String> misplaced = Optional.empty();

    /** A file, with the options that describe it. */
    private record Named(Kind kind, Path file, Map<String, String> options) {
        Optional<FieldLayout> layout() {
            return options.isEmpty()
                    ? Optional.empty()
                    : Optional.of(UsageException.wrapInvalid(
                            () -> FieldLayout.parse(option(FIELDS), option(PATTERN), option(OK), option(ONLY))));
        }

        private Optional<String> option(String name) {
            return Optional.ofNullable(options.get(name));
        }

        String words() {
            StringBuilder words = new StringBuilder(kind.option() + " " + NextCommands.word(file));
            options.forEach((name, text) -> words.append(" " + name + " " + HtmlTemplates.shellQuote(text)));
            return words.toString();
        }
    }

    @Option(
            names = "--acknowledged",
            paramLabel = "FILE",
            description = "A file of values that were sent and acknowledged, one per line; may be repeated.")
    void acknowledged(List<Path> files) {
        add(Kind.ACKNOWLEDGED, files);
    }

    @Option(
            names = "--read-back",
            paramLabel = "FILE",
            description =
                    "A file of all values in the topic, one per line; an acknowledged value that is missing is lost. May be repeated.")
    void readBack(List<Path> files) {
        add(Kind.READ_BACK, files);
    }

    @Option(
            names = "--partial-read-back",
            paramLabel = "FILE",
            description = "Like --read-back, for a read that may have stopped early; a missing value gives unknown.")
    void partialReadBack(List<Path> files) {
        add(Kind.PARTIAL_READ_BACK, files);
    }

    @Option(
            names = FIELDS,
            paramLabel = "NAME=COLUMN,...",
            description = "Reads the file before it as CSV or JSON lines, and says which column is the value, and any"
                    + " topic, partition, offset, time, client and outcome, as in value=id,offset=meta.offset.")
    void fields(List<String> texts) {
        describe(FIELDS, texts);
    }

    @Option(
            names = PATTERN,
            paramLabel = "REGEX",
            description = "Like --fields, with named groups in each line, as in 'sent (?<value>\\d+)'.")
    void pattern(List<String> texts) {
        describe(PATTERN, texts);
    }

    @Option(
            names = OK,
            paramLabel = "REGEX",
            description = "The outcomes that mean success in the file before it (default: ok, true, 1 and the like).")
    void ok(List<String> texts) {
        describe(OK, texts);
    }

    @Option(
            names = ONLY,
            paramLabel = "[COLUMN=]REGEX",
            description = "Selects lines of the file before it, as in op=send.")
    void only(List<String> texts) {
        describe(ONLY, texts);
    }

    private void add(Kind kind, List<Path> files) {
        if (!files.isEmpty()) {
            lists.add(new Named(kind, files.getLast(), new LinkedHashMap<>()));
        }
    }

    private void describe(String option, List<String> texts) {
        if (!texts.isEmpty() && (lists.isEmpty() || lists.getLast().options.put(option, texts.getLast()) != null)) {
            misplaced = Optional.of(option);
        }
    }

    List<Path> all() {
        return lists.stream().map(Named::file).toList();
    }

    /** Throws a {@link UsageException} if an option is wrong, or if the lists and other files name a stream twice. */
    void validate(Stream<Path> others) {
        misplaced.ifPresent(option -> {
            throw new UsageException(option + " describes the file before it: give it once after --acknowledged FILE,"
                    + " --read-back FILE or --partial-read-back FILE");
        });
        lists.forEach(Named::layout);
        if (Stream.concat(others, all().stream())
                        .filter(OutputFile.STANDARD::equals)
                        .count()
                > 1) {
            throw new UsageException("standard input can be read only once");
        }
    }

    /** Returns the inputs of an import of these lists and other files. */
    HistoryImport.Sources with(List<HistorySource> files) {
        return new HistoryImport.Sources(
                files,
                lists.stream()
                        .map(list -> new ListFile(list.kind, InputFiles.one(list.file), list.layout()))
                        .toList());
    }

    /** Returns the options as shell words. */
    Stream<String> words() {
        return lists.stream().map(Named::words);
    }
}
