package io.sunder.extension.application.check;

import io.sunder.extension.application.check.Inputs.Fate;
import io.sunder.extension.application.check.Inputs.Input;
import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.event.ApplicationResult.Position;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.Expected;
import io.sunder.histories.history.ApplicationContract.Output;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the actual results of one output with the expected ones, as a multiset for each id. Contents are compared
 * only if the expected results have them.
 */
final class ResultComparison {
    private static final int MAX_LISTED_COPIES = 3;

    private final HistoryIndex history;
    private final Output output;
    private final Inputs inputs;
    private final Optional<CatchUp> catchUp;
    private final CleanedOutput cleaned;
    private final Map<Optional<String>, List<ApplicationResult>> expected = new LinkedHashMap<>();
    private final Map<Optional<String>, List<Recorded<ApplicationResult>>> actual = new LinkedHashMap<>();
    private final List<Recorded<ApplicationResult>> actualResults;
    private final DeadLetters deadLetters;
    private final boolean comparesContent;
    private final boolean idsNameInputs;
    private final boolean ambiguousInput;
    private final List<ResultDifference> anomalies = new ArrayList<>();
    private long pending;

    ResultComparison(
            HistoryIndex history,
            ApplicationTimeline timeline,
            Output output,
            Inputs inputs,
            List<ApplicationResult> expectedResults,
            List<Recorded<ApplicationResult>> actualResults,
            DeadLetters deadLetters) {
        this.history = history;
        this.actualResults = actualResults;
        this.deadLetters = deadLetters;
        this.output = output;
        this.inputs = inputs;
        this.cleaned = new CleanedOutput(history, timeline, output, actualResults);
        this.catchUp = timeline.catchUp().map(Recorded::value);
        expectedResults.forEach(result ->
                expected.computeIfAbsent(result.id(), id -> new ArrayList<>()).add(result));
        actualResults.forEach(result -> actual.computeIfAbsent(result.value().id(), id -> new ArrayList<>())
                .add(result));
        comparesContent =
                expectedResults.stream().anyMatch(result -> result.content().isPresent());
        ambiguousInput = inputs.isAmbiguous();
        idsNameInputs = output.expected() == Expected.ONE_PER_INPUT
                || (output.compare() == Compare.ALL
                        && inputs.areNamedBy(expected.keySet().stream()
                                .flatMap(Optional::stream)
                                .filter(id -> history.expectations().complete()
                                        || inputs.withId(id).isPresent())
                                .collect(Collectors.toSet())));
        Set<Optional<String>> ids = new LinkedHashSet<>(expected.keySet());
        ids.addAll(actual.keySet());
        ids.forEach(this::compare);
    }

    List<Recorded<ApplicationResult>> actual() {
        return actualResults;
    }

    List<ResultDifference> anomalies() {
        return anomalies;
    }

    /** Returns the number of missing results whose input the application has not finished. */
    long pending() {
        return pending;
    }

    /** Returns the input that a result's id names. The id of an aggregate names none. */
    Optional<Input> inputOf(Optional<String> id) {
        return id.filter(any -> idsNameInputs).flatMap(inputs::withId);
    }

    boolean isDeadLetter(Input input) {
        return deadLetters.all().contains(Optional.of(input.id().text()));
    }

    /** Returns the actual results of an input. */
    List<Recorded<ApplicationResult>> resultsOf(Input input) {
        return actual.getOrDefault(Optional.of(input.id().text()), List.of());
    }

    private void compare(Optional<String> id) {
        Optional<Input> input = inputOf(id);
        if (input.isEmpty() && mayBeOmitted(id)) {
            return;
        }
        if (input.filter(Input::isOptional).isPresent()) {
            compareOptional(id, input);
            return;
        }
        boolean wasWritten = input.stream().allMatch(one -> one.fate() == Fate.COMMITTED);
        List<ApplicationResult> wanted = wasWritten ? expected.getOrDefault(id, List.of()) : List.of();
        List<Recorded<ApplicationResult>> found = actual.getOrDefault(id, List.of());
        if (output.compare() == Compare.ALL) {
            compare(id, input, wanted, found);
        } else if (found.isEmpty() || isFinished(input)) {
            compareLatest(id, input, wanted.subList(Math.max(0, wanted.size() - 1), wanted.size()), found);
        }
    }

    /** An input that the application may not have seen needs no result, but has no more than any other. */
    private void compareOptional(Optional<String> id, Optional<Input> input) {
        List<ApplicationResult> allowed = output.expected() == Expected.ONE_PER_INPUT
                ? List.of(ApplicationResult.of(id.orElseThrow()))
                : expected.getOrDefault(id, List.of());
        if (output.compare() == Compare.ALL) {
            findDuplicates(id, input, countByContent(allowed), byContent(actual.getOrDefault(id, List.of())));
        }
    }

    /** Whether a deleted id ever had a result depends on timing, so a tombstone equals no result. */
    private void compareLatest(
            Optional<String> id,
            Optional<Input> input,
            List<ApplicationResult> wanted,
            List<Recorded<ApplicationResult>> found) {
        List<Recorded<ApplicationResult>> candidates = lastOfEachPartition(found);
        Map<Boolean, List<Recorded<ApplicationResult>>> isRight = candidates.stream()
                .collect(Collectors.partitioningBy(result -> wanted.isEmpty()
                        ? result.value().isTombstone()
                        : content(wanted.get(0)).equals(content(result.value()))));
        List<Recorded<ApplicationResult>> wrong = Objects.requireNonNull(isRight.get(false));
        if (!wrong.isEmpty() && wrong.size() < candidates.size()) {
            Optional<String> doubt = Optional.of(
                    "several partitions have a last result with this id, and they differ; give the results their id as the key");
            unexpected(id, input, wrong.subList(0, 1), wanted.stream().findFirst(), doubt);
        } else if (!wrong.isEmpty() || (found.isEmpty() && !wanted.stream().allMatch(ApplicationResult::isTombstone))) {
            compare(id, input, wanted, wrong.stream().limit(1).toList());
        }
    }

    /** A slice has all results, but only some of the input. */
    private boolean mayBeOmitted(Optional<String> id) {
        return !history.expectations().complete() && id.isPresent() && output.expected() == Expected.ONE_PER_INPUT;
    }

    /** Output partitions have no order among each other, so the last result of any of them may be the latest. */
    private static List<Recorded<ApplicationResult>> lastOfEachPartition(List<Recorded<ApplicationResult>> found) {
        Map<Optional<String>, Recorded<ApplicationResult>> lastByPartition = new LinkedHashMap<>();
        found.forEach(result -> lastByPartition.put(result.value().position().map(Position::partition), result));
        return List.copyOf(lastByPartition.values());
    }

    private void compare(
            Optional<String> id,
            Optional<Input> input,
            List<ApplicationResult> wanted,
            List<Recorded<ApplicationResult>> found) {
        Map<Optional<String>, Long> wantedCounts = countByContent(wanted);
        Map<Optional<String>, List<Recorded<ApplicationResult>>> byContent = byContent(found);
        findDuplicates(id, input, wantedCounts, byContent);
        long missing = wanted.size();
        List<Recorded<ApplicationResult>> wrong = new ArrayList<>();
        for (Map.Entry<Optional<String>, List<Recorded<ApplicationResult>>> same : byContent.entrySet()) {
            long count = wantedCounts.getOrDefault(same.getKey(), 0L);

            missing -= Math.min(count, same.getValue().size());
            if (count == 0) {
                wrong.addAll(same.getValue());
            }
        }
        if (!wrong.isEmpty()) {
            unexpected(
                    id,
                    input,
                    wrong,
                    wanted.stream()
                            .filter(one -> !byContent.containsKey(content(one)))
                            .findFirst(),
                    doubtAboutAggregate(input));
        }
        // A result with the wrong content takes the place of the right one.
        if (missing > wrong.size() && !deadLetters.excuse(id)) {
            lost(id, input, missing - wrong.size());
        } else if (wrong.isEmpty() && !found.isEmpty() && deadLetters.objectTo(id)) {
            String description = "the result " + subject(id, input) + " exists, but its input is also a dead letter "
                    + deadLetters.objection();
            anomalies.add(new ResultDifference(
                    AnomalyKind.UNEXPECTED_RESULT, ruling(Optional.empty()), input, found, 1, description));
        }
    }

    private Map<Optional<String>, Long> countByContent(List<ApplicationResult> results) {
        return results.stream().collect(Collectors.groupingBy(this::content, Collectors.counting()));
    }

    private Map<Optional<String>, List<Recorded<ApplicationResult>>> byContent(
            List<Recorded<ApplicationResult>> results) {
        return results.stream()
                .collect(Collectors.groupingBy(
                        result -> content(result.value()), LinkedHashMap::new, Collectors.toList()));
    }

    private void findDuplicates(
            Optional<String> id,
            Optional<Input> input,
            Map<Optional<String>, Long> wantedCounts,
            Map<Optional<String>, List<Recorded<ApplicationResult>>> byContent) {
        byContent.forEach((content, same) -> {
            long allowed = wantedCounts.getOrDefault(content, 0L)
                    * input.map(Input::copies).orElse(1);
            if (allowed > 0 && same.size() > allowed) {
                duplicated(id, input, same, same.size() - allowed);
                findConflict(id, input, same);
            }
        });
    }

    /** Under exactly-once, any duplicate is a violation already. */
    private void findConflict(Optional<String> id, Optional<Input> input, List<Recorded<ApplicationResult>> copies) {
        ApplicationResult first = copies.get(0).value();
        Optional<Recorded<ApplicationResult>> other = copies.stream()
                .filter(copy -> !copy.value().content().equals(first.content()))
                .findFirst();
        if (other.isPresent() && output.guarantee() == ProcessingGuarantee.AT_LEAST_ONCE) {
            anomalies.add(new ResultDifference(
                    AnomalyKind.CONFLICTING_RESULT,
                    Ruling.permittedIf(
                            !output.identicalDuplicates(),
                            new Setting("duplicates", "any", "the copies of a result may differ")),
                    input,
                    List.of(copies.get(0), other.get()),
                    1,
                    "the result " + subject(id, input) + " is " + quoted(first) + ", and its duplicate is "
                            + quoted(other.get().value())));
        }
    }

    private Optional<String> content(ApplicationResult result) {
        return result.content().filter(any -> comparesContent);
    }

    /** A recorded result can depend on several inputs, as in a join, so it is due only after all input. */
    private boolean isFinished(Optional<Input> input) {
        if (catchUp.isEmpty()) {
            return false;
        }
        boolean caughtUp = catchUp.get().problem().isEmpty();
        if (input.isEmpty() || output.expected() == Expected.RECORDED) {
            return caughtUp;
        }
        Long finished = catchUp.get().offsets().get(input.get().partition());
        return finished == null ? caughtUp : input.get().offset() < finished;
    }

    private void lost(Optional<String> id, Optional<Input> input, long count) {
        if (!isFinished(input)) {
            pending += count;
            return;
        }
        Optional<String> doubt = doubtAboutAggregate(input)
                .or(() -> input.filter(
                                one -> inputs.reusedOffsets(one.partition()).contains(one.offset()))
                        .map(one -> "the broker had another input at " + one.describe() + " before"))
                .or(() -> cleanedOutput(input, count));
        String description = (count == 1 ? "the result " : count + " results ")
                + subject(id, input)
                + (count == 1 ? " is" : " are")
                + (deadLetters.all().contains(id)
                        ? " missing: its input is a dead letter " + deadLetters.objection()
                        : " missing, although the application has finished its input");
        anomalies.add(
                new ResultDifference(AnomalyKind.LOST_RESULT, ruling(doubt), input, List.of(), count, description));
    }

    private void duplicated(
            Optional<String> id, Optional<Input> input, List<Recorded<ApplicationResult>> copies, long extra) {
        Ruling ruling = output.guarantee() == ProcessingGuarantee.AT_LEAST_ONCE
                ? Ruling.permitted(new Setting("guarantee", "at-least-once", "the application may repeat a result"))
                : ruling(
                        doubtAboutAggregate(input)
                                .or(() -> input.filter(one -> !inputs.reusedOffsets(one.partition())
                                                .isEmpty())
                                        .map(one -> "the broker truncated " + one.partition()
                                                + ", which can reset a consumer"))
                                .or(
                                        () -> input.filter(Input::mayHaveMoreCopies)
                                                .map(
                                                        one ->
                                                                "a retry may have repeated the input at an offset that the broker has removed")));
        String description =
                "the result " + subject(id, input) + " appears " + copies.size() + " times" + places(copies, ": at ")
                        + input.flatMap(inputs::repeatOf)
                                .map(repeat -> "; the input was repeated as " + repeat.describe())
                                .orElse("");
        anomalies.add(new ResultDifference(AnomalyKind.DUPLICATE_RESULT, ruling, input, copies, extra, description));
    }

    private void unexpected(
            Optional<String> id,
            Optional<Input> input,
            List<Recorded<ApplicationResult>> wrong,
            Optional<ApplicationResult> instead,
            Optional<String> doubt) {
        ApplicationResult first = wrong.get(0).value();
        String problem = instead.map(right -> " is " + quoted(first) + ", expected " + quoted(right))
                .orElseGet(() -> " is not expected"
                        + input.map(ResultComparison::whyNotExpected)
                                .orElse(id.isPresent() && idsNameInputs ? ": no input has this id" : ""));
        String description = (output.compare() == Compare.LATEST ? "the last result " : "the result ")
                + subject(id, input)
                + places(wrong.subList(0, 1), " at ")
                + problem;
        anomalies.add(new ResultDifference(
                AnomalyKind.UNEXPECTED_RESULT, ruling(doubt), input, wrong, wrong.size(), description));
    }

    private static String whyNotExpected(Input input) {
        return switch (input.fate()) {
            case ABORTED -> ": the transaction of its input was aborted";
            case UNWRITTEN -> ": the log lacks its input, and nothing can have removed it";
            case FAILED ->
                input.isSent() ? ": the application had rejected its input" : ": the send of its input failed";
            case COMMITTED, REMOVED, UNKNOWN -> "";
        };
    }

    private Optional<String> doubtAboutAggregate(Optional<Input> input) {
        return ambiguousInput && input.isEmpty() && !idsNameInputs
                ? Optional.of("the broker lost, removed or duplicated input on which the result may depend")
                : Optional.empty();
    }

    /** Returns the doubt about some missing results if each of them fits an offset that was cleaned. */
    private Optional<String> cleanedOutput(Optional<Input> input, long count) {
        long sentEvent = input.map(one -> one.events().get(0)).orElse(0L);
        Optional<String> doubt = cleaned.place(sentEvent);
        for (long placed = 1; placed < count && doubt.isPresent(); placed++) {
            doubt = cleaned.place(sentEvent);
        }
        return doubt;
    }

    private static Ruling ruling(Optional<String> doubt) {
        return doubt.map(Ruling::undecided).orElse(Ruling.FORBIDDEN).asNormal();
    }

    private static String subject(Optional<String> id, Optional<Input> input) {
        return input.map(one -> "for " + one.describe()
                        + (one.offset() < 0 || one.isSent()
                                ? ""
                                : " (id " + one.id().text() + ")"))
                .orElseGet(() -> id.map(text -> "with the id " + ApplicationResult.shortForm(text))
                        .orElse("without an id"));
    }

    private static String places(List<Recorded<ApplicationResult>> results, String prefix) {
        List<String> places = results.stream()
                .flatMap(result -> result.value().position().stream())
                .limit(MAX_LISTED_COPIES)
                .map(Position::describe)
                .toList();
        return places.isEmpty() ? "" : prefix + String.join(", ", places);
    }

    private static String quoted(ApplicationResult result) {
        return result.content().map(text -> "'" + text + "'").orElse("empty");
    }
}
