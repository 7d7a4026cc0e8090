package io.sunder.extension.hunt.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.hunt.template.EpisodeProperty;
import io.sunder.extension.hunt.template.Exclusion;
import io.sunder.extension.hunt.template.FaultTemplate;
import io.sunder.extension.hunt.template.FaultTemplates;
import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the pairs that the sampler draws with those that the declared exclusions allow. {@code
 * -Dsunder.docs.rewrite=true} regenerates the list of the excluded pairs.
 */
class DrawnPairsTest {
    private static final Path FILE = Path.of("src/test/resources/excluded-pairs.tsv");
    private static final List<Target> TARGETS = List.of(Target.parse("kafka"), Target.parse("kafka:3.9.0"));
    private static final int EPISODES = 10_000;
    private static final Set<EpisodeProperty> OF_RUNTIME = Set.of(EpisodeProperty.ANY, EpisodeProperty.SIMULATION);
    private static final String ONE_WORKLOAD = "They need different workloads.";
    private static final String NO_RELEASE = "No release of Kafka has both.";

    private static final List<FaultTemplate> TEMPLATES = Stream.concat(
                    FaultTemplates.ALL.stream(), FaultTemplates.SIMULATED.stream())
            .toList();

    /** The features, followed by the templates. */
    private static final List<Part> PARTS = Stream.concat(
                    Features.ALL.stream().map(Part::of), TEMPLATES.stream().map(Part::of))
            .toList();

    /** A feature or a template. */
    private record Part(
            String name, Set<EpisodeProperty> needs, List<Exclusion> exclusions, Optional<Feature> feature) {
        static Part of(Feature feature) {
            return new Part(feature.name(), feature.needs(), feature.exclusions(), Optional.of(feature));
        }

        static Part of(FaultTemplate template) {
            return new Part(template.name(), Set.of(template.needs()), template.exclusions(), Optional.empty());
        }

        Set<EpisodeProperty> provides() {
            return feature.map(Feature::provides).orElse(Set.of());
        }

        boolean isWorkload() {
            return feature.filter(one -> one.scope() == Feature.Scope.WORKLOAD).isPresent();
        }

        boolean isOn(Target target) {
            return feature.map(one -> one.supported().test(target)).orElse(true);
        }
    }

    /** Makes everything that is possible equally likely, so that few episodes have all pairs of rare features. */
    private static final class EvenDraws extends RandomDraws {
        EvenDraws() {
            super(new SplittableRandom(1));
        }

        @Override
        public boolean happens(double probability) {
            return probability >= 1 || (probability > 0 && generator().nextBoolean());
        }

        @Override
        public <T> T weighted(List<T> options, ToDoubleFunction<T> weight) {
            return elementOf(options.stream()
                    .filter(one -> weight.applyAsDouble(one) > 0)
                    .toList());
        }
    }

    private final RandomDraws draws = new EvenDraws();

    /** For each of the parts, those with which it was drawn. */
    private final List<BitSet> partners =
            PARTS.stream().map(part -> new BitSet()).toList();

    @Test
    void exactlyThePairsWithAReasonAreNeverDrawn() throws IOException {
        TARGETS.forEach(target -> sample(target, Set.of(), EPISODES));
        Map<String, List<String>> excluded = new TreeMap<>();
        List<String> silent = new ArrayList<>();
        List<String> drawnDespiteReason = new ArrayList<>();
        for (int i = 0; i < Features.ALL.size(); i++) {
            for (int j = i + 1; j < PARTS.size(); j++) {
                Part first = PARTS.get(i);
                Part second = PARTS.get(j);
                Set<String> reasons = reasons(first, second);
                if (reasons.isEmpty()) {
                    if (!search(i, j)) {
                        silent.add(first.name() + " with " + second.name());
                    }
                } else if (partners.get(i).get(j)) {
                    drawnDespiteReason.add(first.name() + " with " + second.name());
                } else {
                    excluded.computeIfAbsent(first.name() + "\t" + String.join(" ", reasons), key -> new ArrayList<>())
                            .add(second.name());
                }
            }
        }

        assertThat(silent).as("pairs that are never drawn, without a reason").isEmpty();
        assertThat(drawnDespiteReason).as("excluded pairs that are drawn").isEmpty();
        List<String> lines = new ArrayList<>(List.of("# Generated by DrawnPairsTest: feature, reason, never with."));
        excluded.forEach((key, names) -> lines.add(key + "\t" + String.join(" ", names)));
        if (Boolean.getBoolean("sunder.docs.rewrite")) {
            Files.write(FILE, lines);
        }
        assertThat(Files.readAllLines(FILE)).containsExactlyElementsOf(lines);
    }

    /** Nothing depends on the absence of a coordinator, so such a need would be an exclusion without a reason. */
    @Test
    void nothingNeedsAPlainWorkload() {
        assertThat(PARTS).noneMatch(part -> part.needs().contains(EpisodeProperty.PLAIN));
    }

    /** Returns whether a pair has been drawn, or is drawn in further episodes that prefer it. */
    private boolean search(int first, int second) {
        for (Target target : TARGETS) {
            for (int round = 0; round < EPISODES / 100 && !partners.get(first).get(second); round++) {
                sample(target, Set.of(PARTS.get(first).name(), PARTS.get(second).name()), 100);
            }
        }
        return partners.get(first).get(second);
    }

    private void sample(Target target, Set<String> required, int count) {
        FeatureSampler sampler = new FeatureSampler(target, true, new FeatureChoice(required, Set.of()));
        Stream.generate(() -> sampler.draw(draws))
                .limit(count)
                .flatMap(Optional::stream)
                .forEach(episode -> {
                    Set<String> names = new HashSet<>(episode.names());
                    Set<EpisodeProperty> properties = sampler.properties(episode);
                    TEMPLATES.stream()
                            .filter(template -> template.appliesTo(properties))
                            .forEach(template -> names.add(template.name()));
                    BitSet drawn = new BitSet();
                    for (int i = 0; i < PARTS.size(); i++) {
                        drawn.set(i, names.contains(PARTS.get(i).name()));
                    }
                    drawn.stream().forEach(part -> partners.get(part).or(drawn));
                });
    }

    /** Returns why no episode can have both parts, according to their declarations; empty if one can. */
    private static Set<String> reasons(Part first, Part second) {
        Set<String> reasons = new TreeSet<>();
        for (Target target : TARGETS) {
            if (first.isOn(target) && second.isOn(target) && canComplete(List.of(first, second), target, reasons)) {
                return Set.of();
            }
        }
        if (reasons.isEmpty()) {
            return Set.of(NO_RELEASE);
        }
        return reasons;
    }

    /** Searches for features that provide what some parts need, and collects the reasons of the dead ends. */
    private static boolean canComplete(List<Part> parts, Target target, Set<String> reasons) {
        Set<EpisodeProperty> provided = EnumSet.copyOf(OF_RUNTIME);
        parts.forEach(part -> provided.addAll(part.provides()));
        Optional<String> conflict = parts.stream().filter(Part::isWorkload).count() > 1
                ? Optional.of(ONE_WORKLOAD)
                : parts.stream()
                        .flatMap(part ->
                                part.exclusions().stream().filter(one -> one.excludes(providedByOthers(parts, part))))
                        .map(Exclusion::reason)
                        .findFirst();
        if (conflict.isPresent()) {
            reasons.add(conflict.get());
            return false;
        }
        Optional<EpisodeProperty> missing = parts.stream()
                .flatMap(part -> part.needs().stream())
                .filter(need -> !provided.contains(need))
                .sorted()
                .findFirst();
        if (missing.isEmpty() && parts.stream().anyMatch(Part::isWorkload)) {
            return true;
        }
        return PARTS.stream()
                .filter(part -> missing.map(part.provides()::contains).orElse(part.isWorkload()) && part.isOn(target))
                .anyMatch(part -> canComplete(
                        Stream.concat(parts.stream(), Stream.of(part)).toList(), target, reasons));
    }

    private static Set<EpisodeProperty> providedByOthers(List<Part> parts, Part part) {
        return parts.stream()
                .filter(other -> !other.name().equals(part.name()))
                .flatMap(other -> other.provides().stream())
                .collect(Collectors.toSet());
    }
}
