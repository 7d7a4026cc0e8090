package io.sunder.testkit.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws a short scenario in which released Kafka legally removes records. It has one or two <i>incidents</i> that lose
 * records in a change of leader, or a cleanup, or both, and some unrelated faults.
 */
final class LossyEpisode {
    private static final String LEADER = "leader(orders-0)";

    /** The longest time that a follower which does not fetch stays in the ISR. */
    private static final int SHRINK_MS = 1_000;

    /** A broker without a snapshot of the metadata may not start after a power failure (kafka-observer-crash-loop). */
    private static final String EARLY_SNAPSHOTS = IntStream.rangeClosed(1, 3)
            .mapToObj(broker -> "metadata.log.max.record.bytes.between.snapshots@" + broker + ": 1000")
            .collect(Collectors.joining(", "));

    /** What an episode is certain to attempt. */
    enum Theme {
        ACKS_1,
        UNCLEAN_ELECTION,
        POWER_FAILURE,
        WIPED_DISK,
        RETENTION,
        COMPACTION,
        DELETION
    }

    private static final List<Theme> INCIDENTS =
            List.of(Theme.ACKS_1, Theme.UNCLEAN_ELECTION, Theme.POWER_FAILURE, Theme.WIPED_DISK);
    private static final List<Theme> CLEANUPS = List.of(Theme.RETENTION, Theme.COMPACTION, Theme.DELETION);

    private final SplittableRandom random;
    private final Map<String, Object> topic = new TreeMap<>();
    private final Map<String, Object> workload = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();
    private final int minIsr;
    private int endMs = 2_000;

    private LossyEpisode(long seed) {
        random = new SplittableRandom(seed);
        minIsr = oneOf(1, 1, 2);
        topic.put("min.insync.replicas", minIsr);
    }

    /** Returns the theme of a seed. Consecutive seeds take turns. */
    static Theme theme(long seed) {
        return Theme.values()[Math.floorMod(seed, Theme.values().length)];
    }

    /** Returns the YAML of the scenario with a seed. */
    static String scenario(long seed) {
        LossyEpisode episode = new LossyEpisode(seed);
        episode.drawWorkload();
        episode.drawThemes(theme(seed));
        episode.drawNoise();
        return episode.yaml(seed);
    }

    private void drawWorkload() {
        String name = oneOf("log", "log", "log", "log", "group", "txn");
        workload.putAll(
                Map.of("name", name, "producers", 2, "consumers", 2, "rate", between(20, 50), "record-size", 8));
        if (name.equals("txn")) {
            workload.putAll(Map.of("transactors", 1, "abort-percent", 20, "consumers", 1));
        } else if (name.equals("log") && chance(50)) {
            workload.put("consumer", "{auto.offset.reset: earliest}");
        }
        if (chance(15)) {
            workload.put("producer", "{enable.idempotence: false, request.timeout.ms: 400}");
        }
    }

    private void drawThemes(Theme theme) {
        boolean incident = INCIDENTS.contains(theme);
        int atMs = between(300, 900);
        if (incident || chance(65)) {
            int nextMs = add(incident ? theme : oneOf(INCIDENTS), atMs);
            if (chance(30)) {
                add(oneOf(INCIDENTS), nextMs + between(-500, 1_200));
            }
        }
        if (!incident || chance(25)) {
            add(incident ? oneOf(CLEANUPS) : theme, between(500, endMs));
        }
    }

    /** Adds the settings and faults of a theme, and returns when its brokers restart. */
    private int add(Theme theme, int atMs) {
        switch (theme) {
            case ACKS_1 -> uncommittedTail(atMs);
            case UNCLEAN_ELECTION -> uncleanElection(atMs);
            case POWER_FAILURE -> powerFailure(atMs);
            case WIPED_DISK -> lostDisks("wipe", atMs);
            case RETENTION -> retention(atMs);
            case COMPACTION -> compaction(atMs);
            case DELETION -> deletion(atMs);
        }
        return endMs;
    }

    private void uncommittedTail(int atMs) {
        if (!workload.get("name").equals("txn")) {
            workload.put("producer-acks", oneOf("[1]", "[1]", "[1, all]", "[0, 1]"));
            workload.put("producer", "{enable.idempotence: false}");
        }
        int lagMs = between(100, 500);
        lag(oneOf("followers", "followers", "followers", "follower"), atMs, lagMs + 1_200);
        if (chance(20)) {
            fault(atMs + lagMs, "elect: {partition: orders-0, leader: isr-follower(orders-0)}", 100);
        } else {
            depose(atMs + lagMs, between(1_000, 1_800), "wipe", "lose-unflushed");
        }
    }

    private void uncleanElection(int atMs) {
        int lagMs = SHRINK_MS + between(100, 700);
        int downMs = between(1_400, 2_400);
        if (minIsr == 1) {
            lag("followers", atMs, lagMs + 600);
            depose(atMs + lagMs, downMs);
        } else {
            lag("follower", atMs, lagMs + 600);
            fault(atMs + lagMs, oneOf("kill", "pause") + ": [" + LEADER + ", isr-follower(orders-0)]", downMs);
        }
        switch (oneOf("setting", "setting", "setting", "change", "request")) {
            case "setting" -> topic.put("unclean.leader.election.enable", true);
            case "request" -> fault(atMs + lagMs + 100, "elect: {partition: orders-0, type: unclean}", 100);
            default -> {
                if (faults.stream().noneMatch(fault -> fault.contains("unclean.leader"))) {
                    fault(atMs, "config: {topic: orders, set: {unclean.leader.election.enable: true}}", lagMs + downMs);
                }
            }
        }
    }

    private void powerFailure(int atMs) {
        if (chance(20)) {
            topic.put("flush.messages", oneOf(1, 7, 20));
        }
        lostDisks(oneOf("power-loss", "lose-unflushed"), atMs);
    }

    /** Destroys data on all brokers, or on the last member of the ISR, or on a leader whose followers crash. */
    private void lostDisks(String kind, int atMs) {
        int downMs = between(700, 1_500);
        if (kind.equals("wipe") || chance(30)) {
            topic.put("unclean.leader.election.enable", true); // otherwise a partition without its disks stays offline
        }
        if (minIsr == 1 && chance(60)) {
            int lagMs = SHRINK_MS + between(100, 500);
            lag("followers", atMs, lagMs + 300);
            if (chance(60)) {
                fault(atMs + lagMs - 50, "kill: followers(orders-0)", downMs + between(300, 900));
            }
            fault(atMs + lagMs, kind + ": " + LEADER, downMs);
        } else if (chance(50)) {
            fault(atMs, kind + ": [1, 2, 3]", downMs);
        } else {
            fault(atMs, "kill: followers(orders-0)", downMs + SHRINK_MS + between(200, 900));
            fault(atMs + between(0, SHRINK_MS), kind + ": " + LEADER, downMs);
        }
    }

    private void retention(int atMs) {
        topic.put("segment.ms", between(150, 400));
        if (chance(50)) {
            topic.put("retention.ms", between(300, 1_200));
        } else {
            topic.put("retention.bytes", between(500, 2_000));
        }
        delayConsumers(atMs);
    }

    private void compaction(int atMs) {
        topic.put("cleanup.policy", oneOf("compact", "compact", "'compact,delete'"));
        topic.put("segment.ms", between(150, 400));
        topic.put("min.cleanable.dirty.ratio", 0.01);
        topic.put("delete.retention.ms", between(200, 3_000));
        topic.put("min.compaction.lag.ms", oneOf(0, 0, 500));
        workload.put("record-keys", between(4, 30));
        if (chance(50)) {
            workload.put("tombstone-percent", 20);
        }
        delayConsumers(atMs);
    }

    private void deletion(int atMs) {
        fault(atMs, "delete-records: {partition: orders-0, keep: " + oneOf(0, 3, 10) + "}", 100);
        delayConsumers(Math.max(100, atMs - 600));
    }

    /** Lets the consumers fall behind, so that they meet what a cleanup has removed. */
    private void delayConsumers(int atMs) {
        if (chance(70)) {
            fault(atMs, "hold: {links: client, api: Fetch, message: request, count: all}", between(600, 1_500));
        }
    }

    private void drawNoise() {
        for (int count = oneOf(0, 0, 1, 1, 2); count > 0; count--) {
            String fault = oneOf(
                    "delay: {from: client, to: any, latency: " + between(50, 500) + "ms}",
                    "cut: {from: client, to: any}",
                    "cut: {from: any, to: controller}",
                    "pause: any",
                    "kill: any",
                    "shuffle-leaders: {topic: orders, every: 300ms}");
            if (!fault.startsWith("shuffle") || faults.stream().noneMatch(other -> other.contains("shuffle"))) {
                fault(between(100, endMs), fault, between(300, 1_200));
            }
        }
    }

    private void lag(String followers, int atMs, int forMs) {
        fault(atMs, oneOf("cut", "blackhole") + ": {from: " + followers + "(orders-0), to: " + LEADER + "}", forMs);
    }

    /** An isolated or paused leader goes on serving its clients after it has been replaced. */
    private void depose(int atMs, int forMs, String... furtherKinds) {
        List<String> kinds = new ArrayList<>(List.of("kill", "kill", "pause", "isolate", "isolate"));
        kinds.addAll(List.of(furtherKinds));
        String kind = oneOf(kinds);
        fault(atMs, kind + ": " + (kind.equals("isolate") ? "{node: " + LEADER + ", effect: cut}" : LEADER), forMs);
    }

    private void fault(int atMs, String fault, int forMs) {
        faults.add("  - {at: " + atMs + "ms, " + fault + ", for: " + forMs + "ms, optional: true}");
        endMs = Math.max(endMs, atMs + forMs);
    }

    private String yaml(long seed) {
        return """
                name: %s
                seed: %d
                features: {eligible.leader.replicas.version: %d}
                properties: {broker.session.timeout.ms: 700, broker.heartbeat.interval.ms: 100, replica.lag.time.max.ms: 600,
                             leader.imbalance.check.interval.seconds: 2, unclean.leader.election.interval.ms: 500,
                             log.cleaner.backoff.ms: 150, log.retention.check.interval.ms: 150, log.initial.task.delay.ms: 150,
                             %s}
                topics: [{name: orders, partitions: %d, config: %s}]
                workload: %s
                time-limit: %dms
                recovery-limit: 10s
                min-acknowledged: 1
                faults: %s
                """.formatted(
                        theme(seed).name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + seed,
                        seed,
                        oneOf(0, 1, 1),
                        EARLY_SNAPSHOTS,
                        oneOf(1, 1, 2),
                        flow(topic),
                        flow(workload),
                        endMs + between(300, 900),
                        faults.isEmpty() ? "[]" : "\n" + String.join("\n", faults));
    }

    private static String flow(Map<String, Object> entries) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
