package io.sunder.testkit.corpus;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The result of a saved run.
 *
 * @param history the start of the history's hash, or {@value #REAL} for a run on real nodes
 * @param verdict the verdict or, if {@code history} is empty, why there is none
 * @param counts the numbers by names such as {@code violation:lost-write}, {@code allowed:duplicate},
 *     {@code unknown:fault-without-effect} and {@code ticket:KAFKA-9199}. The numbers of a run on real nodes differ
 *     each time it is saved, so they are all 1.
 */
public record CorpusRow(String name, String history, String verdict, Map<String, Long> counts) {
    private static final String REAL = "real";
    private static final int HASH_LENGTH = 8;

    public CorpusRow {
        counts = Map.copyOf(counts);
    }

    /** Checks a run. A failure becomes the row's verdict, so that it does not hide the other rows. */
    static CorpusRow of(String name, RunDirectory run, Requirements requirements) {
        try {
            Optional<String> hash = SimulationRecord.read(run.path())
                    .map(simulation -> simulation.historyHash().substring(0, HASH_LENGTH));
            CheckedHistory checked =
                    HistoryCheck.examine(HistorySource.of(run.history()).requiring(requirements));
            Verdict verdict = checked.verdict();
            Map<String, Long> counts = counts(
                    verdict,
                    Baseline.kafka()
                            .classify(Signatures.of(checked, Optional.of(run.path())), name, verdict.provenance()));
            counts.replaceAll((what, count) -> hash.isPresent() ? count : 1);
            return new CorpusRow(name, hash.orElse(REAL), verdict.outcome().json(), counts);
        } catch (IOException | RuntimeException e) {
            return without(name, "not checked: " + e);
        }
    }

    static CorpusRow without(String name, String reason) {
        return new CorpusRow(name, "", reason, Map.of());
    }

    private static Map<String, Long> counts(Verdict verdict, List<ViolationGroup> groups) {
        Map<String, Long> counts = new TreeMap<>();
        verdict.findings()
                .forEach(found -> counts.merge(
                        found.anomalyClass().json() + ":" + found.kind().json(), found.count(), Long::sum));
        verdict.unknown().forEach(reason -> counts.merge("unknown:" + YamlValue.keyword(reason.kind()), 1L, Long::sum));
        groups.forEach(group -> counts.merge("ticket:" + group.ticket().orElse("none"), group.count(), Long::sum));
        return counts;
    }

    /** Returns false if the run is missing, or its check has failed. */
    public boolean hasVerdict() {
        return !history.isEmpty();
    }

    /** Returns the changes since an earlier result, in phrases such as {@code violation:lost-write 3 -> 465}. */
    List<String> changesSince(CorpusRow earlier) {
        List<String> changes = new ArrayList<>();
        if (!verdict.equals(earlier.verdict)) {
            changes.add(earlier.verdict + " -> " + verdict);
        }
        TreeSet<String> names = new TreeSet<>(counts.keySet());
        names.addAll(earlier.counts.keySet());
        for (String what : names) {
            long before = earlier.counts.getOrDefault(what, 0L);
            long after = counts.getOrDefault(what, 0L);
            if (before != after) {
                changes.add(what + " " + before + " -> " + after);
            }
        }
        return changes;
    }

    /** Returns the tab-separated line that {@link #parse} reads. */
    String line() {
        return new TreeMap<>(counts)
                .entrySet().stream()
                        .map(count -> count.getKey() + "=" + count.getValue())
                        .collect(Collectors.joining(" ", name + "\t" + history + "\t" + verdict + "\t", ""))
                        .strip();
    }

    /** Throws {@link IllegalArgumentException} if the line is malformed. */
    static CorpusRow parse(String line) {
        if (!line.matches("\\S+\t\\S+\t\\S+(\\s\\S+=\\d{1,18})*")) {
            throw new IllegalArgumentException("a name, a hash, a verdict and counts were expected in '" + line + "'");
        }
        List<String> words = List.of(line.split("\\s", -1));
        Map<String, Long> counts = new TreeMap<>();
        for (String count : words.subList(3, words.size())) {
            int sign = count.lastIndexOf('=');
            counts.put(count.substring(0, sign), Long.valueOf(count.substring(sign + 1)));
        }
        return new CorpusRow(words.get(0), words.get(1), words.get(2), counts);
    }
}
