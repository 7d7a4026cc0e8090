package io.sunder.harness.fault;

import io.sunder.harness.fault.Administrator.ReplicaSizes;
import io.sunder.harness.fault.Administrator.SettingsOwner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;

/** One partition and its settings in memory. If {@code trouble} is set, changes are applied and then throw it. */
public class FakeAdministrator implements Administrator {
    public final List<String> elections = new ArrayList<>();
    public final List<Map<String, List<Integer>>> rounds = new CopyOnWriteArrayList<>();
    public final Map<SettingsOwner, Map<String, String>> settings = new HashMap<>();
    public List<Integer> replicas = List.of(1, 2, 3);
    public volatile boolean reassigning;
    public final List<Map<String, Optional<List<Integer>>>> moves = new CopyOnWriteArrayList<>();
    public final Map<String, Long> logStarts = new HashMap<>();
    public int partitionCount = 2;
    /** Whether changes are acknowledged without being applied. */
    public boolean ignoresChanges;

    public Optional<RuntimeException> trouble = Optional.empty();

    private boolean finalized;
    public ReplicaSizes sizes = new ReplicaSizes(0, Map.of());

    public volatile List<LogDirState> logDirs = List.of();
    public final BlockingQueue<Map<String, String>> logDirMoves = new LinkedBlockingQueue<>();

    private void fail() {
        trouble.ifPresent(problem -> {
            throw problem;
        });
    }

    @Override
    public List<Integer> replicas(String key) {
        return replicas;
    }

    @Override
    public void reassign(String key, List<Integer> to) {
        replicas = ignoresChanges ? replicas : List.copyOf(to);
        fail();
    }

    @Override
    public Set<String> alterReassignments(Map<String, Optional<List<Integer>>> targets) {
        moves.add(targets);
        return trouble.isPresent() ? Set.of() : targets.keySet();
    }

    @Override
    public Set<String> reassigning(Collection<String> partitions) {
        return reassigning ? Set.copyOf(partitions) : Set.of();
    }

    @Override
    public void growTo(String topic, int count) {
        partitionCount = count;
        fail();
    }

    @Override
    public Map<String, Long> logStartOffsets(Collection<String> partitions) {
        return partitions.stream().collect(Collectors.toMap(name -> name, name -> logStarts.getOrDefault(name, 0L)));
    }

    @Override
    public Map<String, Long> highWatermarks(Collection<String> partitions) {
        return partitions.stream().collect(Collectors.toMap(name -> name, name -> 100L));
    }

    @Override
    public void deleteRecords(Map<String, Long> beforeOffsets) {
        logStarts.putAll(ignoresChanges ? Map.of() : beforeOffsets);
        fail();
    }

    @Override
    public void electPreferred(String key) {
        elections.add("preferred " + key);
        fail();
    }

    @Override
    public int electFirst(Map<String, List<Integer>> orders) {
        rounds.add(orders);
        return trouble.isPresent() ? 0 : orders.size();
    }

    @Override
    public void electUnclean(String key) {
        elections.add("unclean " + key);
        fail();
    }

    @Override
    public Map<String, String> settings(SettingsOwner owner) {
        return Map.copyOf(settings.getOrDefault(owner, Map.of()));
    }

    @Override
    public void change(SettingsOwner owner, Map<String, Optional<String>> changes) {
        if (ignoresChanges) {
            return;
        }
        Map<String, String> own = settings.computeIfAbsent(owner, one -> new HashMap<>());
        changes.forEach((name, value) -> value.ifPresentOrElse(v -> own.put(name, v), () -> own.remove(name)));
        fail();
    }

    @Override
    public ReplicaSizes sizes(String key, List<Integer> brokers) {
        return sizes;
    }

    @Override
    public List<LogDirState> logDirs(int broker) {
        return logDirs;
    }

    @Override
    public Set<String> moveReplicas(int broker, Map<String, String> paths) {
        logDirMoves.add(paths);
        return trouble.isPresent() ? Set.of() : paths.keySet();
    }

    @Override
    public Optional<String> finalizeLatest() {
        boolean raised = !finalized;
        finalized = true;
        return raised ? Optional.of("finalized") : Optional.empty();
    }
}
