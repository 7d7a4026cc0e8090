package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says in the user's units what broke a guarantee, and composes the first line of a result. */
public final class GuaranteeText {
    private static final int MAX_KINDS = 2;
    private static final int MAX_PARTITIONS = 2;
    private static final int MAX_CLIENTS = 2;

    private GuaranteeText() {}

    /** Summarizes the findings that break one guarantee, which have the same class and are in report order. */
    public static String summary(List<Findings> breaches, RecordCounts records) {
        long lost = breaches.get(0).anomalyClass() == AnomalyClass.VIOLATION ? records.forbidden() : records.lost();
        if (breaches.get(0).kind().guarantee() == Guarantee.DURABILITY && lost > 0) {
            long others = records.lost() - lost;
            return counted(lost, "record") + " lost: " + place(breaches) + (others == 0 ? read(records) : "")
                    + (others == 0 ? "" : "; the loss of " + counted(others, "other") + " is allowed or undecided");
        }
        int more = breaches.size() - MAX_KINDS;
        return breaches.stream().limit(MAX_KINDS).map(GuaranteeText::describe).collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + counted(more, "more kind") : "");
    }

    /** Returns a text such as {@code consumer-6 and consumer-7 went back}, or {@code 5 consumers went back 9 times}. */
    private static String wentBack(Findings found) {
        List<String> clients = found.extents().stream()
                .flatMap(extent -> extent.clients().stream())
                .distinct()
                .sorted()
                .toList();
        return (clients.size() > MAX_CLIENTS ? counted(clients.size(), "consumer") : String.join(" and ", clients))
                + " went back" + (found.count() > clients.size() ? " " + counted(found.count(), "time") : "");
    }

    private static String describe(Findings found) {
        long count = found.count();
        String times = count == 1 ? "" : " " + counted(count, "time");
        String are = count == 1 ? " is " : " are ";
        Optional<OffsetRange> range = Optional.of(found.extents())
                .filter(extents -> extents.size() == 1)
                .map(extents -> extents.get(0).offsets())
                .filter(offsets -> offsets.size() == 1)
                .map(offsets -> offsets.get(0));
        return switch (found.kind()) {
            case LOST_WRITE, LEGAL_LOSS ->
                counted(count, "record") + are + "not at the acknowledged offset: " + place(List.of(found));
            case VANISHED_READ -> counted(count, "record") + " vanished after a read: " + place(List.of(found));
            case UNSEEN -> counted(count, "record") + are + "behind a hanging transaction";
            case NONMONOTONIC_POLL ->
                wentBack(found)
                        + range.filter(back -> back.last() > back.first())
                                .map(back -> " from offset " + back.last() + " to " + back.first())
                                .orElse("");
            case END_OFFSET_REGRESSION ->
                "the end offset fell" + times
                        + range.map(fall -> " from " + (fall.last() + 1) + " to " + fall.first())
                                .orElse("");
            case DUPLICATE -> counted(count, "record") + are + "duplicated";
            case INCONSISTENT_OFFSETS -> counted(count, "offset") + " had two different records";
            case STALE_END_OFFSET -> counted(count, "end offset") + (count == 1 ? " was" : " were") + " stale";
            case TORN_TXN -> counted(count, "transaction") + are + "only partly visible";
            case LOST_RESULT,
                    DUPLICATE_RESULT,
                    CONFLICTING_RESULT,
                    UNEXPECTED_RESULT,
                    REORDERED_RESULT,
                    APPLICATION_STALL -> Extent.describeResults(found.kind(), count);
            case NODE_EXIT -> String.join(", ", found.byPartition().keySet()) + " exited" + times;
            case FATAL_ERROR -> String.join(", ", found.byPartition().keySet()) + " failed with a fatal error";
            case NO_PROGRESS -> "a client or a partition stalled"; // its cause names it
            case UNAVAILABLE, SLOW_SENDS, FOLLOWER_LAG, OUT_OF_ISR, SLOW_CATCH_UP ->
                found.examples().get(0).explanation() + (count == 1 ? "" : " (and " + (count - 1) + " more)");
            default -> found.kind().description() + (count == 1 ? "" : " (" + times.strip() + ")");
        };
    }

    /** Returns a text such as {@code orders-0, offsets 211-675}, or only the partitions if there are several. */
    private static String place(List<Findings> findings) {
        List<String> partitions = findings.stream()
                .flatMap(found -> found.byPartition().keySet().stream())
                .distinct()
                .sorted()
                .toList();
        if (partitions.size() > MAX_PARTITIONS) {
            return counted(partitions.size(), "partition");
        }
        return String.join(" and ", partitions)
                + findings.stream()
                        .filter(found -> partitions.size() == 1 && found.kind().isLoss())
                        .flatMap(found -> found.extents().stream())
                        .flatMap(extent -> extent.offsets().stream())
                        .reduce(OffsetRange::span)
                        .map(all -> (all.first() == all.last() ? ", offset " : ", offsets ") + all)
                        .orElse("");
    }

    /**
     * Returns the first line of a result, which begins with the reason for the outcome. That of an invalid one names
     * only the first kind of violation.
     *
     * @param breaches the findings that break a guarantee, in report order
     * @param application the application under test, whose user asks about results first
     * @param limits the last clauses, which say how far the evidence reaches
     */
    public static Guarantees answer(
            Outcome outcome,
            List<GuaranteeResult> results,
            RecordCounts records,
            List<Findings> breaches,
            Optional<ApplicationSummary> application,
            List<String> limits) {
        GuaranteeResult durability = resultOf(Guarantee.DURABILITY, results);
        List<Findings> losses = allowed(breaches, durability);
        List<Findings> duplicates = allowed(breaches, resultOf(Guarantee.NO_DUPLICATES, results));
        List<String> all =
                permissions(Stream.concat(losses.stream(), duplicates.stream()).toList());
        Optional<GuaranteeResult> violated = results.stream()
                .filter(result -> result.status() == Status.VIOLATED)
                .findFirst();
        if (violated.isPresent()) {
            String first = breaches.stream()
                    .filter(found -> found.kind().guarantee() == violated.get().guarantee())
                    .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                    .findFirst()
                    .map(GuaranteeText::describe)
                    .orElse(violated.get().summary());
            return new Guarantees(records.forbidden() > 0 ? loss(records) : first, all, records, results);
        }
        List<String> clauses = new ArrayList<>();
        boolean undecidedLoss = records.lost() > 0 && losses.isEmpty() && outcome == Outcome.UNKNOWN;
        if (undecidedLoss) {
            clauses.add(loss(records) + ", and the evidence does not show whether the contract allows that");
        } else if (outcome == Outcome.UNKNOWN) {
            clauses.add("the evidence is insufficient");
        }
        if (records.lost() > 0 && !undecidedLoss) {
            String permission = "the contract allows a loss (" + abbreviated(permissions(losses)) + "): ";
            clauses.add((losses.isEmpty() ? "" : permission) + loss(records));
        } else if (!losses.isEmpty()) {
            clauses.add(describe(losses.get(0)) + allowedBy(permissions(losses)));
        }
        if (!duplicates.isEmpty()) {
            clauses.add(summary(duplicates, records) + allowedBy(permissions(duplicates)));
        }
        application.filter(any -> outcome == Outcome.VALID).ifPresent(tested -> clauses.add(tested.headline()));
        remainder(records, durability).ifPresent(clauses::add);
        if (clauses.isEmpty()) {
            clauses.add("no guarantee was violated");
        }
        clauses.addAll(limits);
        return new Guarantees(String.join("; ", clauses), all, records, results);
    }

    /** Returns the allowed breaches of a guarantee, unless they are only a part of its violation. */
    private static List<Findings> allowed(List<Findings> breaches, GuaranteeResult result) {
        return breaches.stream()
                .filter(found -> found.kind().guarantee() == result.guarantee() && result.status() != Status.VIOLATED)
                .filter(found -> found.anomalyClass() == AnomalyClass.ALLOWED)
                .toList();
    }

    private static String loss(RecordCounts records) {
        return part(records.lost(), records)
                + (records.lost() == 1 ? " was lost" : " were lost")
                + (records.forbidden() > 0 && records.forbidden() < records.lost()
                        ? String.format(Locale.ROOT, " (%,d in violation of a guarantee)", records.forbidden())
                        : "");
    }

    private static String read(RecordCounts records) {
        long read = records.lostAfterRead();
        return read == 0 ? "" : String.format(Locale.ROOT, "; %,d had been read", read);
    }

    private static Optional<String> remainder(RecordCounts records, GuaranteeResult durability) {
        if (records.undecided() > 0) {
            return Optional.of(part(records.undecided(), records) + " could not be checked");
        }
        return records.lost() == 0 && records.acknowledged() > 0 && durability.status() != Status.UNDECIDED
                ? Optional.of(
                        records.acknowledged() == 1
                                ? "the one " + records.noun() + " was not lost"
                                : "none of " + records.describe(records.acknowledged()) + " was lost")
                : Optional.empty();
    }

    private static String part(long count, RecordCounts records) {
        return String.format(Locale.ROOT, "%,d of ", count) + records.describe(records.acknowledged());
    }

    /** Returns the settings and faults that permit some findings. */
    private static List<String> permissions(List<Findings> allowed) {
        return allowed.stream()
                .flatMap(found -> found.grounds().stream())
                .map(grounds -> grounds.text()
                        + grounds.remedy().map(", without "::concat).orElse(""))
                .distinct()
                .toList();
    }

    /** Returns a text such as {@code " (allowed: acks=1)"}, or an empty one if there is no permission. */
    public static String allowedBy(List<String> permissions) {
        return permissions.isEmpty() ? "" : " (allowed: " + abbreviated(permissions) + ")";
    }

    private static String abbreviated(List<String> permissions) {
        return permissions.stream().limit(MAX_KINDS).collect(Collectors.joining("; "))
                + (permissions.size() > MAX_KINDS ? "; ..." : "");
    }

    private static GuaranteeResult resultOf(Guarantee guarantee, List<GuaranteeResult> results) {
        return results.stream()
                .filter(result -> result.guarantee() == guarantee)
                .findFirst()
                .orElseThrow();
    }
}
