package io.sunder.harness.cli;

import io.sunder.harness.trial.UsageException;
import io.sunder.histories.explain.Explainer;
import io.sunder.histories.explain.Explainer.NoSuchRecordException;
import io.sunder.histories.explain.Explainer.Query;
import io.sunder.histories.explain.Explanation;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder explain}: prints all events that concern one record. */
@Command(
        name = "explain",
        subcommands = {DumpCommand.class, SliceCommand.class},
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
    @Parameters(arity = "0..1", paramLabel = "HISTORY", description = "A history file, or a run (default: latest).")
    private String history = "latest";

    @Mixin
    private StoreOption store = new StoreOption();

    @Option(names = "--partition", paramLabel = "PARTITION", description = "A partition, such as orders-0.")
    private Optional<String> partition = Optional.empty();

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
        Query query = UsageException.wrapInvalid(this::query);
        try {
            Explanation explanation = Explainer.explain(store.history(history), query);
            System.out.print(json ? explanation.toJson() + "\n" : explanation.toText());
            return ExitCode.VALID;
        } catch (NoSuchRecordException e) {
            System.err.println("sunder: " + e.getMessage());
            return ExitCode.USAGE;
        }
    }

    private Query query() {
        if (Stream.of(offset, value, event).filter(Optional::isPresent).count() != 1) {
            throw new UsageException(
                    "select the record with exactly one of --offset (with --partition), --value or --event");
        }
        if (event.isPresent() && partition.isPresent()) {
            throw new UsageException("--event cannot be combined with --partition");
        }
        if (offset.isPresent() && partition.isEmpty()) {
            throw new UsageException("--offset needs --partition, since offsets are per partition");
        }
        if (event.isPresent()) {
            return new Query.OfEvent(event.get());
        }
        return value.isPresent()
                ? new Query.OfValue(value.get(), partition)
                : new Query.AtOffset(partition.get(), offset.get());
    }
}
