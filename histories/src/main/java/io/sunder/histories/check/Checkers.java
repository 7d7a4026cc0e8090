package io.sunder.histories.check;

import io.sunder.histories.check.TornTransactions.Missing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * All checkers, and which finding comes before which. A checker of a key is a function: it reads what was collected about the
 * key and returns what it found. What it explains, those behind it leave out; see {@link Explained}. The checkers of
 * transactions look across keys, after all that is wrong with single records is known.
 *
 * <p>A checker that looks into another key must find there what it needs in {@link Turns}, too.
 *
 * <p>A checker that crashes makes the verdict unknown, never valid, and does not keep the others from running.
 */
final class Checkers {
    /** A checker, and what it looks at in words. */
    private record OfKey(String name, Function<KeyCheck, KeyFindings> checker) {}

    private static final List<OfKey> OF_KEYS = List.of(
            // These three say which records are gone, on which all others rely.
            new OfKey("lost writes", LostWrites::check),
            new OfKey("transactions of unknown outcome", UnknownOutcomes::check),
            new OfKey("vanished reads", VanishedReads::check),
            new OfKey("offsets and values in conflict", OffsetConflicts::check),
            new OfKey("reads that should see nothing", DirtyReads::check),
            new OfKey("order of polls", PollOrder::check),
            new OfKey("groups", GroupOrder::check),
            new OfKey("order of sends", SendOrder::check),
            new OfKey("short end offsets", EndOffsets::stale),
            new OfKey("end offsets", EndOffsets::regressions),
            new OfKey("replicas' high watermarks", ReplicaRegressions::highWatermarks),
            new OfKey("replicas' truncations", ReplicaRegressions::truncations),
            new OfKey("replicas' agreement", ReplicaAgreement::check),
            new OfKey("leader epochs", ReplicaRegressions::epochs));

    private final KeyCheck.Scope scope;
    private final List<Explained> explained;
    private final List<String> crashes = new ArrayList<>();

    private Checkers(KeyCheck.Scope scope, List<Explained> explained) {
        this.scope = scope;
        this.explained = explained;
    }

    /**
     * What all checkers found.
     *
     * @param explained for each key which records have a finding
     * @param crashes what went wrong with checkers, one sentence each
     */
    record Result(Report report, List<Explained> explained, List<String> crashes) {}

    private record KeyResult(Report report, List<Missing> missing, List<String> crashes) {}

    /**
     * Runs them all, on several keys at once.
     *
     * @param reports makes empty reports
     */
    static Result run(HistoryIndex history, Supplier<Report> reports) {
        return run(history, reports, key -> true, true);
    }

    /**
     * The same on some keys.
     *
     * @param transactions whether all keys that transactions touch are among them; else none is
     */
    static Result run(HistoryIndex history, Supplier<Report> reports, IntPredicate keys, boolean transactions) {
        KeyCheck.Scope scope =
                new KeyCheck.Scope(history, new ClusterContext(history), new TornTransactions(history), reports);
        List<Explained> explained = IntStream.range(0, history.keys())
                .mapToObj(key -> new Explained())
                .toList();
        Checkers checkers = new Checkers(scope, explained);
        List<KeyResult> results = IntStream.range(0, history.keys())
                .filter(keys)
                .parallel()
                .mapToObj(checkers::ofKey)
                .toList();
        Report report = reports.get();
        List<Missing> missing = new ArrayList<>();
        for (KeyResult result : results) {
            report.addAll(result.report);
            missing.addAll(result.missing);
            checkers.crashes.addAll(result.crashes);
        }
        if (transactions && history.transactions().any()) {
            checkers.acrossKeys(missing, report);
        }
        return new Result(report, explained, checkers.crashes);
    }

    private KeyResult ofKey(int number) {
        KeyCheck key = new KeyCheck(scope, number, explained.get(number));
        KeyResult result = new KeyResult(scope.reports().get(), new ArrayList<>(0), new ArrayList<>(0));
        for (OfKey one : OF_KEYS) {
            guard(one.name, " on " + key.name(), result.crashes, () -> {
                KeyFindings found = one.checker.apply(key);
                result.report.addAll(found.report());
                result.missing.addAll(found.missing());
                explained.get(number).add(found.explained());
            });
        }
        return result;
    }

    private void acrossKeys(List<Missing> missing, Report report) {
        Map<Integer, KeyFindings> looked = new HashMap<>(); // what one finding had to look up serves the next
        IntFunction<KeyFindings> keys = number -> looked.computeIfAbsent(
                number, key -> new KeyFindings(new KeyCheck(scope, key, explained.get(key)), report));
        guard("torn transactions", "", crashes, () -> scope.torn().check(missing, report));
        guard("reads before the commit", "", crashes, () -> DirtyReads.amongTransactions(scope.history(), keys));
        looked.forEach((key, found) -> explained.get(key).add(found.explained()));
        guard("exactly-once processing", "", crashes, () -> Processing.check(scope.history(), keys));
        guard("cycles", "", crashes, () -> TransactionCycles.check(scope, explained, report));
    }

    private static void guard(String checker, String where, List<String> crashes, Runnable check) {
        try {
            check.run();
        } catch (RuntimeException e) {
            crashes.add("the checker of " + checker + " crashed" + where + ": " + e);
        }
    }
}
