package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.shrink.ScenarioParts.Part;
import io.sunder.harness.campaign.shrink.ScenarioParts.PartKind;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds which {@link ScenarioParts} of a written file an anomaly needs, by removing one at a time, and then shortens
 * its durations. Remembers the edits of each candidate, and the answer for each part.
 */
final class PartSearch {
    /** The values to which durations are shortened. */
    private static final List<Duration> ROUND_TIMES = Stream.of(600, 300, 120, 60, 30, 20, 10, 5, 2)
            .map(Duration::ofSeconds)
            .toList();

    /** A shortened duration is this many times as long as one with which the anomaly was reproduced. */
    private static final int MARGIN_FACTOR = 2;

    /** Whether the anomaly needs a part. */
    private enum Need {
        NEEDED,
        NOT_NEEDED,
        NOT_TRIED
    }

    /** The answer for one part. {@code reason} is empty unless it was not tried. */
    private record Answer(String part, Need need, String reason) {
        String line() {
            String words = need.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            return "%-11s %s%s".formatted(words, part, reason.isEmpty() ? "" : " (" + reason + ")");
        }
    }

    /** How a candidate differs from the file. */
    private record Edits(Set<Part> removed, Map<Part, Duration> times) {}

    private final ScenarioParts file;
    private final Shrinker shrinker;
    private final Map<Map<String, String>, Edits> editsByCandidate = new HashMap<>();
    private final Map<Part, Answer> lastAnswers = new HashMap<>();

    PartSearch(ScenarioParts file, Shrinker shrinker) {
        this.file = file;
        this.shrinker = shrinker;
    }

    /** Returns the scenario to start from. */
    Scenario original() {
        return remember(file.without(Set.of()).compile(), new Edits(Set.of(), Map.of()));
    }

    void removeFaults() throws InterruptedException {
        for (Part part : file.faults()) {
            remove(part);
        }
    }

    /** Repeats while any part can be removed, so that each one that remains was tried in the final scenario. */
    void removeAll() throws InterruptedException {
        shrinker.requireSameCauses();
        Edits before;
        do {
            before = edits(shrinker.smallest());
            for (Part part : file.parts()) {
                remove(part);
            }
        } while (!edits(shrinker.smallest()).equals(before));
    }

    private void remove(Part part) throws InterruptedException {
        Scenario smallest = shrinker.smallest();
        Set<Part> removed = new HashSet<>(edits(smallest).removed);
        if (!removed.add(part)) {
            return;
        }
        Optional<Scenario> valid = candidate(new Edits(file.withDependents(removed), Map.of()));
        if (valid.isEmpty()) {
            notTried(part, "the file is not valid without it");
            return;
        }
        Scenario candidate = valid.get();
        Optional<String> obstacle = switch (part.kind()) {
            case FAULT, SETUP -> Optional.empty();
            // The placement always stays. A fault that names broker 2 may mean a follower, and with random leaders a
            // few runs could still reproduce the anomaly by luck.
            case PLACEMENT -> Optional.of("without it, leaders are placed at random");
            case KAFKA_SETTING -> shrinker.whySettingsStay();
        };
        if (candidate.equals(smallest)) {
            shrinker.restate(candidate); // The part only repeats a default.
        } else if (obstacle.isPresent()) {
            notTried(part, obstacle.get());
        } else if (shrinker.addsTrivialStep(candidate)) {
            notTried(part, "another step would test nothing without it");
        } else if (LoadReductions.isLarger(candidate, smallest)) {
            notTried(part, "its default makes the run larger");
        } else if (shrinker.tryCandidate(part.kind() == PartKind.FAULT ? "faults" : "settings", candidate.document())) {
            // The part has been removed. This answer is reported only if a failed confirmation brings it back.
            notTried(part, "a smaller scenario without it was not confirmed");
        } else if (shrinker.rateOfRejected(candidate).map(Proportion::runs).orElse(0) == 0) {
            notTried(part, "no run without it reached a verdict");
        } else {
            lastAnswers.put(part, new Answer(part.label(), Need.NEEDED, ""));
        }
    }

    private void notTried(Part part, String reason) {
        lastAnswers.put(part, new Answer(part.label(), Need.NOT_TRIED, reason));
    }

    /**
     * Shortens the durations. It finds short values with which the anomaly still occurs, and then tries the scenario
     * with round values that are {@link #MARGIN_FACTOR} times as long.
     */
    void shorten() throws InterruptedException {
        Set<Part> removed = edits(shrinker.smallest()).removed;
        Map<Part, Duration> round = new HashMap<>();
        for (Part duration : file.durations()) {
            Duration written = DurationText.parse(duration.value().text()).orElse(Duration.ZERO);
            if (removed.stream().map(Part::path).anyMatch(duration::isAtOrInside)) {
                continue;
            }
            for (Duration time : ROUND_TIMES) {
                if (time.compareTo(written) < 0) {
                    Map<Part, Duration> shorter = new HashMap<>(round);
                    shorter.put(duration, time);
                    if (!showsWithoutMargin(removed, shorter)) {
                        break;
                    }
                    round = shorter;
                }
            }
        }
        if (!round.isEmpty()) {
            shrinker.tryCandidate(
                    "durations",
                    candidate(new Edits(removed, round)).orElseThrow().document());
        }
    }

    /** Returns false also if a fault would begin after the time limit. */
    private boolean showsWithoutMargin(Set<Part> removed, Map<Part, Duration> times) throws InterruptedException {
        Map<Part, Duration> tight = new HashMap<>(times);
        tight.replaceAll((_, time) -> time.dividedBy(MARGIN_FACTOR));
        return shrinker.compile(file.without(removed, times)).isPresent()
                && shrinker.shows(file.without(removed, tight));
    }

    private Optional<Scenario> candidate(Edits edits) {
        return shrinker.compile(file.without(edits.removed, edits.times)).map(valid -> remember(valid, edits));
    }

    private Scenario remember(Scenario candidate, Edits edits) {
        editsByCandidate.put(ScenarioWriter.settings(candidate), edits);
        return candidate;
    }

    private Edits edits(Scenario candidate) {
        return Objects.requireNonNull(editsByCandidate.get(ScenarioWriter.settings(candidate)));
    }

    /** Returns a line for each part, and one for each duration that is shorter in the candidate that is the result. */
    List<String> answers(Scenario result) {
        Edits edits = edits(result);
        Stream<String> answers = file.parts().stream()
                .map(part -> edits.removed.contains(part)
                        ? new Answer(part.label(), Need.NOT_NEEDED, "")
                        : lastAnswers.getOrDefault(
                                part, new Answer(part.label(), Need.NOT_TRIED, "the search ended early")))
                .sorted(Comparator.comparing(Answer::need))
                .map(Answer::line);
        Stream<String> shortened = file.durations().stream()
                .filter(edits.times::containsKey)
                .map(time -> "shortened   " + time.label() + " to "
                        + DurationText.format(edits.times.getOrDefault(time, Duration.ZERO)));
        return Stream.concat(answers, shortened).toList();
    }
}
