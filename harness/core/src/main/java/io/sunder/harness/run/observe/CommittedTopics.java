package io.sunder.harness.run.observe;

import io.sunder.harness.broker.metadata.CommittedPartition;
import io.sunder.harness.broker.metadata.PartitionState;
import io.sunder.harness.fault.LogDirState;
import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.harness.run.observe.ObserverConnection.AllTopics;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.MetadataDifference;
import io.sunder.histories.history.event.MetadataDifference.Aspect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;

/**
 * The topics in the committed metadata log, with which the reports of a broker are compared.
 *
 * @param partitions by name
 * @param deleted the names of the deleted topics, by id
 */
public record CommittedTopics(Map<String, CommittedPartition> partitions, Map<Uuid, String> deleted) {
    private static final String ABSENT = "as absent";

    /** Kafka's {@code DirectoryId.UNASSIGNED}. */
    private static final Uuid UNASSIGNED = new Uuid(0, 1);

    /** Returns the topics, given all that the log has had by id. */
    public static CommittedTopics of(Map<String, CommittedPartition> partitions, Map<Uuid, String> seen) {
        Map<Uuid, String> deleted = new LinkedHashMap<>(seen);
        partitions
                .values()
                .forEach(partition -> deleted.remove(partition.state().topicId()));
        return new CommittedTopics(partitions, deleted);
    }

    /**
     * Compares a broker's metadata. It indexes topics both by name and by id, so a deleted one can survive in either.
     *
     * @param hasTopic returns whether the broker knows a topic id
     */
    public List<MetadataDifference> compareMetadata(int broker, AllTopics reported, Predicate<Uuid> hasTopic) {
        List<MetadataDifference> differences = new ArrayList<>();
        deleted.forEach((id, name) -> {
            if (hasTopic.test(id)) {
                String topic = "the topic " + name + " with the id " + id;
                differences.add(new MetadataDifference(broker, Aspect.METADATA, topic, "as deleted", "as present", 0));
            }
        });
        Set<String> names = new TreeSet<>(partitions.keySet());
        names.addAll(reported.partitions().keySet());
        for (String name : names) {
            Optional<CommittedPartition> committed = Optional.ofNullable(partitions.get(name));
            Optional<PartitionView> view =
                    Optional.ofNullable(reported.partitions().get(name));
            Uuid id = reported.ids().getOrDefault(PartitionName.topicOf(name), Uuid.ZERO_UUID);
            if (committed.isEmpty() || view.isEmpty() || !matches(committed.get(), view.get(), id)) {
                differences.add(new MetadataDifference(
                        broker,
                        Aspect.METADATA,
                        name,
                        committed
                                .map(found -> describe(found.state(), found.replicas()))
                                .orElse(ABSENT),
                        view.map(found -> describe(state(found, id), found.replicas()))
                                .orElse(ABSENT),
                        0));
            }
        }
        return differences;
    }

    /** Old versions of the Metadata API lack the leader epoch and the topic id. */
    private static boolean matches(CommittedPartition committed, PartitionView view, Uuid topicId) {
        PartitionState state = committed.state();
        return view.leader().orElse(-1) == state.leader()
                && view.isr().equals(state.isr())
                && view.replicas().equals(committed.replicas())
                && (view.epoch() < 0 || view.epoch() == state.epoch())
                && (topicId.equals(Uuid.ZERO_UUID) || topicId.equals(state.topicId()));
    }

    private static PartitionState state(PartitionView view, Uuid topicId) {
        return new PartitionState(view.leader().orElse(-1), view.epoch(), view.isr(), List.of(), topicId);
    }

    private static String describe(PartitionState state, List<Integer> replicas) {
        return "with leader " + state.leader() + " in epoch " + state.epoch() + ", ISR " + state.isr() + " of "
                + replicas + " and topic id " + state.topicId();
    }

    /**
     * Compares the log directories of a broker's replicas. Brokers report paths and the log has ids, so this compares
     * which replicas share a directory. A replica that is being moved is a difference until its move has completed.
     * A broker with several directories must also have reported the directory of each replica (KIP-858).
     */
    public List<MetadataDifference> compareLogDirs(int broker, List<LogDirState> directories) {
        List<MetadataDifference> differences = new ArrayList<>();
        Map<String, Set<String>> byPath = new TreeMap<>();
        Map<String, Set<String>> byId = new TreeMap<>();
        for (LogDirState directory : directories) {
            for (String name : directory.replicas()) {
                Optional<MetadataDifference> move = moveOf(broker, name, directories);
                move.ifPresent(differences::add);
                Optional.ofNullable(partitions.get(name))
                        .filter(partition -> move.isEmpty())
                        .flatMap(partition -> partition.directory(broker))
                        .ifPresent(id -> {
                            if (id.equals(UNASSIGNED) && directories.size() > 1) {
                                differences.add(new MetadataDifference(
                                        broker,
                                        Aspect.UNASSIGNED_DIR,
                                        name,
                                        "in no directory",
                                        "in " + directory.name(),
                                        0));
                                return;
                            }
                            byPath.computeIfAbsent(directory.name(), key -> new TreeSet<>())
                                    .add(name);
                            byId.computeIfAbsent(id.toString(), key -> new TreeSet<>())
                                    .add(name);
                        });
            }
        }
        if (!Set.copyOf(byPath.values()).equals(Set.copyOf(byId.values()))) {
            differences.add(new MetadataDifference(
                    broker,
                    Aspect.LOG_DIRS,
                    "",
                    "in " + byId,
                    "in " + byPath,
                    0,
                    misplaced(byPath.values(), byId.values())));
        }
        return differences;
    }

    private static Optional<MetadataDifference> moveOf(int broker, String replica, List<LogDirState> directories) {
        return directories.stream()
                .filter(directory -> directory.futureReplicas().containsKey(replica))
                .map(to ->
                        "to " + to.name() + " stayed at " + to.futureReplicas().get(replica) + " bytes")
                .map(state -> new MetadataDifference(broker, Aspect.MOVE, replica, "", state, 0))
                .findFirst();
    }

    /** Pairs paths with ids, first those that have the most replicas in common, and returns the other replicas. */
    private static List<String> misplaced(Collection<Set<String>> byPath, Collection<Set<String>> byId) {
        record Pair(Set<String> ofPath, Set<String> ofId) {
            List<String> common() {
                return ofPath.stream().filter(ofId::contains).toList();
            }
        }
        List<Pair> candidates = new ArrayList<>();
        byPath.forEach(ofPath -> byId.forEach(ofId -> candidates.add(new Pair(ofPath, ofId))));
        candidates.sort(Comparator.comparingInt(pair -> -pair.common().size()));
        Set<String> misplaced = new TreeSet<>();
        byPath.forEach(misplaced::addAll);
        while (!candidates.isEmpty()) {
            Pair best = candidates.get(0);
            best.common().forEach(misplaced::remove);
            candidates.removeIf(
                    pair -> pair.ofPath().equals(best.ofPath()) || pair.ofId().equals(best.ofId()));
        }
        return List.copyOf(misplaced);
    }
}
