package io.sunder.harness.cluster.incident;

import io.sunder.harness.io.LinePattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Derives the leaders and ISRs of partitions from Kafka's log lines, for a cluster that no observer has polled. */
public final class LoggedLeaders {
    private static final int UNKNOWN = -1;

    /** A line about the state of a partition. Of the three groups, one has the partition. */
    private static final LinePattern SUBJECT =
            new LinePattern("(?:Leader|Follower) (\\S+) (?:with topic id \\S+ )?\\Qstarts at leader epoch\\E"
                    + "|\\[Partition (\\S+) broker=\\d+] (?:\\QISR updated to\\E|(?:Shrinking|Expanding) \\QISR from\\E)"
                    + "|(?:Skipped the become-\\w+ state|partition)\\Q change for \\E([\\w.-]+-\\d+) ");

    private static final LinePattern OF_LEADER = new LinePattern("Leader \\S+ .*starts at|ISR updated to");
    private static final LinePattern LEADER =
            new LinePattern("(?:\\QCurrent leader is \\E|\\Q leader=\\E|\\Q leader: \\E-?\\d+ -> )(-?\\d{1,9})");
    private static final LinePattern EPOCH =
            new LinePattern("(?:at leader epoch |leaderEpoch=|leaderEpoch: \\d+ -> )(\\d{1,9})");
    private static final LinePattern PARTITION_EPOCH = new LinePattern(
            "(?:partition epoch |partitionEpoch=|partitionEpoch: \\d+ -> |ersion updated to \\[?)(\\d{1,9})");
    private static final LinePattern ISR =
            new LinePattern("(?:ISR \\[|isr=\\[|isr: \\[[\\d, ]*] -> \\[|ISR updated to \\[?)([\\d, ]*)");
    private static final LinePattern REQUESTED_ISR =
            new LinePattern("(?:Shrinking|Expanding) \\QISR from\\E [\\d,]+ to ([\\d,]+)");
    private static final Pattern ID = Pattern.compile("\\d{1,9}");

    /**
     * The state of a partition from {@code ms} on.
     *
     * @param leader -1 if there is none
     * @param epoch the leader epoch; -1 if it is unknown
     * @param isr sorted; empty if it is unknown
     */
    public record LoggedState(long ms, int leader, int epoch, List<Integer> isr) {}

    /** What one line says about a partition. */
    private record Update(
            long ms,
            Optional<Integer> leader,
            Optional<Integer> epoch,
            Optional<Integer> partitionEpoch,
            Optional<List<Integer>> isr) {}

    private final Map<String, List<Update>> updates = new HashMap<>();
    private final Map<String, List<LoggedState>> requests = new HashMap<>();

    LoggedLeaders() {}

    /** Adds a line of a node, and returns whether it is about the state of a partition. */
    boolean add(int node, long ms, String text) {
        Optional<MatchResult> subject = SUBJECT.find(text);
        if (subject.isEmpty()) {
            return false;
        }
        String partition = subject.get()
                .group(subject.get().group(1) != null ? 1 : subject.get().group(2) != null ? 2 : 3);
        List<Update> ofPartition = updates.computeIfAbsent(partition, name -> new ArrayList<>());
        Optional<List<Integer>> requested = ids(REQUESTED_ISR, text);
        if (requested.isPresent()) {
            requests.computeIfAbsent(partition, name -> new ArrayList<>())
                    .add(new LoggedState(ms, node, UNKNOWN, requested.get()));
        } else {
            Optional<Integer> leader = OF_LEADER.isIn(subject.get().group()) ? Optional.of(node) : number(LEADER, text);
            ofPartition.add(new Update(ms, leader, number(EPOCH, text), number(PARTITION_EPOCH, text), ids(ISR, text)));
        }
        return true;
    }

    private static Optional<String> group(LinePattern pattern, String text) {
        return pattern.find(text).map(found -> found.group(1));
    }

    private static Optional<Integer> number(LinePattern pattern, String text) {
        return group(pattern, text).map(Integer::valueOf);
    }

    private static Optional<List<Integer>> ids(LinePattern pattern, String text) {
        return group(pattern, text)
                .map(list -> ID.matcher(list)
                        .results()
                        .map(id -> Integer.valueOf(id.group()))
                        .sorted()
                        .toList());
    }

    Set<String> partitions() {
        return updates.keySet();
    }

    List<LoggedState> requests(String partition) {
        return requests.getOrDefault(partition, List.of()).stream().distinct().toList();
    }

    /** A broker that lags or restarts logs earlier states, which their epochs reveal. */
    List<LoggedState> states(String partition) {
        List<Update> byTime = new ArrayList<>(updates.getOrDefault(partition, List.of()));
        byTime.sort(Comparator.comparingLong(Update::ms));
        List<LoggedState> states = new ArrayList<>();
        LoggedState last = new LoggedState(0, UNKNOWN, UNKNOWN, List.of());
        int partitionEpoch = UNKNOWN;
        for (Update update : byTime) {
            int epoch = update.epoch.orElse(last.epoch);
            int version = update.partitionEpoch.orElse(partitionEpoch);
            if (epoch < last.epoch || version < partitionEpoch || (states.isEmpty() && update.leader.isEmpty())) {
                continue;
            }
            boolean sameIsr = epoch == last.epoch && version == partitionEpoch;
            LoggedState next = new LoggedState(
                    update.ms,
                    update.leader.orElse(last.leader),
                    epoch,
                    update.isr.orElse(sameIsr ? last.isr : List.of()));
            if (states.isEmpty() || !next.equals(new LoggedState(next.ms, last.leader, last.epoch, last.isr))) {
                states.add(next);
            }
            last = next;
            partitionEpoch = version;
        }
        return states;
    }
}
