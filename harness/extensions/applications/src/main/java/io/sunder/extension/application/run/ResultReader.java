package io.sunder.extension.application.run;

import io.sunder.extension.application.deployment.ShellCommand;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.IdLocation;
import io.sunder.extension.application.workload.Output;
import io.sunder.extension.application.workload.RecordCodec;
import io.sunder.extension.application.workload.ResultIds;
import io.sunder.extension.application.workload.TextRecord;
import io.sunder.workloads.application.StoredRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the results of an application's outputs. Not thread-safe. */
final class ResultReader {
    private final RunningApplication running;
    private final Function<String, Optional<Long>> inputNumber;
    private final Map<List<String>, String> decoded = new HashMap<>();
    private final Map<Output, Set<String>> listedEarlier = new HashMap<>();

    /**
     * The results of one output at one moment.
     *
     * @param example describes the first record or line, if there is one
     */
    record Listing(
            Output output,
            List<ApplicationResult> results,
            List<ApplicationResult> deadLetters,
            Optional<String> example) {
        Set<String> ids() {
            return results.stream().flatMap(result -> result.id().stream()).collect(Collectors.toSet());
        }
    }

    /** {@code unknownId} may attribute an id that no input is known to have. */
    ResultReader(RunningApplication running, Function<String, Optional<Long>> unknownId) {
        this.running = running;
        this.inputNumber = id -> running.input().numberOf(id).or(() -> unknownId.apply(id));
    }

    ResultIds ids(Output output) {
        return new ResultIds(output, inputNumber);
    }

    /** Lists every output, in the order of the application. */
    List<Listing> listAll() throws ListingException, InterruptedException {
        List<Listing> all = new ArrayList<>();
        for (Output output : running.application().outputs()) {
            all.add(list(output));
        }
        return all;
    }

    /** Reads the topics of an output as committed, or runs the command of a sink. */
    Listing list(Output output) throws ListingException, InterruptedException {
        List<ApplicationResult> deadLetters = running.read(output.deadLetters()).stream()
                .flatMap(record -> traced(record, Stream.of(output)).stream())
                .toList();
        if (output.place() instanceof Output.Sink sink) {
            ShellCommand command = command("results", sink.command(), output);
            Listing listing = ofLines(output, running.lines(command, List.of()), deadLetters);
            requireNotShrunk(listing, command);
            return listing;
        }
        List<StoredRecord> records = running.read(output.topics());
        List<TextRecord> contents = decode(records, ((Output.Topics) output.place()).decode());
        ResultIds ids = ids(output);
        return new Listing(
                output,
                IntStream.range(0, records.size())
                        .mapToObj(i -> ids.of(records.get(i), contents.get(i)))
                        .toList(),
                deadLetters,
                contents.stream().findFirst().map(TextRecord::describe));
    }

    /** Runs the command of {@code expected} on the input, given as JSON Lines. */
    List<ApplicationResult> expected(Output output, String command, List<String> input) throws InterruptedException {
        try {
            Listing listing = ofLines(output, running.lines(command("expected", command, output), input), List.of());
            requireIds(listing, "expected results");
            return listing.results;
        } catch (ListingException e) {
            throw running.failure(e.getMessage());
        }
    }

    private ShellCommand command(String setting, String command, Output output) {
        Map<String, String> variables = new HashMap<>(running.environment().ofCommand(0));
        variables.put("SUNDER_OUTPUT", output.name());
        return running.command(
                setting + (running.application().outputs().size() > 1 ? " of " + output.name() : ""),
                command,
                running.deployment().data().forReading(variables));
    }

    private Listing ofLines(Output output, List<String> lines, List<ApplicationResult> deadLetters) {
        return new Listing(
                output,
                lines.stream().map(ids(output)::ofLine).toList(),
                deadLetters,
                lines.stream().findFirst());
    }

    /**
     * A command can fail without saying so in its status. A fault may have removed results that it has listed before,
     * but hardly all of them, and not with an error message.
     */
    private void requireNotShrunk(Listing listing, ShellCommand command) throws ListingException {
        Set<String> earlier = listedEarlier.getOrDefault(listing.output, Set.of());
        Set<String> now = listing.ids();
        long vanished = earlier.stream().filter(id -> !now.contains(id)).count();
        if (vanished > 0
                && listing.output.isOnePerInput()
                && (now.isEmpty() || command.lastError().isPresent())) {
            throw new ListingException(
                    "the command of '" + command.name() + "' no longer lists " + vanished
                            + " result(s) that it listed earlier"
                            + command.lastError().map(": "::concat).orElse(""),
                    false);
        }
        listedEarlier.put(listing.output, now);
    }

    /** The command gets each record only once. */
    private List<TextRecord> decode(List<StoredRecord> records, Optional<String> command)
            throws ListingException, InterruptedException {
        if (command.isEmpty()) {
            return records.stream().map(TextRecord::of).toList();
        }
        List<String> added = records.stream()
                .map(RecordCodec::toDecode)
                .distinct()
                .filter(line -> !decoded.containsKey(List.of(command.get(), line)))
                .toList();
        if (!added.isEmpty()) {
            Iterator<String> printed =
                    running.filter("decode", command.get(), added).iterator();
            added.forEach(line -> decoded.put(List.of(command.get(), line), printed.next()));
        }
        try {
            return records.stream()
                    .map(record -> RecordCodec.decode(
                            record,
                            Objects.requireNonNull(decoded.get(List.of(command.get(), RecordCodec.toDecode(record))))))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new ListingException(String.valueOf(e.getMessage()), true);
        }
    }

    /** Returns the records with the id of an input in the other topics that the application has written. */
    List<ApplicationResult> elsewhere() throws ListingException {
        Set<String> topics = new TreeSet<>(running.activity().snapshot().writtenTopics());
        topics.retainAll(running.topics().names());
        topics.removeAll(Set.copyOf(running.application().reads()));
        topics.removeAll(Set.copyOf(running.application().writes()));
        topics.removeIf(topic -> topic.endsWith("-changelog"));
        return running.read(List.copyOf(topics)).stream()
                .flatMap(record -> traced(record, Stream.empty()).stream())
                .toList();
    }

    private Optional<ApplicationResult> traced(StoredRecord record, Stream<Output> first) {
        ApplicationSpec application = running.application();
        List<IdLocation> places = Stream.concat(first, application.outputs().stream())
                .filter(Output::isOnePerInput)
                .map(Output::id)
                .toList();
        return ResultIds.traced(record, places, application.inputs(), running.input());
    }

    /** Throws the error for bad input if there are results, but none has an id. */
    void requireIds(Listing listing, String subject) {
        if (listing.example.isPresent() && listing.ids().isEmpty()) {
            throw running.error("none of the " + listing.results.size() + " " + subject + " has "
                    + (listing.output.isOnePerInput() ? "the id of an input" : "an id") + " at 'id: "
                    + listing.output.id().text()
                    + "'\nThe first is: " + ApplicationResult.shortForm(listing.example.get())
                    + "\nSet 'id' to value, key, header:NAME, a JSON path such as $.order.id, or {pattern: REGEX}, and write {id} or {uuid}"
                    + " in the 'input' where the application expects an id");
        }
    }
}
