package io.sunder.histories.check.graph;

import io.sunder.histories.check.graph.Graph.EdgeKind;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * A directed graph in compressed sparse row form: nine bytes per edge and four per node. Nodes are numbered from 0.
 * Those from {@link #real()} on are waypoints, which let a few edges represent many: a path from a real node through
 * waypoints to a real node counts as one edge. Each edge has a kind, and a label with which the caller can look up its
 * cause.
 */
public final class Graph {
    /** The reason why the source operation precedes the target operation. */
    public enum EdgeKind {
        /** The source wrote the version before the target's version. */
        WW(0),
        /** The source wrote a version that the target read. */
        WR(1),
        /** The same process performed the source before the target. */
        PROCESS(2),
        /** The source finished before the target started. */
        REALTIME(3),
        /** The source read the version before the one that the target wrote. */
        RW(4);

        private static final EdgeKind[] KINDS = values();

        private final byte code;

        EdgeKind(int code) {
            this.code = (byte) code;
        }

        static EdgeKind of(byte code) {
            return KINDS[code];
        }

        /** Returns the one-byte encoding of this kind. */
        byte code() {
            return code;
        }

        private int bit() {
            return 1 << code;
        }

        /** Returns a set of kinds as a bit mask. */
        public static int set(EdgeKind... kinds) {
            int set = 0;
            for (EdgeKind kind : kinds) {
                set |= kind.bit();
            }
            return set;
        }

        /** Returns whether a bit mask contains this kind. */
        public boolean in(int set) {
            return (set & bit()) != 0;
        }
    }

    /** Receives the edges of a graph. */
    public interface Edges {
        void add(int from, int to, EdgeKind kind, int label);
    }

    private final int real;
    private final int[] ends;
    private final int[] targets;
    private final int[] labels;
    private final byte[] kinds;

    private Graph(int real, int[] ends) {
        this.real = real;
        this.ends = ends;
        int edges = ends[ends.length - 1];
        targets = new int[edges];
        labels = new int[edges];
        kinds = new byte[edges];
    }

    /**
     * Builds a graph without a temporary copy of its edges, by generating them twice: to count and to store them.
     *
     * @param real number of real nodes
     * @param edges emits the same edges in the same order on each call
     * @throws IllegalStateException if there are more than 2^31 edges
     */
    public static Graph of(int real, int waypoints, Consumer<Edges> edges) {
        int[] next = new int[real + waypoints + 1];
        edges.accept((from, to, kind, label) -> next[from + 1]++);
        long total = 0;
        for (int node = 1; node < next.length; node++) {
            total += next[node];
            if (total > Integer.MAX_VALUE - 8) {
                throw new IllegalStateException("more than 2^31 edges between " + real + " operations");
            }
            next[node] = (int) total;
        }
        Graph graph = new Graph(real, next.clone());
        edges.accept((from, to, kind, label) -> {
            int edge = next[from]++;
            graph.targets[edge] = to;
            graph.labels[edge] = label;
            graph.kinds[edge] = kind.code();
        });
        return graph;
    }

    /** Returns the number of real nodes. */
    public int real() {
        return real;
    }

    /** Returns the number of nodes, including waypoints. */
    public int nodes() {
        return ends.length - 1;
    }

    int first(int node) {
        return ends[node];
    }

    /** Returns the index after the node's last edge. */
    int end(int node) {
        return ends[node + 1];
    }

    int target(int edge) {
        return targets[edge];
    }

    int label(int edge) {
        return labels[edge];
    }

    EdgeKind kind(int edge) {
        return EdgeKind.of(kinds[edge]);
    }

    boolean isOf(int edge, int kindSet) {
        return ((kindSet >> kinds[edge]) & 1) != 0;
    }

    /**
     * Finds strongly connected components with Tarjan's algorithm ("Depth-first search and linear graph algorithms",
     * 1972). It uses an explicit stack, because recursion would overflow on a path of a million nodes.
     */
    public static final class Components {
        private static final int UNSEEN = 0;
        /** The number of a node whose component is complete. It is the maximum, so it never lowers a low-link value. */
        private static final int CLOSED = Integer.MAX_VALUE;

        private final Graph graph;
        private final int kinds;
        private final BitSet within;
        private final int[] number;
        private final int[] lowest;
        private final int[] cursor;
        private final IntArrayList path = new IntArrayList();
        private final IntArrayList open = new IntArrayList();
        private final List<int[]> found = new ArrayList<>();
        private int counter;

        private Components(Graph graph, int kinds, BitSet within) {
            this.graph = graph;
            this.kinds = kinds;
            this.within = within;
            this.number = new int[graph.nodes()];
            this.lowest = new int[graph.nodes()];
            this.cursor = new int[graph.nodes()];
        }

        /**
         * Returns the components with at least two nodes. Each is sorted, and they are ordered by their first node.
         *
         * @param kinds the edge kinds to follow ({@link EdgeKind#set})
         * @param within the nodes to consider
         */
        public static List<int[]> of(Graph graph, int kinds, BitSet within) {
            Components components = new Components(graph, kinds, within);
            for (int node = within.nextSetBit(0); node >= 0; node = within.nextSetBit(node + 1)) {
                if (components.number[node] == UNSEEN) {
                    components.search(node);
                }
            }
            components.found.sort((a, b) -> Integer.compare(a[0], b[0]));
            return components.found;
        }

        private void search(int root) {
            enter(root);
            while (!path.isEmpty()) {
                int node = path.topInt();
                if (!step(node)) {
                    path.popInt();
                    if (!path.isEmpty()) {
                        int parent = path.topInt();
                        lowest[parent] = Math.min(lowest[parent], lowest[node]);
                    }
                    if (lowest[node] == number[node]) {
                        close(node);
                    }
                }
            }
        }

        private void enter(int node) {
            number[node] = ++counter;
            lowest[node] = counter;
            cursor[node] = graph.first(node);
            path.push(node);
            open.push(node);
        }

        /** Enters the next unvisited successor of a node, and returns whether there was one. */
        private boolean step(int node) {
            int end = graph.end(node);
            while (cursor[node] < end) {
                int edge = cursor[node]++;
                int target = graph.target(edge);
                if (!graph.isOf(edge, kinds) || !within.get(target)) {
                    continue;
                }
                if (number[target] == UNSEEN) {
                    enter(target);
                    return true;
                }
                lowest[node] = Math.min(lowest[node], number[target]);
            }
            return false;
        }

        private void close(int root) {
            int from = open.size();
            int node;
            do {
                node = open.getInt(--from);
                number[node] = CLOSED;
            } while (node != root);
            if (open.size() - from > 1) {
                int[] component = new int[open.size() - from];
                open.getElements(from, component, 0, component.length);
                Arrays.sort(component);
                found.add(component);
            }
            open.size(from);
        }
    }
}
