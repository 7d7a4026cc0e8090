package io.sunder.harness.cli;

import io.sunder.histories.explain.Explainer;
import io.sunder.histories.explain.Explainer.NoSuchRecordException;
import io.sunder.histories.explain.Explainer.Query;
import io.sunder.histories.explain.Explanation;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder explain}: prints all events that concern one record. */
@Command(
        name = "explain",
        subcommands = {DumpCommand.class, SliceCommand.class},
        mixinStandardHelpOptions = true,
        description = {
            "Shows everything that happened to one record.",
            "Events are listed in time order, with the faults, elections and anomalies that concern the record.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder explain latest --partition orders-0 --offset 1009",
            "  sunder explain history.jsonl --value 317",
            "  sunder explain history.jsonl --event 4711 --json",
            "",
            "Exit code: 0 for any verdict; 254 if there is no such record or the file is unreadable."
        })
final class ExplainCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "HISTORY",
            description = "A history file, or a run (default: latest).")
    private String history = "latest";

    @Mixin
    private StoreOption store = new StoreOption();

    @Option(names = "--partition", paramLabel = "PARTITION", description = "A partition, such as orders-0.")
    private Optional<String> partitionOption = Optional.empty();

    /** The partition is also accepted as a second argument. */
    @Parameters(index = "1", arity = "0..1", hidden = true)
    private Optional<String> partitionArgument = Optional.empty();

    @Option(names = "--offset", paramLabel = "N", description = "The record's offset; requires --partition.")
    private Optional<Long> offset = Optional.empty();

    @Option(
            names = "--value",
            paramLabel = "VALUE",
            description = "The record's value; add --partition if several partitions contain it.")
    private Optional<String> value = Optional.empty();

    @Option(
            names = "--event",
            paramLabel = "N",
            description = "The index of an event that involves the record, or that a finding about it cites.")
    private Optional<Long> event = Optional.empty();

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    @Override
    public Integer call() {
        Query question = question();
        try {
            Explanation explanation = Explainer.explain(store.history(history), question);
            System.out.print(json ? explanation.toJson() + "\n" : explanation.toText());
            return ExitCode.VALID;
        } catch (NoSuchRecordException e) {
            System.err.println("sunder: " + e.getMessage());
            return ExitCode.USAGE;
        }
    }

    private Query question() {
        Optional<String> partition = partitionOption.or(() -> partitionArgument);
        int selectors = (offset.isPresent() ? 1 : 0) + (value.isPresent() ? 1 : 0) + (event.isPresent() ? 1 : 0);
        if (selectors != 1) {
            throw usageError("select the record with exactly one of --offset (with --partition), --value or --event");
        }
        try {
            if (event.isPresent()) {
                if (partition.isPresent()) {
                    throw usageError("--event cannot be combined with --partition");
                }
                return new Query.OfEvent(event.get());
            }
            if (value.isPresent()) {
                return new Query.OfValue(value.get(), partition);
            }
            return new Query.AtOffset(
                    partition.orElseThrow(
                            () -> usageError("--offset needs --partition, since offsets are per partition")),
                    offset.get());
        } catch (IllegalArgumentException e) {
            throw usageError(e.getMessage());
        }
    }

    private ParameterException usageError(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
