package io.sunder.harness.hunt;

import io.sunder.harness.nemesis.RandomDraws;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.RunException;
import io.sunder.harness.trial.JsonFile;
import io.sunder.harness.trial.UsageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The plans that reached something new, and how often each situation was reached: {@code corpus.json}. Thread-safe. */
final class Corpus {
    /** The first format had no version, and stored faults as text patterns. The second had no features. */
    private static final int VERSION = 3;

    private static final int MAX_PLANS = 500;
    private static final int MIN_PLANS_TO_MUTATE = 6;
    private static final double NEW_PLAN_PROBABILITY = 1.0 / 3;

    /** A plan, the situations that it reached, and the number of plans that were derived from it. */
    record CorpusEntry(EpisodePlan plan, Set<String> reached, int mutations) {
        CorpusEntry {
            reached = Collections.unmodifiableSet(new TreeSet<>(reached));
            if (plan.faults().isEmpty() || mutations < 0 || mutations == Integer.MAX_VALUE) {
                throw new IllegalArgumentException("a plan needs a fault and a valid number of mutations");
            }
        }
    }

    record CorpusFile(int version, Map<String, Integer> counts, List<CorpusEntry> plans) {
        CorpusFile {
            plans = List.copyOf(plans);
            if (counts.values().stream().anyMatch(count -> count < 1)) {
                throw new IllegalArgumentException("a situation must have been reached at least once");
            }
        }
    }

    private final Path file;
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<CorpusEntry> entries = new ArrayList<>();

    /**
     * Reads the corpus in a directory. A corpus in another format is ignored, with a warning on the console.
     *
     * @throws RunException if the file cannot be read
     */
    Corpus(Path directory, Console console) {
        file = directory.resolve("corpus.json");
        Optional<JsonNode> other = JsonFile.read(file, JsonNode.class)
                .filter(json -> json.path("version").asInt(1) != VERSION);
        if (other.isPresent()) {
            // It would not be run, but it suggests that the cache or a shard has been tampered with.
            if (other.get().findValuesAsString("fault").stream().anyMatch(fault -> fault.startsWith("run:"))) {
                throw new UsageException(file
                        + " contains a shell command, which a corpus must not; find out who wrote it, and delete it");
            }
            console.result(
                    "warning    ignoring " + file + ": another version of Sunder wrote it in a different format");
            return;
        }
        JsonFile.read(file, CorpusFile.class).ifPresent(saved -> {
            counts.putAll(saved.counts);
            entries.addAll(saved.plans);
        });
    }

    /** Returns a new plan, or a plan of the corpus with one or two mutations. */
    synchronized EpisodePlan next(EpisodeGenerator generator, int episode, RandomDraws draws) {
        if (entries.size() < MIN_PLANS_TO_MUTATE || draws.happens(NEW_PLAN_PROBABILITY)) {
            return generator.draw(episode, draws);
        }
        CorpusEntry parent = draws.weighted(entries, this::energy);
        entries.set(entries.indexOf(parent), new CorpusEntry(parent.plan, parent.reached, parent.mutations + 1));
        EpisodePlan child = generator.mutate(parent.plan, draws.weighted(entries, this::energy).plan, episode, draws);
        return draws.happens(0.5) ? child : generator.mutate(child, parent.plan, episode, draws);
    }

    /** Favours plans that reached rare situations and were seldom mutated (Boehme et al., AFLFast, CCS 2016). */
    private double energy(CorpusEntry entry) {
        double rarity = entry.reached.stream()
                .mapToDouble(situation -> 1.0 / counts.getOrDefault(situation, 1))
                .sum();
        return (1 + rarity) / (1 + entry.mutations);
    }

    /** Counts the situations of an episode. Keeps its plan, and returns true, if it reached anything new. */
    synchronized boolean learn(EpisodePlan plan, Set<String> reached, boolean reachedNewCode) {
        boolean isNew = reachedNewCode || !counts.keySet().containsAll(reached);
        reached.forEach(situation -> counts.merge(situation, 1, Integer::sum));
        if (isNew) {
            entries.add(new CorpusEntry(plan, reached, 0));
        }
        evict();
        return isNew;
    }

    /** Merges another corpus. Takes the maximum of each count, because both may descend from the same corpus. */
    synchronized void add(Corpus other) {
        other.counts.forEach((situation, count) -> counts.merge(situation, count, Math::max));
        Map<EpisodePlan, CorpusEntry> byPlan = new LinkedHashMap<>();
        Stream.concat(entries.stream(), other.entries.stream())
                .forEach(entry -> byPlan.merge(entry.plan, entry, (a, b) -> a.mutations >= b.mutations ? a : b));
        entries.clear();
        entries.addAll(byPlan.values());
        evict();
    }

    private void evict() {
        while (entries.size() > MAX_PLANS) {
            entries.remove(Collections.min(entries, Comparator.comparingDouble(this::energy)));
        }
    }

    synchronized List<String> neverReached() {
        return Stream.of(Situation.values())
                .map(Situation::toString)
                .filter(name -> !counts.containsKey(name))
                .toList();
    }

    synchronized String describe() {
        int reached = Situation.values().length - neverReached().size();
        return reached + " of " + Situation.values().length + " situations and " + (counts.size() - reached)
                + " pairs of them reached; " + entries.size() + " plans kept";
    }

    synchronized void save() {
        JsonFile.write(file, new CorpusFile(VERSION, counts, entries));
    }
}
