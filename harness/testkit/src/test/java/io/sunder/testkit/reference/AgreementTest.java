package io.sunder.testkit.reference;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.history.HistoryGenerator;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real checkers agree exactly with the reference checker on small histories with any number of anomalies. The
 * reference does not confront a cleanup with later reads, so where one may explain the damage, the checkers may be
 * stricter.
 */
@Tag("ci")
class AgreementTest {
    private static final int HISTORIES = Integer.getInteger("sunder.agreement.histories", 600);
    private static final int FIRST = Integer.getInteger("sunder.agreement.first", 0);
    /** The kinds that the reference checks. Cycles and torn transactions have their own references. */
    private static final Set<AnomalyKind> KINDS = EnumSet.of(
            AnomalyKind.LOST_WRITE,
            AnomalyKind.VANISHED_READ,
            AnomalyKind.INCONSISTENT_OFFSETS,
            AnomalyKind.DUPLICATE,
            AnomalyKind.PHANTOM,
            AnomalyKind.G1A,
            AnomalyKind.POLL_SKIP,
            AnomalyKind.INT_POLL_SKIP,
            AnomalyKind.NONMONOTONIC_POLL,
            AnomalyKind.INT_NONMONOTONIC_POLL,
            AnomalyKind.LOST_COMMIT,
            AnomalyKind.GROUP_SKIP,
            AnomalyKind.COMMIT_AHEAD,
            AnomalyKind.TWICE_PROCESSED,
            AnomalyKind.LOST_PROCESSING,
            AnomalyKind.NONMONOTONIC_SEND,
            AnomalyKind.REALTIME_REORDER,
            AnomalyKind.END_OFFSET_REGRESSION,
            AnomalyKind.STALE_END_OFFSET,
            AnomalyKind.UNSEEN,
            AnomalyKind.LEGAL_LOSS,
            AnomalyKind.REDELIVERY);

    @TempDir
    Path folder;

    /** A history, and whether a fuzzer has changed it. */
    private record Drawn(GeneratedHistory history, boolean damaged) {}

    private static Drawn draw(int seed) {
        Random random = new Random(seed);
        HistoryShape drawn = HistoryShape.generate(random.nextLong(), 25 + random.nextInt(45));
        boolean processing = random.nextInt(8) == 0; // transactions take many steps
        HistoryShape shape = new HistoryShape(
                drawn.seed(),
                processing ? Contract.strictest() : drawn.contract(),
                1 + random.nextInt(2),
                processing ? 200 : drawn.steps(),
                processing || drawn.transactions(),
                false);
        int changes = random.nextInt(9);
        return new Drawn(HistoryFuzzer.damage(HistoryGenerator.generate(shape), changes, random), changes > 0);
    }

    private static List<Finding> sorted(List<Finding> findings) {
        return findings.stream().sorted(Comparator.comparing(Finding::toString)).toList();
    }

    private static List<Finding> without(List<Finding> all, List<Finding> removed) {
        List<Finding> rest = new ArrayList<>(all);
        removed.forEach(rest::remove);
        return rest;
    }

    private static List<Finding> findings(Verdict verdict) {
        List<Finding> findings = new ArrayList<>();
        for (Findings found : known(verdict)) {
            for (AnomalyExample example : found.examples()) {
                if (example.clause().filter(why -> why.contains("marker")).isPresent()) {
                    continue; // part of a torn transaction
                }
                boolean named = example.value().isPresent()
                        && found.kind() != AnomalyKind.INCONSISTENT_OFFSETS
                        && found.kind() != AnomalyKind.LOST_COMMIT;
                findings.add(new Finding(
                        found.kind(),
                        found.anomalyClass(),
                        example.partition(),
                        example.offset().orElse(-1),
                        named ? Long.parseLong(example.value().get().text()) : 0));
            }
        }
        return sorted(findings);
    }

    private static List<Findings> known(Verdict verdict) {
        return verdict.findings().stream()
                .filter(found -> KINDS.contains(found.kind()))
                .toList();
    }

    private static boolean capped(Verdict verdict) {
        return known(verdict).stream()
                .anyMatch(found -> found.count() > found.examples().size());
    }

    @Test
    void theFastCheckersAgreeWithTheDefinitions() {
        Map<AnomalyKind, Long> seen = new ConcurrentHashMap<>();
        Map<Integer, String> disagreements = new ConcurrentHashMap<>();
        AtomicInteger stricter = new AtomicInteger();
        IntStream.range(FIRST, FIRST + HISTORIES).parallel().forEach(seed -> {
            Drawn drawn = draw(seed);
            GeneratedHistory history = drawn.history;
            Path file = folder.resolve(seed + ".jsonl");
            history.write(file);
            Verdict verdict = HistoryCheck.check(HistorySource.of(file).requiring(Requirements.CONTRACT));
            List<Finding> expected = new ArrayList<>();
            for (int partition = 0; partition < history.header().topics().get(0).partitions(); partition++) {
                expected.addAll(ReferenceChecker.findings("orders-" + partition, history));
            }
            expected.forEach(found -> seen.merge(found.kind(), 1L, Long::sum));
            boolean agrees = capped(verdict)
                    ? known(verdict).stream().mapToLong(Findings::count).sum() == expected.size()
                    : findings(verdict).equals(sorted(expected));
            if (!agrees && drawn.damaged && refutesCleanup(history, expected, verdict)) {
                stricter.incrementAndGet();
            } else if (!agrees) {
                List<Finding> got = findings(verdict);
                disagreements.put(seed, "lacks " + without(expected, got) + "\n     adds " + without(got, expected));
            }
            assertTrue(file.toFile().delete());
        });
        assertTrue(disagreements.isEmpty(), () -> disagreements.size() + " disagreements: " + first(disagreements));
        assertTrue(
                stricter.get() <= HISTORIES / 100 + 1, () -> "the checkers are stricter in " + stricter + " histories");
        for (AnomalyKind kind : KINDS) {
            assertTrue(
                    seen.getOrDefault(kind, 0L) > 10 || HISTORIES < 10_000,
                    () -> kind + " occurred too rarely: " + new TreeMap<>(seen));
        }
    }

    /** Returns whether the topic is cleaned, and the verdict has violations, also wherever the reference has one. */
    private static boolean refutesCleanup(GeneratedHistory history, List<Finding> expected, Verdict verdict) {
        Contract contract = history.header().contract();
        Set<String> violated = verdict.violations().stream()
                .flatMap(found -> found.byPartition().keySet().stream())
                .collect(Collectors.toSet());
        return (contract.cleanupPolicy() == Contract.CleanupPolicy.COMPACT
                        || contract.retention() == Contract.RecordRetention.LIMITED)
                && !violated.isEmpty()
                && expected.stream()
                        .filter(one -> one.anomalyClass() == AnomalyClass.VIOLATION)
                        .allMatch(one -> violated.contains(one.partition()));
    }

    private static String first(Map<Integer, String> disagreements) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(disagreements)
                .entrySet().stream()
                        .limit(8)
                        .forEach(entry -> text.append("\nseed ")
                                .append(entry.getKey())
                                .append(": ")
                                .append(entry.getValue()));
        return text.toString();
    }
}
