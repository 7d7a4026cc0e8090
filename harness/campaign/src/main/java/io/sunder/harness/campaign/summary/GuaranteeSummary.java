package io.sunder.harness.campaign.summary;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.GuaranteeText;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.RecordCounts;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the runs of a campaign or hunt have lost or duplicated, and which guarantees they have not checked. */
record GuaranteeSummary(List<RunSummary> results) {
    GuaranteeSummary {
        results = results.stream()
                .filter(result -> !result.guarantees().results().isEmpty())
                .toList();
    }

    /**
     * Returns a text for the first line, such as {@code 1,339 acknowledged records were lost in 1 run (allowed:
     * acks=1)}. It is empty if no record was lost or is undecided, and none was duplicated with permission.
     */
    Optional<String> damage() {
        List<Guarantees> violated =
                select(run -> lost(run) && run.of(Guarantee.DURABILITY).status() == Status.VIOLATED);
        List<Guarantees> allowed =
                select(run -> lost(run) && run.of(Guarantee.DURABILITY).status() != Status.VIOLATED);
        List<Guarantees> duplicated =
                select(run -> run.of(Guarantee.NO_DUPLICATES).status() == Status.ALLOWED);
        List<Guarantees> undecided = select(run ->
                run.records().undecided() > 0 && run.of(Guarantee.DURABILITY).status() != Status.ALLOWED);
        RecordCounts unchecked = total(undecided);
        return Optional.of(Stream.of(
                                clause(violated, loss(violated), List.of()),
                                clause(allowed, loss(allowed), allowed),
                                clause(
                                        undecided,
                                        unchecked.describe(unchecked.undecided()) + " could not be checked",
                                        List.of()),
                                clause(duplicated, "there were duplicates", duplicated))
                        .flatMap(Optional::stream)
                        .collect(Collectors.joining("; ")))
                .filter(text -> !text.isEmpty());
    }

    private List<Guarantees> select(Predicate<Guarantees> test) {
        return results.stream().map(RunSummary::guarantees).filter(test).toList();
    }

    private static boolean lost(Guarantees run) {
        return run.records().lost() > 0;
    }

    private static String loss(List<Guarantees> runs) {
        RecordCounts all = total(runs);
        return all.describe(all.lost()) + (all.lost() == 1 ? " was lost" : " were lost");
    }

    private static RecordCounts total(List<Guarantees> runs) {
        return runs.stream().map(Guarantees::records).reduce(RecordCounts.NONE, RecordCounts::plus);
    }

    private static Optional<String> clause(List<Guarantees> runs, String what, List<Guarantees> permitted) {
        List<String> permissions = permitted.stream()
                .flatMap(run -> run.allowedBy().stream())
                .distinct()
                .toList();
        return runs.isEmpty()
                ? Optional.empty()
                : Optional.of(what + " in " + counted(runs.size(), "run") + GuaranteeText.allowedBy(permissions));
    }

    /**
     * Returns a line for each scenario with an allowed loss or allowed duplicates: the headline of one of its runs.
     * That of a run with violations would describe those instead.
     */
    Stream<String> allowed() {
        return ScenarioResults.of(results).stream().flatMap(scenario -> {
            List<RunSummary> damaged = scenario.results().stream()
                    .filter(result -> result.guarantees().hasAllowedDamage()
                            && result.violations().isEmpty())
                    .toList();
            return damaged.stream()
                    .filter(result -> result.directory().isPresent())
                    .findFirst()
                    .or(() -> damaged.stream().findFirst())
                    .map(run -> run.key() + ": " + run.guarantees().headline()
                            + (damaged.size() == 1
                                    ? ""
                                    : "; and " + counted(damaged.size() - 1, "more run") + " like it"))
                    .stream();
        });
    }

    /** Returns a line for each guarantee that some runs to which it applies have not checked, with the first reason. */
    Stream<String> unchecked() {
        return Arrays.stream(Guarantee.values()).flatMap(guarantee -> {
            List<RunSummary> concerned = results.stream()
                    .filter(result -> !result.outcome().checked().inapplicable().contains(guarantee))
                    .toList();
            List<Gap> gaps = concerned.stream()
                    .flatMap(result ->
                            result.guarantees().of(guarantee).gaps().stream().limit(1))
                    .toList();
            return gaps.stream()
                    .limit(1)
                    .map(first -> guarantee.json() + " checked in " + (concerned.size() - gaps.size()) + " of "
                            + counted(concerned.size(), "run") + "; " + first.describe());
        });
    }
}
