package io.sunder.testkit.history;

import io.sunder.histories.Histories;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Generates valid histories, plants one anomaly in a copy of each, and checks both. Histories are written to files, as
 * in a real run. A seed determines the samples, regardless of the number of CPUs.
 */
public final class SelfTest {
    private static final int MAX_ATTEMPTS = 2_000;
    private static final int MIN_STEPS = 120;
    private static final int MAX_STEPS = 360;

    private final long seed;
    private final Path work;
    private final Path keep;
    private final UnaryOperator<Verdict> view;

    private SelfTest(long seed, Path work, Path keep, UnaryOperator<Verdict> view) {
        this.seed = seed;
        this.work = work;
        this.keep = keep;
        this.view = view;
    }

    /**
     * Checks the samples in parallel.
     *
     * @param count the number of mutated histories, divided evenly among the kinds; as many valid ones are checked
     * @param work an existing directory for temporary files
     * @param keep the directory for histories that get a wrong verdict; created if needed
     * @param progress receives the number of completed samples, from several threads
     */
    public static ConfusionMatrix run(int count, long seed, Path work, Path keep, IntConsumer progress) {
        return run(count, seed, work, keep, progress, verdict -> verdict);
    }

    /** Visible for testing: {@code view} can alter each verdict before the self-test evaluates it. */
    static ConfusionMatrix run(
            int count, long seed, Path work, Path keep, IntConsumer progress, UnaryOperator<Verdict> view) {
        SelfTest test = new SelfTest(seed, work, keep, view);
        AtomicInteger done = new AtomicInteger();
        return ConfusionMatrix.of(IntStream.range(0, count)
                .parallel()
                .mapToObj(i -> {
                    Sample sample = test.sample(i);
                    progress.accept(done.incrementAndGet());
                    return sample;
                })
                .toList());
    }

    private Sample sample(int number) {
        Mutator mutator = Mutators.all().get(number % Mutators.all().size());
        Random random = new Random(seed * 1_000_003 + number);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            HistoryShape shape =
                    HistoryShape.generate(random.nextLong(), MIN_STEPS + random.nextInt(MAX_STEPS - MIN_STEPS));
            if (!mutator.suits(shape)) {
                continue;
            }
            GeneratedHistory original = HistoryGenerator.generate(shape);
            Optional<Mutator.Mutation> mutation = mutator.mutate(original, random);
            if (mutation.isPresent()) {
                Verdict before = check(number + "-valid", original);
                if (!examplesAreFull(before, mutation.get().planted())) {
                    return sample(number, original, before, mutation.get());
                }
            }
        }
        throw new IllegalStateException(
                "no history had a location for " + mutator.kind().json() + " in " + MAX_ATTEMPTS + " attempts");
    }

    /** Returns whether the original has so many allowed findings of this kind that one more would not be listed. */
    private static boolean examplesAreFull(Verdict before, Mutator.Planted planted) {
        return before.count(planted.kind(), planted.anomalyClass()) >= Findings.DEFAULT_EXAMPLES;
    }

    private Sample sample(int number, GeneratedHistory original, Verdict before, Mutator.Mutation mutation) {
        Mutator.Planted planted = mutation.planted();
        Verdict after = check(number + "-" + planted.kind().json(), mutation.history());
        Map<AnomalyKind, Long> also = new EnumMap<>(AnomalyKind.class);
        boolean found = foundAt(planted, after);
        for (AnomalyKind kind : AnomalyKind.values()) {
            for (AnomalyClass anomalyClass : AnomalyClass.values()) {
                long more = after.count(kind, anomalyClass) - before.count(kind, anomalyClass);
                boolean isPlanted = found && kind == planted.kind() && anomalyClass == planted.anomalyClass();
                if (more > (isPlanted ? 1 : 0)) {
                    also.merge(kind, more - (isPlanted ? 1 : 0), Long::sum);
                }
            }
        }
        List<String> alarms = alarms(before);
        List<ConfusionMatrix.Misjudged> saved = new ArrayList<>();
        if (!alarms.isEmpty()) {
            saved.add(save(number + "-valid", original, "a valid history: " + String.join("; ", alarms)));
        }
        if (!found || !also.isEmpty()) {
            String complaint = "planted " + planted + ": " + (found ? "found" : "missed")
                    + (also.isEmpty() ? "" : ", also found " + also);
            saved.add(save(number + "-" + planted.kind().json(), mutation.history(), complaint));
        }
        return new Sample(planted, found, also, alarms, saved);
    }

    private static boolean foundAt(Mutator.Planted planted, Verdict verdict) {
        return verdict.findings(planted.kind()).stream()
                .filter(found -> found.anomalyClass() == planted.anomalyClass())
                .flatMap(found -> found.examples().stream())
                .anyMatch(planted::isAt);
    }

    private static List<String> alarms(Verdict verdict) {
        List<String> alarms = new ArrayList<>();
        if (verdict.outcome() != Outcome.VALID) {
            alarms.add("the verdict is " + verdict.outcome().json());
            alarms.addAll(verdict.unknownMessages());
        }
        verdict.violations().stream().map(SelfTest::describe).forEach(alarms::add);
        return alarms;
    }

    private static String describe(Findings found) {
        return found.count() + " " + found.kind().json();
    }

    private Verdict check(String name, GeneratedHistory history) {
        Path file = work.resolve(name + ".jsonl");
        try {
            history.write(file);
            return view.apply(Histories.check(file, Requirements.CONTRACT));
        } finally {
            delete(file);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ConfusionMatrix.Misjudged save(String name, GeneratedHistory history, String complaint) {
        try {
            Files.createDirectories(keep);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Path file = keep.resolve("seed-" + seed + "-" + name + ".jsonl");
        history.write(file);
        return new ConfusionMatrix.Misjudged(file, complaint);
    }

    /**
     * The results of checking a valid history and a mutated copy.
     *
     * @param planted the anomaly in the copy
     * @param found whether the checkers found that anomaly at its location
     * @param alsoFound other findings in the copy that the original does not have, by kind
     * @param alarms the false positives in the original
     * @param saved the histories that got a wrong verdict
     */
    record Sample(
            Mutator.Planted planted,
            boolean found,
            Map<AnomalyKind, Long> alsoFound,
            List<String> alarms,
            List<ConfusionMatrix.Misjudged> saved) {
        Sample {
            alsoFound = Map.copyOf(alsoFound);
            alarms = List.copyOf(alarms);
            saved = List.copyOf(saved);
        }
    }
}
