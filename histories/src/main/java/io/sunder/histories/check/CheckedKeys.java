package io.sunder.histories.check;

import io.sunder.histories.check.UnknownReasons.SilentGroup;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict.Availability;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that a verdict needs of the records of some keys, as plain data. Afterwards the records can be forgotten.
 *
 * @param crashes what went wrong with checkers, one sentence each
 * @param keys by their numbers, ascending
 */
public record CheckedKeys(List<Findings> findings, List<String> crashes, List<KeySummary> keys) {
    /**
     * What a key shows besides findings.
     *
     * @param incompleteRead what its final read lacks
     * @param shortReread who read it again and came to an end too soon
     * @param waiting by silent group, how many of its records waited for it
     * @param availability if sends were attempted
     */
    public record KeySummary(
            int number,
            String name,
            Optional<String> incompleteRead,
            Optional<String> shortReread,
            Map<String, Long> waiting,
            Optional<Availability> availability) {}

    static CheckedKeys of(HistoryIndex history, Checkers.Result checked, IntPredicate keys) {
        List<SilentGroup> silent = SilentGroup.of(history);
        List<KeySummary> summaries = IntStream.range(0, history.keys())
                .filter(keys)
                .mapToObj(key -> summary(history, key, checked.explained().get(key), silent))
                .toList();
        return new CheckedKeys(checked.report().findings(history), checked.crashes(), summaries);
    }

    private static KeySummary summary(HistoryIndex history, int key, Explained explained, List<SilentGroup> silent) {
        return new KeySummary(
                key,
                history.key(key).name(),
                UnknownReasons.incompleteRead(history, key),
                UnknownReasons.shortReread(history, key),
                silent.stream()
                        .collect(Collectors.toMap(SilentGroup::name, group -> group.waiting(history, key, explained))),
                Optional.of(history.key(key).windows())
                        .filter(SendWindows::attempted)
                        .map(windows -> windows.availability(
                                HistoryCheck.unavailableLimitMs(history),
                                history.faults().standstills())));
    }

    /** How many records waited for a group. */
    long waitingFor(SilentGroup group) {
        return keys.stream()
                .mapToLong(key -> key.waiting.getOrDefault(group.name(), 0L))
                .sum();
    }

    /** Puts different keys together, in the order that a {@link Report} of them all has. */
    static CheckedKeys join(List<CheckedKeys> parts, int mostExamples) {
        List<KeySummary> keys = parts.stream()
                .flatMap(part -> part.keys.stream())
                .sorted(Comparator.comparingInt(KeySummary::number))
                .toList();
        Map<String, Integer> numbers = keys.stream().collect(Collectors.toMap(KeySummary::name, KeySummary::number));
        Map<Findings, Findings> joined = new TreeMap<>(
                Comparator.comparing(Findings::kind).thenComparing(Findings::anomalyClass, Comparator.reverseOrder()));
        parts.stream()
                .flatMap(part -> part.findings.stream())
                .forEach(found -> joined.merge(found, found, (one, other) -> join(one, other, numbers, mostExamples)));
        return new CheckedKeys(
                List.copyOf(joined.values()),
                parts.stream().flatMap(part -> part.crashes.stream()).toList(),
                keys);
    }

    private static Findings join(Findings one, Findings other, Map<String, Integer> numbers, int mostExamples) {
        return new Findings(
                one.kind(),
                one.anomalyClass(),
                one.count() + other.count(),
                sum(one.byKey(), other.byKey()),
                sum(one.around(), other.around()),
                one.lookedAt() + other.lookedAt(),
                Stream.concat(one.examples().stream(), other.examples().stream())
                        .sorted(Comparator.comparing(example -> numbers.get(example.key())))
                        .limit(mostExamples)
                        .toList(),
                Stream.concat(one.extents().stream(), other.extents().stream())
                        .sorted(Comparator.comparing(Extent::key))
                        .toList());
    }

    private static Map<String, Long> sum(Map<String, Long> one, Map<String, Long> other) {
        Map<String, Long> sum = new HashMap<>(one);
        other.forEach((name, count) -> sum.merge(name, count, Long::sum));
        return sum;
    }
}
