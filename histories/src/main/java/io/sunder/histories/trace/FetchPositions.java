package io.sunder.histories.trace;

import io.sunder.histories.trace.FetchApi.Position;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The positions of a fetch session (KIP-227), as an immutable list with one position for each partition. The lists of
 * consecutive requests share their unchanged positions, and their index by partition.
 */
public final class FetchPositions extends AbstractList<Position> implements RandomAccess {
    /** A list up to this size is searched without an index. */
    private static final int MAX_SEARCHED = 8;

    private final Position[] positions;
    private @Nullable Map<String, Integer> index;

    /**
     * The difference between two lists.
     *
     * @param changed the positions that replace others, followed by those that are appended
     * @param forgotten the partitions that are removed first
     */
    public record Increment(List<Position> changed, List<String> forgotten) {}

    private FetchPositions(Position[] positions, @Nullable Map<String, Integer> index) {
        this.positions = positions;
        this.index = index;
    }

    /** Returns the list itself if it is of this type, and otherwise a copy. */
    public static FetchPositions of(List<Position> positions) {
        return positions instanceof FetchPositions same
                ? same
                : new FetchPositions(positions.toArray(Position[]::new), null);
    }

    @Override
    public Position get(int i) {
        return positions[i];
    }

    @Override
    public int size() {
        return positions.length;
    }

    /** Returns the position in a partition, if the session has one. */
    public Optional<Position> find(String partition) {
        int i = slot(partition);
        return i < 0 ? Optional.empty() : Optional.of(positions[i]);
    }

    private int slot(String partition) {
        if (positions.length <= MAX_SEARCHED) {
            for (int i = 0; i < positions.length; i++) {
                if (positions[i].partition().equals(partition)) {
                    return i;
                }
            }
            return -1;
        }
        if (index == null) {
            Map<String, Integer> slots = new HashMap<>(2 * positions.length);
            for (int i = 0; i < positions.length; i++) {
                slots.putIfAbsent(positions[i].partition(), i);
            }
            index = slots;
        }
        return index.getOrDefault(partition, -1);
    }

    /**
     * Returns the positions after an incremental request. A partition that is both forgotten and changed moves to the
     * end.
     */
    public FetchPositions after(List<Position> changed, List<String> forgotten) {
        Position[] next = Arrays.copyOf(positions, positions.length + changed.size());
        int size = positions.length;
        for (String partition : forgotten) {
            int i = slot(partition);
            if (i >= 0) {
                next[i] = null;
            }
        }
        for (Position position : changed) {
            int i = slot(position.partition());
            next[i >= 0 && next[i] != null ? i : size++] = position;
        }
        if (forgotten.isEmpty()) {
            return new FetchPositions(Arrays.copyOf(next, size), size == positions.length ? index : null);
        }
        int kept = 0;
        for (int i = 0; i < size; i++) {
            next[kept] = next[i];
            kept += next[i] == null ? 0 : 1;
        }
        return new FetchPositions(Arrays.copyOf(next, kept), null);
    }

    /** Returns the increment {@link #after} which an earlier list equals this one. */
    public Increment since(FetchPositions earlier) {
        List<Position> changed = new ArrayList<>();
        List<String> forgotten = new ArrayList<>();
        int next = 0;
        for (Position before : earlier.positions) {
            if (next == positions.length || !positions[next].partition().equals(before.partition())) {
                forgotten.add(before.partition());
            } else if (!positions[next++].equals(before)) {
                changed.add(positions[next - 1]);
            }
        }
        changed.addAll(subList(next, positions.length));
        return new Increment(changed, forgotten);
    }
}
