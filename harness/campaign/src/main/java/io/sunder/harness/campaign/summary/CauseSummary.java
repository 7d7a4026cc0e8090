package io.sunder.harness.campaign.summary;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.report.HtmlTemplates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The findings of some results that have one cause, or that match one ticket of the baseline. */
final class CauseSummary {

    /** How a finding counts, the worst first. */
    enum Group {
        REGRESSION,
        NEW,
        PENDING,
        /** The cluster did not start or recover. That is no violation, because the machine may be the cause. */
        STALLED,
        PRESUMED,
        PRE_EXISTING,
        KNOWN
    }

    /** One finding of one run. It has no violations if it is {@link Group#STALLED}. */
    private record Sighting(Group group, RunSummary run, Optional<ViolationGroup> violations) {
        boolean isLoss() {
            return violations
                    .filter(found -> found.signature().anomaly().isLoss())
                    .isPresent();
        }

        Optional<FindingAttribution> attribution() {
            return violations.flatMap(run.findings()::attribution).filter(any -> group != Group.KNOWN);
        }
    }

    private final String name;
    private final List<Sighting> sightings;

    /** The sighting that the line shows: of the worst ones, that on which triage has spent the most. */
    private final Sighting shown;

    private CauseSummary(String name, List<Sighting> sightings) {
        this.name = new FindingCause(name)
                .nameFor(sightings.stream()
                        .flatMap(each -> each.violations.stream()
                                .map(found -> FindingCause.origin(
                                        found, each.run.findings().groups())))
                        .toList());
        this.sightings = sightings;
        this.shown = Collections.min(
                sightings,
                Comparator.comparing(Sighting::group)
                        .thenComparing(each -> each.run.directory().isEmpty())
                        .thenComparingDouble(each -> -each.run.findings().triageSeconds()));
    }

    /** Returns the causes of some results. Those with the most lost records come first, and then the most frequent. */
    static List<CauseSummary> of(List<RunSummary> results) {
        Map<String, List<Sighting>> byName = new LinkedHashMap<>();
        BiConsumer<String, Sighting> add = (name, sighting) ->
                byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(sighting);
        for (RunSummary run : results) {
            for (ViolationGroup found : run.findings().groups()) {
                group(run, found)
                        .ifPresent(group -> add.accept(
                                group == Group.KNOWN
                                        ? "matches " + found.ticket().orElseThrow()
                                        : run.findings()
                                                .attribution(found)
                                                .map(FindingAttribution::cause)
                                                .orElseGet(() -> FindingCause.of(found, run)
                                                        .name()),
                                new Sighting(group, run, Optional.of(found))));
            }
            FindingCause.ofCluster(run)
                    .filter(cause -> run.result() != Result.PASSED)
                    .ifPresent(cause -> add.accept(cause.name(), new Sighting(Group.STALLED, run, Optional.empty())));
        }
        return byName.entrySet().stream()
                .map(same -> new CauseSummary(same.getKey(), same.getValue()))
                .sorted(Comparator.comparingLong(CauseSummary::lostRecords)
                        .thenComparingLong(CauseSummary::runs)
                        .reversed())
                .toList();
    }

    /** Returns empty for a finding that its scenario expects, unless the baseline has it too. */
    private static Optional<Group> group(RunSummary run, ViolationGroup found) {
        return switch (run.statusOf(found)) {
            case NEW ->
                Optional.of(run.findings().is(ReferenceAnswer.REGRESSION, found) ? Group.REGRESSION : Group.NEW);
            case PENDING -> Optional.of(Group.PENDING);
            case PRESUMED -> Optional.of(Group.PRESUMED);
            case KNOWN -> Optional.of(found.isKnown() ? Group.KNOWN : Group.PRE_EXISTING);
            case EXPECTED -> found.ticket().map(ticket -> Group.KNOWN);
        };
    }

    String name() {
        return name;
    }

    /** Returns the group of its worst finding. */
    Group group() {
        return shown.group;
    }

    /** Returns the run that the line names. */
    RunSummary example() {
        return shown.run;
    }

    /** Returns the signature of the finding in the {@link #example}. */
    Optional<Signature> signature() {
        return shown.violations.map(ViolationGroup::signature);
    }

    /** Returns the ticket of the known bug that Sunder has recognized in the {@link #example}. */
    Optional<String> bug() {
        return signature().flatMap(found -> found.bugs().stream().findFirst());
    }

    private long runs() {
        return sightings.stream().map(sighting -> sighting.run.key()).distinct().count();
    }

    /** Returns the acknowledged records that were lost in the runs in which it has caused a loss. */
    private long lostRecords() {
        return sightings.stream()
                .filter(Sighting::isLoss)
                .map(Sighting::run)
                .distinct()
                .mapToLong(run -> run.guarantees().records().lost())
                .sum();
    }

    /**
     * Returns a text such as {@code premature-commit in 30 runs, 458 records lost; 6 of 6 on your build (1 to 4
     * premature-commit), 0 of 6 on kafka:4.4.0; see episode 4}.
     */
    String line() {
        return name + " in " + counted(runs(), "run")
                + (lostRecords() > 0 ? ", " + counted(lostRecords(), "record") + " lost" : "")
                + shown.attribution().map(found -> "; " + found.evidence()).orElse("")
                + "; see " + shown.run.key()
                + shown.run
                        .directory()
                        .map(run -> " in " + HtmlTemplates.relative(run.path()))
                        .orElse("");
    }
}
