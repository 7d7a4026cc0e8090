package io.sunder.extension.application.run;

import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.run.ResultReader.Listing;
import io.sunder.extension.application.run.ResultWait.Presence;
import io.sunder.extension.application.workload.InputRecords.Numbered;
import io.sunder.extension.application.workload.Output;
import io.sunder.workloads.application.StoredRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results that follow from the input so far. They end the wait for the application; the checkers give the verdict.
 */
final class ExpectedResults {
    private final RunningApplication running;
    private final ResultReader reader;
    private final Optional<InputSender> sender;
    private final Map<List<Numbered>, Map<Output, List<ApplicationResult>>> derived = new HashMap<>();

    ExpectedResults(RunningApplication running, ResultReader reader, Optional<InputSender> sender) {
        this.running = running;
        this.reader = reader;
        this.sender = sender;
    }

    /** Returns the records that Sunder has written to the input topics, as far as they are committed. */
    List<StoredRecord> written() throws ListingException {
        Set<Long> seen = new HashSet<>();
        Set<String> shared = running.activity().snapshot().writtenTopics();
        return running.read(running.application().reads()).stream()
                .filter(record -> record.number().isPresent())
                .filter(record -> seen.add(record.number().get())
                        || !shared.contains(record.partition().topic()))
                .toList();
    }

    /** Returns the input that such a record is. */
    Numbered inputOf(StoredRecord record) {
        return running.input().get(record.number().orElseThrow()).orElseThrow();
    }

    /**
     * Returns the expected results of each output, unless only a fault-free run can tell them. Takes the input that was
     * sent.
     */
    Map<Output, List<ApplicationResult>> derive(List<Numbered> sent) throws ListingException, InterruptedException {
        List<StoredRecord> written = written();
        List<Numbered> input =
                sender.isPresent() ? sent : written.stream().map(this::inputOf).toList();
        List<String> lines = sender.isPresent()
                ? input.stream().map(Numbered::json).toList()
                : written.stream().map(record -> inputOf(record).json(record)).toList();
        Map<Output, List<ApplicationResult>> expected = new HashMap<>();
        for (Output output : running.application().outputs()) {
            if (output.expected() instanceof Output.Expected.Command given) {
                expected.put(output, reader.expected(output, given.command(), lines));
            } else if (output.isOnePerInput()) {
                expected.put(
                        output,
                        input.stream()
                                .map(one -> ApplicationResult.of(Long.toString(one.original())))
                                .distinct()
                                .toList());
            }
        }
        return expected;
    }

    /** Like {@link #derive}, once the input has ended. A sent input that has reached one output is due in all. */
    Map<Output, List<ApplicationResult>> ofAllInput(List<Listing> listings)
            throws ListingException, InterruptedException {
        Set<String> withResult = listings.stream()
                .filter(listing -> listing.output().isOnePerInput())
                .flatMap(listing -> Stream.concat(listing.results().stream(), listing.deadLetters().stream()))
                .flatMap(result -> result.id().stream())
                .collect(Collectors.toSet());
        List<Numbered> sent = sender.map(input -> input.accepted(withResult)).orElse(List.of());
        if (!derived.containsKey(sent)) {
            derived.put(sent, derive(sent));
        }
        return derived.get(sent);
    }

    /** Returns whether the listings have the expected results. */
    Presence presenceIn(List<Listing> listings) throws ListingException, InterruptedException {
        Map<Output, List<ApplicationResult>> expected = ofAllInput(listings);
        Presence presence = Presence.ALL;
        for (Listing listing : listings) {
            List<ApplicationResult> due = expected.get(listing.output());
            List<ApplicationResult> present = Stream.concat(listing.results().stream(), listing.deadLetters().stream())
                    .toList();
            if (due == null) {
                presence = Presence.UNKNOWN;
            } else if (!reader.ids(listing.output()).areComplete(present, due)) {
                return Presence.SOME_MISSING;
            }
        }
        return presence;
    }
}
