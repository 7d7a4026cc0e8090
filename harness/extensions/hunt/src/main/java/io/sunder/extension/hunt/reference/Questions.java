package io.sunder.extension.hunt.reference;

import io.sunder.extension.hunt.reference.Evidence.Urgency;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.decision.ReferenceAnswer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The questions of one job, with the scenarios that answer them. Not thread-safe. */
final class Questions {

    /** The next run: for which question, on which build, and with which seed. */
    record Run(Question question, boolean onReference, long seed) {}

    private final List<Question> all = new ArrayList<>();
    private final Map<ComparedCause, Set<ComparedScenario>> scenariosByCause = new HashMap<>();

    void add(Question question) {
        all.add(question);
        scenariosByCause
                .computeIfAbsent(question.cause(), unused -> new LinkedHashSet<>())
                .add(question.scenario);
    }

    Stream<Question> stream() {
        return all.stream();
    }

    Evidence evidence(Question question) {
        return new Evidence(question, List.copyOf(Objects.requireNonNull(scenariosByCause.get(question.cause()))));
    }

    /** Updates the answers, and returns the results for which one has changed. */
    Set<RunKey> answer() {
        Set<RunKey> changed = new LinkedHashSet<>();
        for (Question question : all) {
            ReferenceAnswer answer = evidence(question).answer();
            if (answer != question.answer) {
                question.answer = answer;
                changed.add(question.key);
            }
        }
        return changed;
    }

    /**
     * Returns the most urgent run that is affordable, and of equally urgent ones that of the scenario with the fewest.
     */
    Optional<Run> next(Predicate<Urgency> affordable) {
        // One regression fails a result, so its other findings need no answer.
        Set<RunKey> failed = all.stream()
                .filter(question -> question.answer == ReferenceAnswer.REGRESSION)
                .map(question -> question.key)
                .collect(Collectors.toSet());
        Map<Question, Urgency> open = new LinkedHashMap<>();
        all.stream()
                .filter(question -> !question.scenario.running && !failed.contains(question.key))
                .forEach(question -> evidence(question)
                        .urgency()
                        .filter(affordable)
                        .ifPresent(urgency -> open.put(question, urgency)));
        return open.entrySet().stream()
                .min(Map.Entry.<Question, Urgency>comparingByValue()
                        .thenComparing(entry -> entry.getKey().scenario.runsNow())
                        .thenComparing(entry -> entry.getKey().isOwnSeedTried()))
                .map(entry -> run(entry.getKey()));
    }

    private Run run(Question question) {
        ComparedScenario scenario = question.scenario;
        Optional<Long> repeated = evidence(question).seedToRepeat();
        if (repeated.isPresent()) {
            return new Run(question, true, repeated.get());
        }
        if (!evidence(question).needsReference()) {
            return new Run(question, false, scenario.nextSeed(scenario.ofBuild));
        }
        return new Run(
                question, true, question.isOwnSeedTried() ? scenario.nextSeed(scenario.ofReference) : question.seed);
    }
}
