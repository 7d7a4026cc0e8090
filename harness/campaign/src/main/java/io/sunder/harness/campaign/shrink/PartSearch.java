package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.shrink.WrittenScenario.Part;
import io.sunder.harness.campaign.shrink.WrittenScenario.PartKind;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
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
 * Finds which parts of a {@link WrittenScenario} an anomaly needs, by removing one at a time, and then shortens its
 * durations. Remembers the file of each candidate, and the answer for each part.
 */
final class PartSearch {
    /** The values to which durations are shortened. */
    private static final List<Duration> ROUND_TIMES = Stream.of(600, 300, 120, 60, 30, 20, 10, 5, 2)
            .map(Duration::ofSeconds)
            .toList();

    /** A shortened duration is this many times as long as one with which the anomaly was reproduced. */
    private static final int MARGIN_FACTOR = 2;

    /** Whether the anomaly needs a part. */
    enum Need {
        NEEDED,
        NOT_NEEDED,
        NOT_TRIED;

        String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** The answer for one part. {@code reason} is empty unless it was not tried. */
    record Answer(String part, Need need, String reason) {}

    /** How a candidate differs from the file. */
    private record Edits(Set<Part> removed, Map<Part, Duration> times) {}

    private final WrittenScenario file;
    private final Map<Scenario, Edits> editsByCandidate = new HashMap<>();
    private final Map<Part, Answer> lastAnswers = new HashMap<>();

    PartSearch(WrittenScenario file) {
        this.file = file;
    }

    /** Shrinks the file with a new shrinker. */
    ShrinkResult run(Shrinker shrinker) throws InterruptedException {
        Scenario original = candidate(new Edits(Set.of(), Map.of()));
        return shrinker.minimize(
                original, () -> removeFaults(shrinker), () -> removeAll(shrinker), () -> shorten(shrinker));
    }

    private void removeFaults(Shrinker shrinker) throws InterruptedException {
        for (Part part : file.parts()) {
            if (part.kind() == PartKind.FAULT) {
                remove(part, shrinker);
            }
        }
    }

    /** Repeats while any part can be removed, so that each one that remains was tried in the final scenario. */
    private void removeAll(Shrinker shrinker) throws InterruptedException {
        shrinker.requireSameCauses();
        Edits before;
        do {
            before = edits(shrinker.smallest());
            for (Part part : file.parts()) {
                remove(part, shrinker);
            }
        } while (!edits(shrinker.smallest()).equals(before));
    }

    private void remove(Part part, Shrinker shrinker) throws InterruptedException {
        Scenario smallest = shrinker.smallest();
        Set<Part> removed = new HashSet<>(edits(smallest).removed);
        if (!removed.add(part)) {
            return;
        }
        Scenario candidate;
        try {
            candidate = candidate(new Edits(file.withDependents(removed), Map.of()));
        } catch (ScenarioException e) {
            notTried(part, "the file is not valid without it");
            return;
        }
        Optional<String> obstacle = switch (part.kind()) {
            case FAULT, SETUP -> Optional.empty();
            // The placement always stays. A fault that names broker 2 may mean a follower, and with random leaders a
            // few runs could still reproduce the anomaly by luck.
            case PLACEMENT -> Optional.of("without it, leaders are placed at random");
            case KAFKA_SETTING -> shrinker.whySettingsStay();
        };
        if (candidate.equals(smallest.withSeed(candidate.seed()))) {
            return; // It only repeats a default, and the smallest scenario now has the edits without it.
        } else if (obstacle.isPresent()) {
            notTried(part, obstacle.get());
        } else if (shrinker.addsTrivialStep(candidate)) {
            notTried(part, "another step would test nothing without it");
        } else if (LoadReductions.isLarger(candidate, smallest)) {
            notTried(part, "its default makes the run larger");
        } else if (shrinker.tryCandidate(part.kind() == PartKind.FAULT ? "faults" : "settings", candidate)) {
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
    private void shorten(Shrinker shrinker) throws InterruptedException {
        Set<Part> removed = edits(shrinker.smallest()).removed;
        Map<Part, Duration> round = new HashMap<>();
        for (Part duration : file.durations()) {
            Duration written = DurationText.parse(duration.value().text()).orElse(Duration.ZERO);
            if (removed.stream()
                    .anyMatch(part -> WrittenScenario.isAtOrInside(
                            duration.value(), part.value().path()))) {
                continue;
            }
            for (Duration time : ROUND_TIMES) {
                if (time.compareTo(written) < 0) {
                    Map<Part, Duration> shorter = new HashMap<>(round);
                    shorter.put(duration, time);
                    if (!showsWithoutMargin(removed, shorter, shrinker)) {
                        break;
                    }
                    round = shorter;
                }
            }
        }
        if (!round.isEmpty()) {
            shrinker.tryCandidate("durations", candidate(new Edits(removed, round)));
        }
    }

    private boolean showsWithoutMargin(Set<Part> removed, Map<Part, Duration> times, Shrinker shrinker)
            throws InterruptedException {
        Map<Part, Duration> tight = new HashMap<>(times);
        tight.replaceAll((part, time) -> time.dividedBy(MARGIN_FACTOR));
        try {
            long seed = shrinker.smallest().seed();
            WrittenScenario.parse(file.without(removed, times, seed));
            return shrinker.shows(WrittenScenario.parse(file.without(removed, tight, seed)));
        } catch (ScenarioException e) {
            return false; // a fault would begin after the time limit
        }
    }

    private Scenario candidate(Edits edits) {
        Scenario candidate = Shrinker.normalized(WrittenScenario.parse(
                file.without(edits.removed, edits.times, file.scenario().seed())));
        editsByCandidate.put(candidate.withSeed(0), edits);
        return candidate;
    }

    private Edits edits(Scenario candidate) {
        return Objects.requireNonNull(editsByCandidate.get(candidate.withSeed(0)));
    }

    /** Returns the file of the original or of a candidate. */
    String text(Scenario candidate) {
        Edits edits = edits(candidate);
        return file.without(edits.removed, edits.times, candidate.seed());
    }

    /** Returns the answer for each part, given the candidate that is the result. */
    List<Answer> answers(Scenario result) {
        return file.parts().stream()
                .map(part -> edits(result).removed.contains(part)
                        ? new Answer(part.label(), Need.NOT_NEEDED, "")
                        : lastAnswers.getOrDefault(
                                part, new Answer(part.label(), Need.NOT_TRIED, "the search ended early")))
                .toList();
    }

    /** Returns a phrase for each duration that is shorter in the result, such as {@code time-limit to 10s}. */
    List<String> shortened(Scenario result) {
        List<String> phrases = new ArrayList<>();
        for (Part duration : file.durations()) {
            Optional.ofNullable(edits(result).times.get(duration))
                    .ifPresent(time -> phrases.add(duration.label() + " to " + DurationText.format(time)));
        }
        return phrases;
    }
}
