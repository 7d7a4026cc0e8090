package io.sunder.histories.check.graph;

import io.sunder.histories.check.graph.CycleFinder.CycleStep;
import io.sunder.histories.check.graph.Graph.EdgeKind;
import it.unimi.dsi.fastutil.ints.IntArrayFIFOQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds short cycles in a strongly connected component by breadth-first search from its nodes. A search that has
 * started always completes, so there is always a result: the shortest cycle through its start node. Further nodes are
 * tried while the budget lasts. In components of up to a few thousand edges it covers all nodes, and the result is a
 * shortest cycle.
 */
public final class CycleFinder {
    /** One edge of a cycle, between two real nodes. The label is 0 if the step passes through waypoints. */
    public record CycleStep(int from, int to, EdgeKind kind, int label) {}

    /** Number of edges to visit in one component before the shortest cycle found so far is accepted. */
    private static final long BUDGET = 2_000_000;

    private static final int MIN_CYCLE_LENGTH = 2;

    private final Graph graph;
    private final PathSearch search;

    public CycleFinder(Graph graph) {
        this.graph = graph;
        this.search = new PathSearch(graph);
    }

    /** Returns a short cycle in a component that is strongly connected by the given {@linkplain EdgeKind#set kinds}. */
    public List<CycleStep> shortest(int[] component, int kinds) {
        search.restrictTo(component);
        long visitedAtStart = search.visitedEdges();
        List<CycleStep> best = List.of();
        for (int node : component) {
            boolean enough = !best.isEmpty()
                    && (search.visitedEdges() - visitedAtStart > BUDGET || best.size() <= MIN_CYCLE_LENGTH);
            if (node >= graph.real() || enough) {
                break;
            }
            int fewerThan = best.isEmpty() ? Integer.MAX_VALUE : best.size();
            Optional<List<CycleStep>> cycle = search.path(node, node, kinds, fewerThan);
            if (cycle.isPresent()) {
                best = cycle.get();
            }
        }
        return best;
    }

    /**
     * Returns a short cycle with exactly one edge of the kind {@code once}, and otherwise only {@code otherKinds}. In a
     * large component, an empty result may only mean that the budget ran out.
     */
    public Optional<List<CycleStep>> shortestWithOne(EdgeKind once, int[] component, int otherKinds) {
        search.restrictTo(component);
        long visitedAtStart = search.visitedEdges();
        List<CycleStep> best = List.of();
        for (int node : component) {
            for (int edge = graph.first(node); edge < graph.end(node); edge++) {
                if (search.visitedEdges() - visitedAtStart > BUDGET || best.size() == MIN_CYCLE_LENGTH) {
                    return Optional.of(best).filter(steps -> !steps.isEmpty());
                }
                if (graph.kind(edge) == once && search.inside(graph.target(edge))) {
                    CycleStep first = new CycleStep(node, graph.target(edge), once, graph.label(edge));
                    int fewerThan = best.isEmpty() ? Integer.MAX_VALUE : best.size() - 1;
                    Optional<List<CycleStep>> rest = search.path(first.to(), node, otherKinds, fewerThan);
                    if (rest.isPresent()) {
                        best = joined(first, rest.get());
                    }
                }
            }
        }
        return Optional.of(best).filter(steps -> !steps.isEmpty());
    }

    private static List<CycleStep> joined(CycleStep first, List<CycleStep> rest) {
        List<CycleStep> steps = new ArrayList<>(rest.size() + 1);
        steps.add(first);
        steps.addAll(rest);
        return steps;
    }

    /**
     * A 0-1 breadth-first search that counts only real nodes: an edge into a waypoint costs nothing and is followed
     * first. The arrays are reused, so that many small searches in a large graph stay cheap.
     */
    private static final class PathSearch {
        private final Graph graph;
        private final int[] distance;
        private final int[] edgeInto;
        private final int[] nodeBefore;
        private final int[] seenIn;
        private final int[] doneIn;
        private final int[] memberOf;
        private int members;
        private final IntArrayFIFOQueue queue = new IntArrayFIFOQueue();
        private int search;
        private long visitedEdges;

        PathSearch(Graph graph) {
            this.graph = graph;
            distance = new int[graph.nodes()];
            edgeInto = new int[graph.nodes()];
            nodeBefore = new int[graph.nodes()];
            seenIn = new int[graph.nodes()];
            doneIn = new int[graph.nodes()];
            memberOf = new int[graph.nodes()];
        }

        /** Restricts the following searches to these nodes. */
        void restrictTo(int[] nodes) {
            members++;
            for (int node : nodes) {
                memberOf[node] = members;
            }
        }

        boolean inside(int node) {
            return memberOf[node] == members;
        }

        /** Returns the number of edges visited by all searches so far. */
        long visitedEdges() {
            return visitedEdges;
        }

        /**
         * Returns the shortest path between two real nodes, or the shortest cycle if they are the same node.
         *
         * @param fewerThan exclusive upper bound for the number of steps
         */
        Optional<List<CycleStep>> path(int start, int goal, int kinds, int fewerThan) {
            search++;
            queue.clear();
            reach(start, 0, -1, -1);
            queue.enqueue(start);
            while (!queue.isEmpty()) {
                int node = queue.dequeueInt();
                if (doneIn[node] == search) {
                    continue;
                }
                doneIn[node] = search;
                if (distance[node] + 1 >= fewerThan) {
                    break;
                }
                int last = relaxEdges(node, goal, kinds);
                if (last >= 0) {
                    return Optional.of(steps(start, node, last));
                }
            }
            return Optional.empty();
        }

        /** Relaxes the edges of a node. Returns the edge that leads to the goal, or -1. */
        private int relaxEdges(int node, int goal, int kinds) {
            for (int edge = graph.first(node); edge < graph.end(node); edge++) {
                visitedEdges++;
                int target = graph.target(edge);
                if (!graph.isOf(edge, kinds) || !inside(target)) {
                    continue;
                }
                if (target == goal) {
                    return edge;
                }
                int cost = target < graph.real() ? 1 : 0;
                int length = distance[node] + cost;
                if (seenIn[target] != search || (doneIn[target] != search && length < distance[target])) {
                    reach(target, length, edge, node);
                    if (cost == 0) {
                        queue.enqueueFirst(target);
                    } else {
                        queue.enqueue(target);
                    }
                }
            }
            return -1;
        }

        private void reach(int node, int length, int edge, int from) {
            seenIn[node] = search;
            distance[node] = length;
            edgeInto[node] = edge;
            nodeBefore[node] = from;
        }

        private List<CycleStep> steps(int start, int lastNode, int lastEdge) {
            List<CycleStep> steps = new ArrayList<>();
            int edge = lastEdge;
            int node = lastNode;
            while (true) {
                int to = graph.target(edge);
                EdgeKind kind = graph.kind(edge);
                int label = node < graph.real() ? graph.label(edge) : 0;
                while (node >= graph.real()) {
                    node = nodeBefore[node];
                }
                steps.add(new CycleStep(node, to, kind, label));
                if (node == start) {
                    Collections.reverse(steps);
                    return steps;
                }
                edge = edgeInto[node];
                node = nodeBefore[node];
            }
        }
    }
}
