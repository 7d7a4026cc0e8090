package io.sunder.extension.hunt.coverage;

import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.harness.runtime.process.InstrumentedJar;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.io.FilenameUtils;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * The lines in which a build differs from its reference, and the episodes that have run them: {@value #FILE}.
 * Immutable.
 *
 * @param lines the numbers of the changed lines, by the path of their source file
 * @param unmeasured the changed source files of the clients and of their common library, which have no probes
 * @param probes what has run of each changed class, by its name in class files; empty for a class that has not run
 * @param scenarios the YAML of each episode that was the first to reach a probe, by its number
 */
record ChangedLines(
        Map<String, List<Integer>> lines,
        List<String> unmeasured,
        Map<String, List<Probe>> probes,
        Map<Long, String> scenarios) {

    private static final String FILE = "changed-lines.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-changed-lines", 1);
    private static final Predicate<String> CLIENT_CLASS =
            Pattern.compile("org/apache/kafka/(clients|common)/.*\\.class").asMatchPredicate();

    /** How many episodes have reached one of JaCoCo's probes, and the number of the first; 0 if none has. */
    record Probe(int episodes, long first) {
        Probe plus(Probe other) {
            return new Probe(episodes + other.episodes, episodes > 0 ? first : other.first);
        }
    }

    /** Compares the bytecode of two class paths. {@code measured} accepts the paths of the classes that have probes. */
    static ChangedLines between(List<Path> reference, List<Path> build, Predicate<String> measured) throws IOException {
        Map<String, byte[]> before = InstrumentedJar.classes(reference, measured.or(CLIENT_CLASS));
        Map<String, byte[]> after = InstrumentedJar.classes(build, measured.or(CLIENT_CLASS));
        List<String> same = after.keySet().stream()
                .filter(path -> Arrays.equals(before.get(path), after.get(path)))
                .toList();
        same.forEach(before::remove);
        same.forEach(after::remove);

        Map<String, List<ClassNode>> earlier = bySource(before, false);
        Map<String, List<Integer>> lines = new TreeMap<>();
        List<String> unmeasured = new ArrayList<>();
        Map<String, List<Probe>> probes = new TreeMap<>();
        bySource(after, true).forEach((source, classes) -> {
            List<ClassNode> old = earlier.getOrDefault(FilenameUtils.getName(source), List.of());
            List<ClassNode> unmoved =
                    old.stream().filter(type -> source(type).equals(source)).toList();
            SortedSet<Integer> changed = linesOf(classes).changedSince(linesOf(unmoved.isEmpty() ? old : unmoved));
            if (!changed.isEmpty() && measured.test(classes.get(0).name + ".class")) {
                lines.put(source, List.copyOf(changed));
                classes.forEach(type -> probes.put(type.name, List.of()));
            } else if (!changed.isEmpty()) {
                unmeasured.add(source);
            }
        });
        return new ChangedLines(lines, unmeasured, probes, Map.of());
    }

    private static Map<String, List<ClassNode>> bySource(Map<String, byte[]> classFiles, boolean withPackage) {
        Map<String, List<ClassNode>> classes = new TreeMap<>();
        for (byte[] bytes : classFiles.values()) {
            ClassNode type = new ClassNode();
            new ClassReader(bytes).accept(type, ClassReader.SKIP_FRAMES);
            String source = withPackage ? source(type) : FilenameUtils.getName(source(type));
            classes.computeIfAbsent(source, _ -> new ArrayList<>()).add(type);
        }
        return classes;
    }

    private static String source(ClassNode type) {
        return type.sourceFile == null ? type.name : FilenameUtils.getPath(type.name) + type.sourceFile;
    }

    private static SourceLines linesOf(List<ClassNode> classes) {
        SourceLines lines = new SourceLines();
        classes.forEach(lines::add);
        return lines;
    }

    /** Returns a copy with the coverage of one more episode, whose seed is its number. */
    ChangedLines plus(Scenario episode, ExecutionDataStore coverage) {
        Map<String, List<Probe>> reached = new HashMap<>();
        for (ExecutionData data : coverage.getContents()) {
            if (probes.containsKey(data.getName())) {
                boolean[] hit = data.getProbes();
                reached.put(
                        data.getName(),
                        IntStream.range(0, hit.length)
                                .mapToObj(i -> hit[i] ? new Probe(1, episode.seed()) : new Probe(0, 0))
                                .toList());
            }
        }
        return plus(new ChangedLines(lines, unmeasured, reached, Map.of(episode.seed(), ScenarioWriter.text(episode))));
    }

    /** Combines the episodes of two shards of one hunt. */
    ChangedLines plus(ChangedLines other) {
        Map<String, List<Probe>> sum = new TreeMap<>(probes);
        other.probes.forEach((name, more) -> sum.merge(name, more, ChangedLines::plus));
        Map<Long, String> texts = new TreeMap<>(other.scenarios);
        texts.putAll(scenarios);
        texts.keySet()
                .retainAll(sum.values().stream()
                        .flatMap(List::stream)
                        .map(Probe::first)
                        .collect(Collectors.toSet()));
        return new ChangedLines(lines, unmeasured, sum, texts);
    }

    private static List<Probe> plus(List<Probe> one, List<Probe> other) {
        return one.size() != other.size()
                ? (one.isEmpty() ? other : one)
                : IntStream.range(0, one.size())
                        .mapToObj(i -> one.get(i).plus(other.get(i)))
                        .toList();
    }

    static Optional<ChangedLines> read(Path hunt) {
        return JsonFile.read(hunt.resolve(FILE), FORMAT, ChangedLines.class);
    }

    void write(Path hunt) {
        JsonFile.write(hunt.resolve(FILE), FORMAT, this);
    }
}
