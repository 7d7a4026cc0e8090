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

/** The questions of one job, with the scenarios that answer them. Not thread-safe. */
final class Questions {

    /** The next run: for which question, on which build, and with which seed. */
    record Run(Question question, Urgency urgency, boolean onReference, long seed) {}

    private final List<Question> all = new ArrayList<>();
    private final Map<FindingCause, Set<ComparedScenario>> scenariosByCause = new HashMap<>();

    /** The evidence by which each cause has become a regression. */
    private final Map<FindingCause, FindingAttribution> regressions = new HashMap<>();

    /** The questions that the runs of their own scenario have shown to be regressions, in that order. */
    private final List<Question> proven = new ArrayList<>();

    private final String referenceName;

    Questions(String referenceName) {
        this.referenceName = referenceName;
    }

    /** Adds a question, with the answer that the journal has for it. Only that of a regression is final. */
    void add(Question question, FindingAttribution saved) {
        all.add(question);
        scenariosByCause
                .computeIfAbsent(question.cause, _ -> new LinkedHashSet<>())
                .add(question.scenario);
        if (saved.kind() == ReferenceAnswer.REGRESSION) {
            question.answer = ReferenceAnswer.REGRESSION;
            regressions.putIfAbsent(question.cause, saved);
        }
    }

    Stream<Question> stream() {
        return all.stream();
    }

    Evidence evidence(Question question) {
        return new Evidence(question, List.copyOf(Objects.requireNonNull(scenariosByCause.get(question.cause))));
    }

    /** Returns the answer to a question, with the evidence for it. */
    FindingAttribution attribution(Question question) {
        return question.answer == ReferenceAnswer.REGRESSION
                ? Objects.requireNonNull(regressions.get(question.cause))
                : evidence(question).attribution(referenceName);
    }

    /**
     * Updates the answers, and returns the results for which one has changed. Once a cause is a regression, so are all
     * its pending findings.
     */
    Set<RunKey> answer() {
        Map<Question, ReferenceAnswer> answers = new LinkedHashMap<>();
        all.stream()
                .filter(question -> question.answer != ReferenceAnswer.REGRESSION)
                .forEach(question -> answers.put(question, evidence(question).answer()));
        answers.keySet().stream()
                .filter(question -> answers.get(question) == ReferenceAnswer.REGRESSION)
                .sorted(Comparator.comparing(question -> !evidence(question).isOwnRegression()))
                .forEach(this::addRegression);
        Set<RunKey> changed = new LinkedHashSet<>();
        answers.forEach((question, own) -> {
            boolean shared = own == ReferenceAnswer.PENDING && regressions.containsKey(question.cause);
            ReferenceAnswer answer = shared ? ReferenceAnswer.REGRESSION : own;
            if (answer != question.answer) {
                question.answer = answer;
                changed.add(question.key);
            }
        });
        return changed;
    }

    /**
     * Records the cause of a question as a regression. If the same runs have already proved another cause to be one,
     * both are reported under that other cause.
     */
    private void addRegression(Question question) {
        Evidence evidence = evidence(question);
        Optional<Question> earlier = Optional.empty();
        if (evidence.isOwnRegression()) {
            earlier = proven.stream().filter(question::sharesItsProofWith).findFirst();
            proven.add(question);
        }
        regressions.putIfAbsent(
                question.cause,
                earlier.map(other -> regressions.get(other.cause)).orElse(evidence.attribution(referenceName)));
    }

    /**
     * Returns the next run of each open question: the most urgent first, and of equally urgent ones that which is
     * closest to a regression. A cause that keeps showing only on the build under test rises in both respects, so it is
     * finished before the next one starts.
     */
    List<Run> next() {
        // One regression fails a result, so its other findings need no answer.
        Set<RunKey> failed = all.stream()
                .filter(question -> question.answer == ReferenceAnswer.REGRESSION)
                .map(question -> question.key)
                .collect(Collectors.toSet());
        // A cause that has occurred in the same run as a regression is probably a consequence of it. It is therefore
        // less urgent, also in other runs.
        Set<FindingCause> accompanying = all.stream()
                .filter(question -> failed.contains(question.key))
                .map(question -> question.cause)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(question -> !failed.contains(question.key))
                .flatMap(question -> evidence(question)
                        .urgency()
                        .map(urgency -> accompanying.contains(question.cause)
                                ? Collections.max(List.of(urgency, Urgency.PENDING))
                                : urgency)
                        .map(urgency -> run(question, urgency))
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
                ? evidence(run.question).remainingCost()
                : run.question.scenario.runsNow();
    }

    private Run run(Question question, Urgency urgency) {
        ComparedScenario scenario = question.scenario;
        Evidence evidence = evidence(question);
        Optional<Long> repeated = evidence.seedToRepeat();
        if (repeated.isPresent()) {
            return new Run(question, urgency, true, repeated.get());
        }
        if (!evidence.needsReference()) {
            return new Run(question, urgency, false, scenario.nextSeed(scenario.ofBuild));
        }
        long seed = question.isOwnSeedTried() ? scenario.nextSeed(scenario.ofReference) : question.origin.seed();
        return new Run(question, urgency, true, seed);
    }
}
