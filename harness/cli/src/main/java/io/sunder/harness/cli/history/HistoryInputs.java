package io.sunder.harness.cli.history;

import io.sunder.harness.cli.history.InputFiles.InputFile;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.convert.HistoryImport;
import io.sunder.histories.convert.ImportFormats;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/**
 * Resolves the arguments of the commands that analyse histories. Each history and each run stands for itself. All logs
 * of other tools and all lists of values are imported together, as one history that comes last; in ducktape's results,
 * each test has such a history.
 */
final class HistoryInputs {
    /** Describes the arguments of a command that needs one history. */
    static final String ONE = "A history file, a run, or anything else that 'sunder check' reads (default: latest).";

    private static final int MAX_LISTED = 10;

    @Mixin
    StoreOption store = new StoreOption();

    @Mixin
    SharedOptions.RequirementOptions requirements = new SharedOptions.RequirementOptions();

    @Mixin
    ValueListOptions lists = new ValueListOptions();

    /** Returns the histories that the arguments name. An unreadable one throws only when its source is requested. */
    List<HistoryInput> resolve(List<String> arguments) {
        return resolveFiles(files(arguments));
    }

    /** Returns the only history that the arguments name, by default the latest run. Several are a usage error. */
    HistoryInput resolveOne(List<String> arguments) {
        return oneOf(files(arguments.isEmpty() && lists.all().isEmpty() ? List.of("latest") : arguments));
    }

    /** Like {@link #resolveOne}, for files that have been found. */
    HistoryInput oneOf(List<InputFile> files) {
        for (InputFile file : files) {
            HistorySource source = file.input().source().get();
            if (file.kind() == FileKind.UNKNOWN && source.file().isEmpty()) {
                throw source.error(0, "is neither a history nor a log"); // a device may never end
            }
        }
        return only(resolveFiles(files));
    }

    /** Returns the one history of a list. Several are a usage error, except for a run and the runs that shrank it. */
    static HistoryInput only(List<HistoryInput> inputs) {
        if (!inputs.stream().skip(1).allMatch(input -> input.isInRunOf(inputs.getFirst()))) {
            throw new UsageException(
                    "there are " + inputs.size() + " histories; name one of them, or the latest run of a"
                            + " directory as DIRECTORY/latest: "
                            + inputs.stream()
                                    .limit(MAX_LISTED)
                                    .map(input -> input.arguments().orElse("-"))
                                    .collect(Collectors.joining(", "))
                            + (inputs.size() > MAX_LISTED ? ", ..." : ""));
        }
        return inputs.get(0);
    }

    private List<InputFile> files(List<String> arguments) {
        lists.validate(arguments.stream().map(Path::of));
        return arguments.stream()
                .flatMap(argument -> InputFiles.of(Path.of(argument), store).stream())
                .toList();
    }

    private List<HistoryInput> resolveFiles(List<InputFile> files) {
        boolean merges = !lists.all().isEmpty() || files.stream().anyMatch(file -> file.kind() == FileKind.LOG);
        Map<Optional<Path>, List<HistoryInput>> logs = new LinkedHashMap<>();
        List<HistoryInput> inputs = new ArrayList<>();
        for (InputFile file : files) {
            if (file.kind() == FileKind.CSV) {
                inputs.add(imported(List.of(file.input()), new ValueListOptions(), Optional.empty()));
            } else if (merges && file.kind() != FileKind.HISTORY) {
                // A file of unknown kind may be a damaged log, so the other logs must not be checked without it.
                logs.computeIfAbsent(file.test(), test -> new ArrayList<>()).add(file.input());
            } else {
                HistoryInput input = file.input().requiring(requirements.requirements());
                inputs.add(file.kind() == FileKind.UNKNOWN ? refusingOtherLogs(input) : input);
            }
        }
        if (!lists.all().isEmpty() && (!inputs.isEmpty() || logs.size() > 1)) {
            throw new UsageException(
                    "a list cannot be merged with a history, or with the logs of several tests; give it"
                            + " only with the logs of one test, or record the read in the history as read-complete");
        } else if (merges && logs.isEmpty()) {
            inputs.add(imported(List.of(), lists, Optional.empty()));
        }
        logs.forEach((test, ofTest) -> inputs.add(imported(ofTest, lists, test)));
        return inputs;
    }

    private static HistoryInput refusingOtherLogs(HistoryInput input) {
        Supplier<HistorySource> source = () -> {
            HistorySource unknown = input.source().get();
            ImportFormats.refuseOtherLog(unknown);
            return unknown;
        };
        return new HistoryInput(input.origin(), input.files(), input.arguments(), source, input.temporary());
    }

    /** Logs do not show their settings, so {@code --contract} states them as it does for {@code sunder import}. */
    private HistoryInput imported(List<HistoryInput> logs, ValueListOptions values, Optional<Path> test) {
        ObjectNode contract = requirements.contractFields();
        Requirements required = requirements.withoutSettings();
        boolean streamed = values.all().stream()
                        .anyMatch(list -> StoreOption.source(list).file().isEmpty())
                || logs.stream().anyMatch(log -> log.arguments().isEmpty());
        String words = Stream.of(
                        logs.stream().flatMap(log -> log.arguments().stream()).distinct(),
                        values.words(),
                        requirements.settingWords())
                .flatMap(part -> part)
                .collect(Collectors.joining(" "));
        Path origin = logs.isEmpty()
                ? InputFiles.existingPart(values.all().get(0))
                : logs.get(0).origin();
        Supplier<HistorySource> source = () -> {
            HistoryImport.Sources sources =
                    values.with(logs.stream().map(log -> log.source().get()).toList());
            Path file = RunException.wrapIo("the import cannot be written", InputFiles::temporaryDirectory)
                    .resolve("imported.jsonl.zst");
            ImportCommand.write(sources, contract, file);
            String name = "import of " + test.orElse(origin.getFileName())
                    + (sources.count() > 1 ? " (" + sources.count() + " files)" : "");
            return HistorySource.of(file).named(name, name).requiring(required);
        };
        List<Path> files = Stream.concat(
                        logs.stream().flatMap(log -> log.files().stream()),
                        values.all().stream().map(InputFiles::existingPart))
                .toList();
        return new HistoryInput(origin, files, Optional.of(words).filter(any -> !streamed), source, true);
    }
}
