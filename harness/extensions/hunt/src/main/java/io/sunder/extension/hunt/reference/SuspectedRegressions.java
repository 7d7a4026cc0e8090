package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.triage.Urgency;
import io.sunder.harness.decision.ReferenceAnswer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The suspected regressions of one job, with the scenarios whose runs decide them. Not thread-safe. */
final class SuspectedRegressions {

    /** The next run: for which suspect, on which build, and with which seed. */
    record Run(SuspectedRegression suspect, Urgency urgency, boolean onReference, long seed) {}

    private final List<SuspectedRegression> all = new ArrayList<>();
    private final Map<FindingCause, Set<ComparedScenario>> scenariosByCause = new HashMap<>();

    /** The evidence by which each cause has become a regression. */
    private final Map<FindingCause, FindingAttribution> regressions = new HashMap<>();

    /** The suspects that the runs of their own scenario have shown to be regressions, in that order. */
    private final List<SuspectedRegression> proven = new ArrayList<>();

    private final String referenceName;

    SuspectedRegressions(String referenceName) {
        this.referenceName = referenceName;
    }

    /** Adds a suspect, with the answer that the journal has for it. Only that of a regression is final. */
    void add(SuspectedRegression suspect, FindingAttribution saved) {
        all.add(suspect);
        scenariosByCause
                .computeIfAbsent(suspect.cause, _ -> new LinkedHashSet<>())
                .add(suspect.scenario);
        if (saved.kind() == ReferenceAnswer.REGRESSION) {
            suspect.answer = ReferenceAnswer.REGRESSION;
            regressions.putIfAbsent(suspect.cause, saved);
        }
    }

    Stream<SuspectedRegression> stream() {
        return all.stream();
    }

    Evidence evidence(SuspectedRegression suspect) {
        return new Evidence(suspect, List.copyOf(Objects.requireNonNull(scenariosByCause.get(suspect.cause))));
    }

    /** Returns the answer for a suspect, with the evidence for it. */
    FindingAttribution attribution(SuspectedRegression suspect) {
        return suspect.answer == ReferenceAnswer.REGRESSION
                ? Objects.requireNonNull(regressions.get(suspect.cause))
                : evidence(suspect).attribution(referenceName);
    }

    /**
     * Updates the answers, and returns the results for which one has changed. Once a cause is a regression, so are all
     * its pending findings.
     */
    Set<RunKey> answer() {
        Map<SuspectedRegression, ReferenceAnswer> answers = new LinkedHashMap<>();
        all.stream()
                .filter(suspect -> suspect.answer != ReferenceAnswer.REGRESSION)
                .forEach(suspect -> answers.put(suspect, evidence(suspect).answer()));
        answers.keySet().stream()
                .filter(suspect -> answers.get(suspect) == ReferenceAnswer.REGRESSION)
                .sorted(Comparator.comparing(suspect -> !evidence(suspect).isOwnRegression()))
                .forEach(this::addRegression);
        Set<RunKey> changed = new LinkedHashSet<>();
        answers.forEach((suspect, own) -> {
            boolean shared = own == ReferenceAnswer.PENDING && regressions.containsKey(suspect.cause);
            ReferenceAnswer answer = shared ? ReferenceAnswer.REGRESSION : own;
            if (answer != suspect.answer) {
                suspect.answer = answer;
                changed.add(suspect.key);
            }
        });
        return changed;
    }

    /**
     * Records the cause of a suspect as a regression. If the same runs have already proved another cause to be one,
     * both are reported under that other cause.
     */
    private void addRegression(SuspectedRegression suspect) {
        Evidence evidence = evidence(suspect);
        Optional<SuspectedRegression> earlier = Optional.empty();
        if (evidence.isOwnRegression()) {
            earlier = proven.stream().filter(suspect::sharesItsProofWith).findFirst();
            proven.add(suspect);
        }
        regressions.putIfAbsent(
                suspect.cause,
                earlier.map(other -> regressions.get(other.cause)).orElse(evidence.attribution(referenceName)));
    }

    /**
     * Returns the next run of each open suspect: the most urgent first, and of equally urgent ones that which is
     * closest to a regression. A cause that keeps showing only on the build under test rises in both respects, so it is
     * finished before the next one starts.
     */
    List<Run> next() {
        // One regression fails a result, so its other findings need no answer.
        Set<RunKey> failed = all.stream()
                .filter(suspect -> suspect.answer == ReferenceAnswer.REGRESSION)
                .map(suspect -> suspect.key)
                .collect(Collectors.toSet());
        // A cause that has occurred in the same run as a regression is probably a consequence of it. It is therefore
        // less urgent, also in other runs.
        Set<FindingCause> accompanying = all.stream()
                .filter(suspect -> failed.contains(suspect.key))
                .map(suspect -> suspect.cause)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(suspect -> !failed.contains(suspect.key))
                .flatMap(suspect -> evidence(suspect)
                        .urgency()
                        .map(urgency -> accompanying.contains(suspect.cause)
                                ? Collections.max(List.of(urgency, Urgency.PENDING))
                                : urgency)
                        .map(urgency -> run(suspect, urgency))
                        .stream())
                .map(run -> Map.entry(run, rank(run)))
                .sorted(Map.Entry.<Run, Double>comparingByKey(Comparator.comparing(Run::urgency))
                        .thenComparing(Map.Entry.comparingByValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Orders equally urgent runs, the lowest rank first. An urgent run is ranked by the work that a proof still needs.
     * Any other is ranked by the runs that its scenario has had, so that those findings take turns.
     */
    private double rank(Run run) {
        return run.urgency.compareTo(Urgency.FIRST) <= 0
                ? evidence(run.suspect).remainingCost()
                : run.suspect.scenario.runsNow();
    }

    private Run run(SuspectedRegression suspect, Urgency urgency) {
        ComparedScenario scenario = suspect.scenario;
        Evidence evidence = evidence(suspect);
        Optional<Long> repeated = evidence.seedToRepeat();
        if (repeated.isPresent()) {
            return new Run(suspect, urgency, true, repeated.get());
        }
        if (!evidence.needsReference()) {
            return new Run(suspect, urgency, false, scenario.nextSeed(scenario.ofBuild));
        }
        long seed = suspect.isOwnSeedTried() ? scenario.nextSeed(scenario.ofReference) : suspect.origin.seed();
        return new Run(suspect, urgency, true, seed);
    }
}
