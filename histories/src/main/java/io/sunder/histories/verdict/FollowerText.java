package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.Plurals.counted;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link Followers} as a table and as sentences, for the terminal, the HTML report and JUnit. */
public final class FollowerText {
    /** The titles of the columns. */
    public static final List<String> COLUMNS =
            List.of("broker", "longest lag", "copied", "outside ISR", "back after heal");

    private static final String NONE = "-";
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB");
    private static final int MAX_ROWS = 5;
    private static final int MAX_EXPLAINED = 3;

    /** What a terminal of 80 columns leaves beside a label. */
    private static final int MAX_WIDTH = 70;

    /** From this many exits for each disturbed partition on, a follower's exits get a sentence. */
    private static final int FLAPPING_EXITS = 2;

    private FollowerText() {}

    /**
     * Returns a few lines on the followers that were disturbed, or none. Brokers that fared alike share a row, which
     * has the figures of the worst. Sentences say what the table does not.
     */
    public static List<String> brief(Followers followers) {
        List<List<FollowerResult>> groups = new ArrayList<>();
        followers.brokers().stream()
                .filter(result -> result.disturbedPartitions() > 0)
                .sorted(FollowerResult.BY_SEVERITY.reversed())
                .forEach(result -> groups.stream()
                        .filter(group -> faredAlike(group.getFirst(), result))
                        .findFirst()
                        .ifPresentOrElse(
                                group -> group.add(result), () -> groups.add(new ArrayList<>(List.of(result)))));
        if (groups.isEmpty()) {
            return List.of();
        }
        List<String> lines =
                new ArrayList<>(table(groups.stream().limit(MAX_ROWS).toList()));
        if (groups.size() > MAX_ROWS) {
            long others = groups.stream().skip(MAX_ROWS).mapToLong(List::size).sum();
            lines.add("(and " + counted(others, "other broker") + ")");
        }
        for (List<FollowerResult> group : groups.subList(0, Math.min(MAX_EXPLAINED, groups.size()))) {
            FollowerResult worst = group.getFirst();
            if (isFlapping(worst) || !(gotNothing(worst) || wasBrieflyLimited(worst))) {
                story(group, isFlapping(worst)).ifPresent(lines::add);
            }
        }
        if (groups.stream().anyMatch(group -> isFlapping(group.getFirst()))) {
            belowMinIsr(followers).ifPresent(lines::add);
        }
        lines.addAll(followers.missing());
        return lines;
    }

    private static boolean wasBrieflyLimited(FollowerResult result) {
        return !result.bottlenecks().isEmpty()
                && result.bottlenecks().stream().allMatch(limit -> limit.toMs() - limit.fromMs() < 1_000);
    }

    /** Returns a row for each follower, and all {@link #sentences}. */
    public static List<String> full(Followers followers) {
        List<String> lines =
                new ArrayList<>(table(followers.brokers().stream().map(List::of).toList()));
        lines.addAll(sentences(followers));
        return lines;
    }

    /** Returns the story of each disturbed follower, the time below the minimum ISR, and what is missing. */
    public static List<String> sentences(Followers followers) {
        Stream<String> stories = followers.brokers().stream()
                .filter(result -> result.disturbedPartitions() > 0)
                .flatMap(result -> story(List.of(result), true).stream());
        return Stream.of(stories, belowMinIsr(followers).stream(), followers.missing().stream())
                .flatMap(part -> part)
                .toList();
    }

    /** Returns the figures of a follower as one sentence. */
    public static String describe(FollowerResult result) {
        return "broker " + result.broker() + " was up to " + counted(result.lagRecords(), "record") + " behind in "
                + result.partition() + " (" + lag(result) + ")"
                + (result.isrExits().isEmpty()
                        ? ", and stayed in the ISR"
                        : ", and outside the ISR for " + result.outOfIsr().describe());
    }

    private static boolean faredAlike(FollowerResult worse, FollowerResult other) {
        return worse.isrExits().keySet().equals(other.isrExits().keySet())
                && isFlapping(worse) == isFlapping(other)
                && (gotNothing(worse)
                        ? gotNothing(other) || other.bottlenecks().isEmpty()
                        : kinds(worse).equals(kinds(other)) && isClose(worse.lag(), other.lag()))
                && isClose(worse.outOfIsr(), other.outOfIsr());
    }

    private static boolean isClose(TimeBounds one, TimeBounds other) {
        return Math.abs(one.atLeastMs() - other.atLeastMs()) <= one.max(other).atLeastMs() / 3;
    }

    private static List<Bottleneck.Kind> kinds(FollowerResult result) {
        return result.bottlenecks().stream().map(Bottleneck::kind).toList();
    }

    /** Returns whether a follower's lag is mostly a time in which no records reached it, and nothing held it later. */
    private static boolean gotNothing(FollowerResult result) {
        List<Bottleneck> limits = result.bottlenecks();
        Predicate<Bottleneck> isEmpty = limit -> limit.kind() == Bottleneck.Kind.NO_FETCH
                ? isOnePause(limit)
                : limit.kind() == Bottleneck.Kind.LINK && limit.bytesPerFetch() == 0;
        long emptyMs = limits.stream()
                .filter(isEmpty)
                .mapToLong(limit -> limit.toMs() - limit.fromMs())
                .sum();
        return !limits.isEmpty()
                && isEmpty.test(limits.getLast())
                && (limits.stream().allMatch(isEmpty)
                        || 2 * emptyMs > result.lag().atLeastMs());
    }

    private static boolean isOnePause(Bottleneck limit) {
        return 2 * limit.msPerFetch() > limit.toMs() - limit.fromMs();
    }

    private static boolean isFlapping(FollowerResult result) {
        return result.isrExitCount() > FLAPPING_EXITS * result.disturbedPartitions();
    }

    /** Returns a table with the size of each lag, unless that makes it too wide. */
    private static List<String> table(List<List<FollowerResult>> groups) {
        List<String> lines = table(groups, true);
        return lines.getFirst().length() <= MAX_WIDTH ? lines : table(groups, false);
    }

    private static List<String> table(List<List<FollowerResult>> groups, boolean withSizes) {
        return ImpactText.aligned(
                Stream.concat(Stream.of(COLUMNS), groups.stream().map(group -> cells(group, withSizes)))
                        .toList(),
                COLUMNS.size());
    }

    /** Returns the cells of a follower's row. */
    public static List<String> cells(FollowerResult result) {
        return cells(List.of(result), true);
    }

    private static List<String> cells(List<FollowerResult> group, boolean withSize) {
        FollowerResult worst = FollowerResult.combine(group);
        FollowerResult first = group.getFirst();
        return List.of(
                ids(group.stream().map(FollowerResult::broker).toList()),
                withSize ? lag(worst) : worst.lag().describe(),
                gotNothing(first)
                        ? (kinds(first).getLast() == Bottleneck.Kind.NO_FETCH ? "no fetch" : "nothing")
                        : first.copiedBytesPerSecond().stream()
                                .mapToObj(rate -> bytes(rate) + "/s")
                                .findAny()
                                .orElse("not known"),
                worst.isrExits().isEmpty() && worst.outOfIsr().isWithin(0)
                        ? NONE
                        : worst.outOfIsr().describe(),
                worst.catchUp().map(TimeBounds::describe).orElse(NONE));
    }

    private static String ids(Collection<Integer> brokers) {
        return brokers.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static String lag(FollowerResult result) {
        return result.lag().describe()
                + ((result.lagRecords() == 0 || result.lag().atLeastMs() == 0)
                        ? ""
                        : result.lagBytes().stream()
                                .mapToObj(size -> ", " + bytes(size))
                                .findAny()
                                .orElse(", " + counted(result.lagRecords(), "record")));
    }

    /** Tells what happened to the first of some brokers that fared alike. */
    private static Optional<String> story(List<FollowerResult> group, boolean withExits) {
        FollowerResult result = group.getFirst();
        List<String> clauses = new ArrayList<>();
        if (withExits && !result.isrExits().isEmpty()) {
            clauses.add("left the ISR " + exits(result));
        }
        if (!result.bottlenecks().isEmpty()) {
            StringBuilder text = new StringBuilder("was behind in " + result.partition());
            long endMs = -1;
            for (Bottleneck limit : result.bottlenecks()) {
                text.append(endMs < 0 ? " " : limit.fromMs() < endMs ? "; also at times " : "; then ")
                        .append(describe(limit));
                endMs = Math.max(endMs, limit.toMs());
            }
            clauses.add(text + (result.behindAtEnd() ? "; it was still behind at the end" : ""));
        }
        String others = group.size() == 1
                ? ""
                : " (and likewise "
                        + ids(group.stream().skip(1).map(FollowerResult::broker).toList()) + ")";
        return clauses.isEmpty()
                ? Optional.empty()
                : Optional.of("broker " + result.broker() + others + " " + String.join(", and ", clauses));
    }

    private static String exits(FollowerResult result) {
        String partitions =
                result.disturbedPartitions() > 1 ? " in " + counted(result.disturbedPartitions(), "partition") : "";
        boolean one = result.isrExits().size() == 1;
        return (result.isrExitCount() == 1 ? "once" : counted(result.isrExitCount(), "time") + partitions)
                + result.isrExits().entrySet().stream()
                        .map(exits -> (one ? "" : exits.getValue() + " ")
                                + (exits.getKey() < 0 ? "without a leader" : "under leader " + exits.getKey()))
                        .collect(Collectors.joining(", ", " (", ")"));
    }

    private static String describe(Bottleneck limit) {
        String leader = "leader " + limit.leader();
        String time = FaultImpact.time((double) limit.msPerFetch());
        String size = bytes(limit.bytesPerFetch());
        String error = limit.error().orElse("an error");
        String why = switch (limit.kind()) {
            case NO_FETCH ->
                isOnePause(limit)
                        ? "no fetch reached " + leader
                        : "its fetches reached " + leader + " only after pauses of up to " + time;
            case ERRORS ->
                isOnePause(limit)
                        ? "it stopped fetching the partition after " + error
                        : "its fetches failed with " + error;
            case THROTTLE -> "a replication throttle held it to " + bytes(limit.copiedBytesPerSecond()) + "/s";
            case FETCH_SIZE -> "the fetch size let through " + size + " of it in each round trip of " + time;
            case LINK ->
                limit.bytesPerFetch() == 0
                        ? "no records came through the link from " + leader
                        : "the link to " + leader + " took " + time + " for each fetch of " + size;
            case LEADER -> leader + " took " + time + " to answer a fetch";
        };
        String gap = switch (limit.trend()) {
            case GREW -> "grew to ";
            case STEADY -> "stayed at about ";
            case SHRANK -> "shrank to ";
        };
        return "from " + Extent.seconds(limit.fromMs() * 1_000_000) + " to " + Extent.seconds(limit.toMs() * 1_000_000)
                + ": " + why + ", and the gap " + gap + counted(limit.gap(), "record");
    }

    private static Optional<String> belowMinIsr(Followers followers) {
        Map<String, TimeBounds> all = followers.belowMinIsr();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        var longest = Collections.max(
                all.entrySet(),
                Comparator.comparingLong(entry -> entry.getValue().atLeastMs()));
        return Optional.of(longest.getKey() + " was below its minimum ISR for "
                + longest.getValue().describe() + " in total"
                + (all.size() == 1 ? "" : ", the longest of " + counted(all.size(), "partition")));
    }

    /** Returns a text such as {@code 860 kB} or {@code 4.1 MB}. */
    static String bytes(long bytes) {
        BigDecimal rounded = BigDecimal.valueOf(bytes).round(new MathContext(2));
        int power = Math.min(UNITS.size() - 1, (rounded.toPlainString().length() - 1) / 3);
        return rounded.movePointLeft(3 * power).stripTrailingZeros().toPlainString() + " " + UNITS.get(power);
    }
}
