package io.sunder.extension.hunt.coverage;

import io.sunder.extension.hunt.coverage.ChangedLines.Probe;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runtime.process.InstrumentedJar;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.Printable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ISourceFileCoverage;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.internal.data.CRC64;

/**
 * Says how many episodes have run each changed line. A line that ran has been reached, which need not expose a mistake
 * in it.
 */
final class ChangeReport {

    private static final String FILE = "coverage/changed-lines.txt";
    private static final int MAX_RARE_EPISODES = 3;
    private static final int MAX_NAMED_LINES = 3;

    private record Line(String source, int number) implements Comparable<Line> {
        @Override
        public int compareTo(Line other) {
            return Comparator.comparing(Line::source)
                    .thenComparingInt(Line::number)
                    .compare(this, other);
        }

        @Override
        public String toString() {
            return source + ":" + number;
        }
    }

    private final ChangedLines changes;
    private final SortedSet<Line> often = new TreeSet<>();
    private final SortedSet<Line> never = new TreeSet<>();

    /** The lines that ran in few episodes, each with one of them. */
    private final SortedMap<Line, Long> rare = new TreeMap<>();

    /** Maps the probes to lines with the classes of the build. */
    ChangeReport(ChangedLines changes, List<Path> jars) throws IOException {
        this.changes = changes;
        Map<String, byte[]> classes = InstrumentedJar.classes(
                jars, path -> changes.probes().containsKey(FilenameUtils.removeExtension(path)));
        for (Map.Entry<String, byte[]> each : classes.entrySet()) {
            String name = FilenameUtils.removeExtension(each.getKey());
            List<Probe> probes = Objects.requireNonNull(changes.probes().get(name));
            Map<Line, Boolean> frequent = lines(name, each.getValue(), probe -> probe.episodes() > MAX_RARE_EPISODES);
            frequent.forEach((line, ran) -> (ran ? often : never).add(line));
            Set<Long> episodes = probes.stream()
                    .filter(probe -> 0 < probe.episodes() && probe.episodes() <= MAX_RARE_EPISODES)
                    .map(Probe::first)
                    .collect(Collectors.toCollection(TreeSet::new));
            for (long episode : episodes) {
                lines(name, each.getValue(), probe -> probe.episodes() > 0 && probe.first() == episode)
                        .forEach((line, ran) -> {
                            if (ran) {
                                rare.putIfAbsent(line, episode);
                            }
                        });
            }
        }
        rare.keySet().removeAll(often);
        never.removeIf(line -> often.contains(line) || rare.containsKey(line));
    }

    /** Returns the changed lines of a class, and whether each would have run if only some probes had been reached. */
    private Map<Line, Boolean> lines(String name, byte[] classFile, Predicate<Probe> reached) throws IOException {
        List<Probe> probes = Objects.requireNonNull(changes.probes().get(name));
        ExecutionDataStore store = new ExecutionDataStore();
        if (!probes.isEmpty()) {
            boolean[] hit =
                    store.get(CRC64.classId(classFile), name, probes.size()).getProbes();
            IntStream.range(0, hit.length).forEach(i -> hit[i] = reached.test(probes.get(i)));
        }
        CoverageBuilder builder = new CoverageBuilder();
        new Analyzer(store, builder).analyzeClass(classFile, name);
        Map<Line, Boolean> lines = new HashMap<>();
        for (ISourceFileCoverage file : builder.getSourceFiles()) {
            String source = file.getPackageName() + "/" + file.getName();
            for (int number : changes.lines().getOrDefault(source, List.of())) {
                int status = file.getLine(number).getStatus();
                if (status != ICounter.EMPTY) {
                    lines.put(new Line(source, number), status != ICounter.NOT_COVERED);
                }
            }
        }
        return lines;
    }

    /** Writes all lines, and the scenarios of the rare ones, into a hunt's directory. Returns a summary. */
    List<String> write(Path hunt) {
        for (long episode : Set.copyOf(rare.values())) {
            RunDirectory.write(scenario(hunt, episode), changes.scenarios().getOrDefault(episode, ""));
        }
        List<String> ofNever = never.stream().map(line -> "never      " + line).toList();
        List<String> ofRare = rare.entrySet().stream()
                .map(line -> "rarely     " + line.getKey() + "; to repeat: sunder run "
                        + scenario(hunt, line.getValue()) + " --runtime simulation")
                .toList();
        RunDirectory.write(
                hunt.resolve(FILE),
                Stream.of(
                                ofNever.stream(),
                                ofRare.stream(),
                                often.stream().map(line -> "often      " + line),
                                changes.unmeasured().stream().map(source -> "unmeasured " + source))
                        .flatMap(lines -> lines)
                        .map(line -> line + "\n")
                        .collect(Collectors.joining()));
        return Stream.of(
                        Stream.of(totals()),
                        ofNever.stream().limit(MAX_NAMED_LINES),
                        ofRare.stream().limit(MAX_NAMED_LINES))
                .flatMap(lines -> lines)
                .map(Printable::line)
                .toList();
    }

    private static Path scenario(Path hunt, long episode) {
        return hunt.resolve(FILE).resolveSibling("episode-" + episode + ".yaml");
    }

    private String totals() {
        int unmeasured = changes.unmeasured().size();
        return Plurals.counted(often.size() + rare.size() + never.size(), "changed line") + ": " + often.size()
                + " ran often, " + rare.size() + " in at most " + MAX_RARE_EPISODES + " episodes, " + never.size()
                + " never"
                + (unmeasured == 0
                        ? ""
                        : "; " + Plurals.counted(unmeasured, "changed file") + " of kafka-clients not measured")
                + "; see " + FILE;
    }
}
