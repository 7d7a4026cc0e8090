package io.sunder.harness.hunt;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What an episode's faults are drawn from: the lines of {@code faults.txt}, which tells how they are written, and the user's own. */
final class FaultPatterns {
    /** So that about every fourth episode has the fault. */
    private static final int OWN_WEIGHT = 18;

    private static final Pattern LINE = Pattern.compile("(?m)^(\\d+)(%?) ((?:[a-z,-]+ )?)(.*)$");
    private static final Pattern CHOICE = Pattern.compile("<([^<>]*)>");
    private static final List<String> ORDERS = List.of("123", "132", "213", "231", "312", "321");

    /**
     * @param weight for a background fault, the percentage of episodes that have it
     * @param workloads those that it suits, with commas between them; empty if it suits all
     */
    private record WeightedPattern(int weight, boolean background, String workloads, String text) {
        boolean suits(String workload) {
            return workloads.isEmpty() || List.of(workloads.split(",", -1)).contains(workload);
        }
    }

    private final List<WeightedPattern> all;

    FaultPatterns(List<String> own) {
        try (InputStream in = Objects.requireNonNull(FaultPatterns.class.getResourceAsStream("faults.txt"))) {
            all = Stream.concat(
                            LINE.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                                    .results()
                                    .map(line -> new WeightedPattern(
                                            Integer.parseInt(line.group(1)),
                                            !line.group(2).isEmpty(),
                                            line.group(3).strip(),
                                            line.group(4))),
                            own.stream().map(text -> new WeightedPattern(OWN_WEIGHT, false, "", text)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether it is one of those that are drawn for this workload. */
    boolean has(String pattern, String workload) {
        return all.stream().anyMatch(one -> one.text.equals(pattern) && one.suits(workload));
    }

    String draw(String workload, RandomGenerator random) {
        return pick(
                all.stream()
                        .filter(one -> !one.background && one.suits(workload))
                        .flatMap(one -> Collections.nCopies(one.weight, one.text).stream())
                        .toList(),
                random);
    }

    /** Those that last through a whole episode; there may be none. */
    List<String> drawBackground(String workload, RandomGenerator random) {
        return all.stream()
                .filter(one -> one.background && one.suits(workload) && random.nextInt(100) < one.weight)
                .map(WeightedPattern::text)
                .toList();
    }

    /** A fault as a scenario writes it, with {@code $T} for the topic. */
    static String filled(String pattern, RandomGenerator random) {
        String order = pick(ORDERS, random);
        return CHOICE.matcher(pattern)
                .replaceAll(choice ->
                        Matcher.quoteReplacement(pick(List.of(choice.group(1).split("\\|", -1)), random)))
                .replace("$A", order.substring(0, 1))
                .replace("$B", order.substring(1, 2))
                .replace("$C", order.substring(2))
                // Two of the partitions, so that operations on one partition meet.
                .replace("$P", "$T-" + 3 * random.nextInt(2));
    }

    /** The replicas of so many partitions, as a scenario lists them: each order of the brokers in turn. */
    static String placement(int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(partition -> List.of(
                                ORDERS.get(partition % ORDERS.size()).split("", 3))
                        .toString())
                .collect(Collectors.joining(", "));
    }

    static <T> T pick(List<T> all, RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }
}
