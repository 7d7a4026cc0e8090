package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.diagnosis.Clues;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.OutageStory;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.TraceBinding;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.explain.ClientTimeline;
import io.sunder.histories.explain.Explainer;
import io.sunder.histories.explain.Explainer.NoSuchRecordException;
import io.sunder.histories.explain.Explainer.Query;
import io.sunder.histories.explain.Explanation;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder explain}: prints the events and messages that concern one anomaly, record or outage. */
@Command(
        name = "explain",
        subcommands = {DumpCommand.class, SliceCommand.class},
        description = {
            "Tells the story of an anomaly, a record, an outage or a client.",
            "By default it explains the first violation, or else the allowed loss, or else the longest outage. It tells the story in a few lines, and then lists the events of the record with the faults and elections.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder explain latest",
            "  sunder explain latest --anomaly monotonic-reads --verbose",
            "  sunder explain latest --partition orders-0 --anomaly lost-write:2",
            "  sunder explain latest --message 5210 --messages 40",
            "  sunder explain latest --partition orders-0 --offset 1009",
            "  sunder explain latest --outage 2",
            "  sunder explain latest --client consumer-3 --from 10s --to 12s",
            "  sunder explain history.jsonl --value 317",
            "  sunder explain history.jsonl --event 4711 --json",
            "",
            "Exit code: 0 for any verdict; 254 if there is no such anomaly, record, outage or client, or the file is unreadable."
        })
public final class ExplainCommand implements Callable<Integer> {
    private static final int MAX_MESSAGES = 100_000;

    @Parameters(
            arity = "0..*",
            paramLabel = "HISTORY",
            description = HistoryInputs.ONE + " An anomaly in its place means: latest --anomaly ANOMALY.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private HistoryInputs inputs = new HistoryInputs();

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

    @Option(
            names = "--anomaly",
            paramLabel = "ANOMALY[:I]",
            description = "The first finding of a guarantee or an anomaly, or the I-th; violations come first.")
    private Optional<String> anomaly = Optional.empty();

    @Option(
            names = "--outage",
            paramLabel = "N",
            description = "The N-th longest outage, of all partitions or of --partition.")
    private Optional<Integer> outage = Optional.empty();

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description = "List the operations of a client, such as consumer-3.")
    private Optional<String> client = Optional.empty();

    @Option(names = "--from", paramLabel = "TIME", description = "With --client: the start of a span, such as 10s.")
    private Optional<Duration> from = Optional.empty();

    @Option(names = "--to", paramLabel = "TIME", description = "With --client: the end of a span, such as 1m30s.")
    private Optional<Duration> to = Optional.empty();

    @Option(names = "--message", paramLabel = "N", description = "The sequence number of an entry of the trace.")
    private Optional<Long> message = Optional.empty();

    @Option(
            names = "--messages",
            paramLabel = "N",
            description = "How many messages to show before the anomaly (default: " + Explainer.DEFAULT_MESSAGES
                    + "); implies --verbose.")
    private Optional<Integer> messageCount = Optional.empty();

    @Option(
            names = {"-v", "--verbose"},
            description = "Also list the messages of the protocol trace around the anomaly.")
    private boolean verbose;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    @Override
    public Integer call() {
        if (anomaly.isEmpty()
                && names.size() == 1
                && !Files.exists(inputs.store.history(names.get(0)))
                && selectsFinding(names.get(0))) {
            anomaly = Optional.of(names.remove(0));
        }
        if (client.isPresent()) {
            return explainClient(client.get());
        } else if (from.isPresent() || to.isPresent()) {
            throw new UsageException("--from and --to need --client");
        }
        Query query = UsageException.wrapInvalid(this::query);
        HistorySource history = inputs.resolveOne(names).inFile();
        Path file = history.file().orElseThrow();
        HistoryIndex index = HistoryIndex.withLoadedTrace(HistorySource.of(file).requiring(history.requirements()));
        if (outage.isPresent()) {
            if (!explainOutage(file, index, outage.get())) {
                throw new UsageException(history.name()
                        + partition.map(" in partition "::concat).orElse("") + " has "
                        + (outage.get() == 1 ? "no outage" : "fewer than " + outage.get() + " outages")
                        + " of more than " + index.unavailableLimitMs() + " ms");
            }
            return ExitCode.VALID;
        }
        try {
            Explanation found = Explainer.explain(file, index, query, messages());
            TraceFile trace = TraceBinding.bind(index.unverifiedTrace(), index);
            Optional<Path> run = Optional.ofNullable(file.toAbsolutePath().getParent());
            Explanation explanation = found.withClues(Clues.of(found.verdict(), index, trace, run));
            if (json) {
                System.out.println(explanation.toJson());
            } else {
                print(explanation.toText(verbose || messageCount.isPresent() || message.isPresent()));
            }
            return ExitCode.VALID;
        } catch (NoSuchRecordException e) {
            if (query instanceof Query.OfAnomaly && anomaly.isEmpty() && explainOutage(file, index, 1)) {
                return ExitCode.VALID;
            }
            System.err.println("sunder: " + e.getMessage());
            return ExitCode.USAGE;
        }
    }

    /** Returns false if there is no such outage. */
    private boolean explainOutage(Path file, HistoryIndex index, int rank) {
        Verdict verdict = HistoryCheck.examine(file, index, _ -> false).verdict();
        Optional<OutageStory> story = OutageStory.of(index, verdict, partition, rank);
        if (story.isPresent() && json) {
            System.out.println(story.get().toJson());
        } else if (story.isPresent()) {
            try (Console console = StandardOutput.console()) {
                story.get().print(console);
            }
        }
        return story.isPresent();
    }

    private int explainClient(String name) {
        if (Stream.of(anomaly, outage, partition, offset, value, event, message, messageCount)
                .anyMatch(Optional::isPresent)) {
            throw new UsageException("--client cannot be combined with an option that selects a record or messages");
        }
        long fromNanos = from.map(TimeUnit.NANOSECONDS::convert).orElse(0L);
        long toNanos = to.map(TimeUnit.NANOSECONDS::convert).orElse(Long.MAX_VALUE);
        if (fromNanos > toNanos) {
            throw new UsageException("--from must not be later than --to");
        }
        ClientTimeline timeline = new ClientTimeline(inputs.resolveOne(names).inFile(), name, fromNanos, toNanos);
        if (json) {
            System.out.println(timeline.toJson());
        } else {
            print(timeline.toText());
        }
        return ExitCode.VALID;
    }

    private int messages() {
        return messageCount.orElse(Explainer.DEFAULT_MESSAGES);
    }

    /** Wraps the lines at words if the output is a terminal. */
    private static void print(String text) {
        try (Console console = StandardOutput.console()) {
            text.lines().forEach(console::result);
        }
    }

    private static boolean selectsFinding(String text) {
        try {
            SliceCommand.ofKind(text);
            return true;
        } catch (UsageException e) {
            return false;
        }
    }

    private Query query() {
        if (Stream.of(anomaly, outage, offset, value, event, message)
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            throw new UsageException(
                    "give at most one of --anomaly, --outage, --offset, --value, --event and --message");
        }
        if (outage.filter(rank -> rank < 1).isPresent()) {
            throw new UsageException("--outage counts from 1, found " + outage.get());
        }
        if (messages() < 0 || messages() > MAX_MESSAGES) {
            throw new UsageException("--messages must be between 0 and " + MAX_MESSAGES + ", found " + messages());
        }
        if (message.isPresent()) {
            return new Query.OfMessage(message.get(), partition);
        }
        if (offset.isEmpty() && value.isEmpty() && event.isEmpty()) {
            return new Query.OfAnomaly(anomaly.map(SliceCommand::ofKind), partition);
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
