package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ResultGroups.Explanation;
import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.extension.application.event.ApplicationEvent.ResultSet;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.check.external.RiskySettings;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.check.timeline.ClusterTimeline.Recovery;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.Expected;
import io.sunder.histories.history.ApplicationContract.Order;
import io.sunder.histories.history.ApplicationContract.Output;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.ApplicationSummary;
import io.sunder.histories.verdict.ApplicationSummary.OutputCounts;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the results of an application. It needs the records of all input partitions, so it runs after all passes. */
final class ApplicationCheck {
    private static final String ONLY_LATEST = "'compare: latest' ignores earlier results";

    private final HistoryIndex history;
    private final ApplicationContract contract;
    private final ApplicationTimeline timeline;
    private final Inputs inputs;
    private final ApplicationTrace trace;
    private final List<UnknownReason> unknown = new ArrayList<>();
    private boolean restsOnTimeout;

    private ApplicationCheck(HistoryIndex history, ApplicationContract contract) {
        this.history = history;
        this.contract = contract;
        this.timeline = new ApplicationTimeline(history);
        this.inputs = new Inputs(
                history,
                timeline,
                contract,
                resultsOfInputs(ResultSet.ACTUAL, ResultSet.DEAD_LETTERS)
                        .flatMap(result -> result.id().stream())
                        .collect(Collectors.toSet()));
        this.trace = new ApplicationTrace(contract, timeline);
    }

    static void check(RunEvidence run, ApplicationContract contract, Report report) {
        ApplicationCheck check = new ApplicationCheck(run.history(), contract);
        TraceSummary traced = RiskySettings.ofApplication(contract).read(run.trace(), check.trace, report);
        check.compare(traced.status() == TraceSummary.Status.COMPLETE && !check.trace.hasGap(), report);
        // The requests show whether the faults met any work, and when the application had caught up.
        Optional<String> lost = check.trace.firstLoss().map(TraceGap::describe).or(traced::earlyEnd);
        lost.ifPresent(why -> report.add(MissingEvidence.of("the application's work", why, Guarantee.PROCESSING)));
        report.add(check.summary());
    }

    private void compare(boolean completeTrace, Report report) {
        ResultGroups findings = new ResultGroups(history, timeline);
        long pending = 0;
        for (int output = 0; output < contract.outputs().size(); output++) {
            pending += compare(output, findings, report);
        }
        if (unknown.isEmpty()) {
            requireFaultsMetWork(completeTrace);
        }
        stall().ifPresent(stall ->
                findings.add(stall, new Explanation(stall.description(), Optional.empty(), List.of())));
        findings.report(report);
        requireCaughtUp(pending);
        reportAvailability(report);
        // A slice omits evidence, and a cluster that never became ready has a more specific reason.
        if (history.expectations().complete()
                && history.faults().notes().neverReady().isEmpty()) {
            unknown.stream().distinct().forEach(report::add);
        }
    }

    /** Checks the output at a position of the contract, and returns the number of results that may be outstanding. */
    private long compare(int position, ResultGroups findings, Report report) {
        Output output = contract.outputs().get(position);
        Optional<List<Recorded<ApplicationResult>>> actual = results(ResultSet.ACTUAL, position);
        Optional<List<ApplicationResult>> expected = expected(position);
        if (actual.isEmpty() || expected.isEmpty()) {
            return 0;
        }
        Set<Optional<String>> deadLetters = deadLetters(ResultSet.DEAD_LETTERS, position);
        ResultComparison comparison = new ResultComparison(
                history,
                timeline,
                output,
                inputs,
                expected.get(),
                actual.get(),
                judged(deadLetters, position, expected.get().size()));
        List<ResultDifference> anomalies = new ArrayList<>(comparison.anomalies());
        anomalies.addAll(reordered(output, comparison, actual.get(), report));
        if (!anomalies.isEmpty()) {
            InputPlaces places = new InputPlaces(
                    inputs,
                    resultsOfInputs(ResultSet.ACTUAL, ResultSet.ELSEWHERE).toList());
            ResultExplanations explanations =
                    new ResultExplanations(contract, output, timeline, trace, inputs, places, comparison);
            for (ResultDifference anomaly : anomalies) {
                Explanation explanation = explanations.of(anomaly);
                findings.add(anomaly, explanation);
                restsOnTimeout |= anomaly.kind() == AnomalyKind.LOST_RESULT
                        && anomaly.input().filter(comparison::isDeadLetter).isEmpty()
                        && explanation
                                .cause()
                                .filter(ResultExplanations::provesLoss)
                                .isEmpty();
            }
        }
        if (expected.get().isEmpty()) {
            notTested("no result was expected of the application");
        } else if (!deadLetters.isEmpty() && actual.get().isEmpty()) {
            notTested("the application wrote only dead letters, and no result to " + output.name());
        }
        long results = actual.get().size();
        boolean plain = contract.outputs().size() == 1 && deadLetters.isEmpty();
        report.compared(
                Guarantee.PROCESSING,
                results,
                "result",
                plain ? "%s" : counts(position).describe());
        if (output.compare() == Compare.ALL) {
            report.compared(Guarantee.NO_DUPLICATES, results, "result");
        } else {
            report.untested(Guarantee.NO_DUPLICATES, output.name(), ONLY_LATEST);
        }
        return comparison.pending();
    }

    /** Returns the results whose ids are the numbers of inputs. */
    private Stream<ApplicationResult> resultsOfInputs(ResultSet... sets) {
        return IntStream.range(0, contract.outputs().size())
                .boxed()
                .flatMap(output -> Stream.of(sets)
                        .filter(set -> set == ResultSet.ELSEWHERE
                                || contract.outputs().get(output).expected() == Expected.ONE_PER_INPUT)
                        .flatMap(set -> timeline.results(set, output).orElse(List.of()).stream()))
                .map(Recorded::value);
    }

    /** Without a limit or a fault-free run, the dead letters cannot be judged, and the verdict is unknown. */
    private DeadLetters judged(Set<Optional<String>> letters, int output, long inputCount) {
        Optional<Integer> limit = contract.outputs().get(output).maxDeadLettersPercent();
        if (limit.isPresent()) {
            return DeadLetters.limitedTo(letters, limit.get(), inputCount);
        }
        boolean comparable = !letters.isEmpty()
                && results(ResultSet.FAULT_FREE_DEAD_LETTERS, output).isPresent();
        Set<Optional<String>> withoutFaults =
                comparable ? deadLetters(ResultSet.FAULT_FREE_DEAD_LETTERS, output) : letters;
        // The run without faults gets all input at once and late, which can matter, as for orders that expire.
        long onlyThere =
                withoutFaults.stream().filter(id -> !letters.contains(id)).count();
        if (onlyThere > 0) {
            notTested("the dead letters depend on more than the input: " + onlyThere
                    + " occur only without faults; set 'max-dead-letters-percent'");
        }
        return DeadLetters.comparedWith(letters, withoutFaults);
    }

    private Set<Optional<String>> deadLetters(ResultSet set, int output) {
        return timeline
                .results(set, output)
                .filter(any -> contract.outputs().get(output).expected() == Expected.ONE_PER_INPUT)
                .orElse(List.of())
                .stream()
                .map(letter -> letter.value().id())
                .filter(Optional::isPresent)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Optional<List<ApplicationResult>> expected(int output) {
        return contract.outputs().get(output).expected() == Expected.RECORDED
                ? results(ResultSet.EXPECTED, output)
                        .map(all -> all.stream().map(Recorded::value).toList())
                : Optional.of(inputs.committed().stream()
                        .map(input -> ApplicationResult.of(input.id().text()))
                        .toList());
    }

    private Optional<List<Recorded<ApplicationResult>>> results(ResultSet set, int output) {
        Optional<List<Recorded<ApplicationResult>>> results = timeline.results(set, output);
        Optional<String> problem = timeline.problem(set, output);
        // If the run ended before the application did its work, the missing results are only a consequence.
        if (results.isEmpty() && (timeline.catchUp().isPresent() || problem.isPresent())) {
            unknown.add(new UnknownReason(
                    Kind.RESULTS_UNAVAILABLE,
                    "the " + (set == ResultSet.ACTUAL ? "application's" : "expected") + " results are unavailable: "
                            + problem.orElse("the history does not have all of them")));
        }
        return results;
    }

    /**
     * A stall is the application's own only if the cluster had recovered, and the machine did not stand still since.
     */
    private Optional<ResultDifference> stall() {
        boolean healthy = history.faults().notes().recoveryProblems().isEmpty()
                && history.faults().notes().lastPauseEvent()
                        < history.cluster()
                                .recovery()
                                .map(Recovery::reportEvent)
                                .orElse(0L)
                && history.cluster().recovery().stream()
                        .map(Recovery::report)
                        .allMatch(state -> state.unrecovered().isEmpty() && !state.isStarting());
        return timeline.catchUp()
                .map(Recorded::value)
                .filter(end -> healthy && end.stall().isPresent())
                .map(end -> new ResultDifference(
                        AnomalyKind.APPLICATION_STALL,
                        Ruling.FORBIDDEN,
                        Optional.empty(),
                        List.of(),
                        1,
                        end.problem().orElse("")));
    }

    private List<ResultDifference> reordered(
            Output output, ResultComparison comparison, List<Recorded<ApplicationResult>> actual, Report report) {
        if (output.compare() == Compare.LATEST) {
            report.untested(Guarantee.ORDER, output.name(), ONLY_LATEST);
            return List.of();
        }
        if (output.order() != Order.PER_KEY && !history.requirements().has(Guarantee.ORDER)) {
            report.untested(Guarantee.ORDER, output.name(), "the output does not require 'order: per-key'");
            return List.of();
        }
        ResultOrder order = new ResultOrder(actual, comparison);
        report.compared(Guarantee.ORDER, order.comparisons(), "result");
        if (order.comparisons() == 0) {
            notTested(
                    "the order per key was not checked: no two results in one partition have the ids of inputs with the same key");
        }
        return order.anomalies();
    }

    private void requireCaughtUp(long pending) {
        Optional<String> problem = timeline.catchUp().isEmpty()
                ? Optional.of("the run ended before the wait for it")
                : timeline.catchUp()
                        .get()
                        .value()
                        .problem()
                        .or(() -> Optional.of("its offsets are below its input").filter(any -> pending > 0));
        problem.ifPresent(why -> unknown.add(new UnknownReason(
                Kind.APPLICATION_NOT_CAUGHT_UP,
                "the application did not catch up: " + why
                        + (pending == 0 ? "" : "; " + pending + " missing result(s) may still be outstanding"))));
    }

    private void reportAvailability(Report report) {
        if (timeline.catchUp().filter(end -> end.value().problem().isEmpty()).isPresent()) {
            report.compared(
                    Guarantee.AVAILABILITY,
                    inputs.committed().size(),
                    "input",
                    "only the application's recovery was checked");
        }
        if (history.requirements().has(Guarantee.AVAILABILITY)
                || history.expectations().progress().unavailableMs().isPresent()) {
            report.untested(
                    Guarantee.AVAILABILITY, "outages of the application", "max-unavailable applies only to its input");
        }
    }

    private void requireFaultsMetWork(boolean completeTrace) {
        OptionalLong lastHeal = history.faults().lastEnd();
        OptionalLong firstFault = history.faults().all().stream()
                .filter(RecordedFault::tookEffect)
                .mapToLong(RecordedFault::beginIndex)
                .min();
        if (lastHeal.isPresent() && !workedBefore(lastHeal.getAsLong(), completeTrace)) {
            notTested("the application received no input before the last fault ended");
        } else if (firstFault.isPresent() && !workedAfter(firstFault.getAsLong())) {
            notTested("the application had finished its input before the first fault; use more input or a lower rate");
        }
    }

    /** The trace has no Fetch requests of an application that reads in a share group, or that bypasses its links. */
    private boolean workedBefore(long event, boolean completeTrace) {
        if (contract.hasSentInput()) {
            return inputs.committed().stream().anyMatch(input -> input.events().get(0) < event);
        }
        return (completeTrace && trace.fetchedBefore(EventIndex.NEVER))
                ? trace.fetchedBefore(event)
                : timeline.changes().stream().anyMatch(change -> change.event() < event);
    }

    private boolean workedAfter(long event) {
        return trace.workedAfter(event)
                || inputs.committed().stream().anyMatch(input -> input.events().get(0) > event);
    }

    private void notTested(String why) {
        unknown.add(new UnknownReason(Kind.APPLICATION_NOT_TESTED, "vacuous: " + why));
    }

    private ApplicationSummary summary() {
        List<InstanceChanged> changes =
                timeline.changes().stream().map(Recorded::value).toList();
        long instances =
                changes.stream().map(InstanceChanged::instance).distinct().count();
        long starts = changes.stream()
                .filter(change -> change.state() == InstanceState.STARTED)
                .count();
        return new ApplicationSummary(
                contract,
                inputs.committed().size(),
                IntStream.range(0, contract.outputs().size())
                        .mapToObj(this::counts)
                        .toList(),
                instances,
                Math.max(0, starts - instances),
                changes.stream()
                        .filter(change -> change.state() == InstanceState.EXITED)
                        .map(exit -> new ApplicationSummary.Exit(
                                exit.instance(), exit.status().orElse(-1), exit.log(), exit.describe()))
                        .toList(),
                timeline.catchUp().map(end -> end.value().uncommitted()).orElse(List.of()),
                timeline.catchUp()
                        .filter(any -> restsOnTimeout)
                        .map(end -> end.value().settledMs())
                        .orElse(OptionalLong.empty()));
    }

    private OutputCounts counts(int output) {
        return new OutputCounts(
                contract.outputs().get(output),
                timeline.results(ResultSet.ACTUAL, output).stream()
                        .mapToLong(List::size)
                        .findFirst(),
                deadLetters(ResultSet.DEAD_LETTERS, output).size());
    }
}
