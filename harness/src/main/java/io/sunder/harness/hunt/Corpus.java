package io.sunder.harness.hunt;

import io.sunder.harness.campaign.JsonFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The plans that reached something new, and how often each thing was reached: {@code corpus.json}. Thread-safe. */
final class Corpus {
    private static final int MOST_PLANS = 500;

    /** So many plans are drawn before any is mutated, and afterwards one in {@link #FRESH_ONE_IN}. */
    private static final int FIRST_PLANS = 6;

    private static final int FRESH_ONE_IN = 3;

    /** @param tries how many plans were made of it */
    record KeptPlan(EpisodePlan plan, Set<String> reached, int tries) {}

    record Learned(Map<String, Integer> counts, List<KeptPlan> plans) {}

    private final Path file;
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<KeptPlan> plans = new ArrayList<>();

    /** @throws RunException if the folder has one that can't be read */
    Corpus(Path folder) {
        file = folder.resolve("corpus.json");
        JsonFile.read(file, Learned.class).ifPresent(learned -> {
            counts.putAll(learned.counts);
            plans.addAll(learned.plans);
        });
    }

    /** The next plan, which has only faults of these patterns: the corpus may be that of a hunt with others. */
    synchronized EpisodePlan next(FaultPatterns patterns, RandomGenerator random) {
        if (plans.size() < FIRST_PLANS || random.nextInt(FRESH_ONE_IN) == 0) {
            return EpisodePlan.draw(patterns, random);
        }
        int chosen = choose(random);
        KeptPlan parent = plans.get(chosen);
        plans.set(chosen, new KeptPlan(parent.plan, parent.reached, parent.tries + 1));
        EpisodePlan child = parent.plan.mutated(plans.get(choose(random)).plan, patterns, random);
        return random.nextBoolean() ? child : child.mutated(parent.plan, patterns, random);
    }

    private int choose(RandomGenerator random) {
        double[] energies = plans.stream().mapToDouble(this::energy).toArray();
        double left = random.nextDouble() * Arrays.stream(energies).sum();
        int chosen = 0;
        while (chosen < energies.length - 1 && left >= energies[chosen]) {
            left -= energies[chosen++];
        }
        return chosen;
    }

    /** High for a plan that reached what is rare, and was seldom used (Boehme et al., AFLFast, CCS 2016). */
    private double energy(KeptPlan kept) {
        return (1
                        + kept.reached.stream()
                                .mapToDouble(what -> 1.0 / counts.getOrDefault(what, 1))
                                .sum())
                / (1 + kept.tries);
    }

    /** Takes what an episode reached; returns whether any of it was new. */
    synchronized boolean learn(EpisodePlan plan, Set<String> reached, boolean newCode) {
        boolean isNew = newCode || !counts.keySet().containsAll(reached);
        reached.forEach(what -> counts.merge(what, 1, Integer::sum));
        if (isNew) {
            plans.add(new KeptPlan(plan, reached, 0));
        }
        makeRoom();
        return isNew;
    }

    /** Takes over what another has learned. Both may stem from one corpus, so a sum would count that twice. */
    synchronized void add(Corpus other) {
        other.counts.forEach((what, count) -> counts.merge(what, count, Math::max));
        Map<EpisodePlan, KeptPlan> each = new LinkedHashMap<>();
        Stream.concat(plans.stream(), other.plans.stream())
                .forEach(kept -> each.merge(kept.plan, kept, (one, same) -> one.tries >= same.tries ? one : same));
        plans.clear();
        plans.addAll(each.values());
        makeRoom();
    }

    private void makeRoom() {
        while (plans.size() > MOST_PLANS) {
            plans.remove(Collections.min(plans, Comparator.comparingDouble(this::energy)));
        }
    }

    synchronized List<Situation> neverReached() {
        return Stream.of(Situation.values())
                .filter(one -> !counts.containsKey(one.toString()))
                .toList();
    }

    synchronized String words() {
        int reached = Situation.values().length - neverReached().size();
        return reached + " of " + Situation.values().length + " situations and " + (counts.size() - reached)
                + " pairs of them reached; " + plans.size() + " plans kept";
    }

    synchronized void save() {
        JsonFile.write(file, new Learned(counts, plans));
    }
}
