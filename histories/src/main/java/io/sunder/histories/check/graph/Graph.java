package io.sunder.histories.check.graph;

import it.unimi.dsi.fastutil.ints.Int2ObjectMap;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayFIFOQueue;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A directed graph with twelve bytes per edge and four per node. Nodes are numbered from 0. The real ones are followed
 * by waypoints, which let a few edges represent many: a path through waypoints between two real nodes is one step.
 */
public final class Graph {
    /** A step from a real node, with the label of its last edge. */
    public record Step(int from, int to, int label) {}

    private static final int NONE = -1;

    /** Number of edges to visit in one component before the shortest cycle found so far is accepted. */
    private static final long BUDGET = 2_000_000;

    private final int real;
    /** The edges of a node are a linked list, the latest first. */
    private final int[] first;

    private final IntArrayList next = new IntArrayList();
    private final IntArrayList targets = new IntArrayList();
    private final IntArrayList labels = new IntArrayList();
    private long visitedEdges;

    public Graph(int real, int waypoints) {
        this.real = real;
        this.first = new int[real + waypoints];
        Arrays.fill(first, NONE);
    }

    /** Adds an edge between two different nodes, with a label by which the caller can look up its cause. */
    public void add(int from, int to, int label) {
        next.add(first[from]);
        first[from] = targets.size();
        targets.add(to);
        labels.add(label);
    }

    /**
     * Returns the strongly connected components with at least two nodes. Each is sorted, and they are ordered by their
     * first node. This is Tarjan's algorithm ("Depth-first search and linear graph algorithms", 1972), with an explicit
     * stack, because recursion would overflow on a path of a million nodes.
     */
    public List<int[]> components() {
        List<int[]> found = new ArrayList<>();
        int[] cursor = first.clone();
        // A node's position among the open ones, from 1, or 0 before its visit.
        int[] number = new int[first.length];
        int[] lowest = new int[first.length];
        IntArrayList path = new IntArrayList();
        IntArrayList open = new IntArrayList();
        for (int root = 0; root < real; root++) {
            if (number[root] == 0) {
                path.push(root);
            }
            while (!path.isEmpty()) {
                int node = path.topInt();
                if (number[node] == 0) {
                    open.push(node);
                    number[node] = open.size();
                    lowest[node] = open.size();
                }
                int edge = cursor[node];
                if (edge == NONE) {
                    path.popInt();
                    if (lowest[node] == number[node]) {
                        close(open, number[node] - 1, lowest, found);
                    }
                } else if (number[targets.getInt(edge)] == 0) {
                    path.push(targets.getInt(edge));
                } else {
                    lowest[node] = Math.min(lowest[node], lowest[targets.getInt(edge)]);
                    cursor[node] = next.getInt(edge);
                }
            }
        }
        found.sort(Comparator.comparingInt(component -> component[0]));
        return found;
    }

    /**
     * Removes the open nodes from a position on, which form a component. Their low-link values become the maximum, so
     * that later edges to them have no effect.
     */
    private static void close(IntArrayList open, int from, int[] lowest, List<int[]> found) {
        for (int i = from; i < open.size(); i++) {
            lowest[open.getInt(i)] = Integer.MAX_VALUE;
        }
        if (open.size() - from > 1) {
            found.add(open.subList(from, open.size()).intStream().sorted().toArray());
        }
        open.size(from);
    }

    /** Returns a short cycle in a component. It is a shortest one if the component has up to a few thousand edges. */
    public List<Step> shortCycle(int[] component) {
        visitedEdges = 0;
        List<Step> best = shortestThrough(component[0], component);
        for (int i = 1; i < component.length && component[i] < real && best.size() > 2 && visitedEdges < BUDGET; i++) {
            List<Step> other = shortestThrough(component[i], component);
            best = other.size() < best.size() ? other : best;
        }
        return best;
    }

    /** Searches breadth first. A waypoint adds nothing to the length, so it is visited before all real nodes. */
    private List<Step> shortestThrough(int start, int[] component) {
        Int2ObjectMap<Step> stepInto = new Int2ObjectOpenHashMap<>();
        IntArrayFIFOQueue queue = new IntArrayFIFOQueue();
        queue.enqueue(start);
        while (!stepInto.containsKey(start)) {
            int node = queue.dequeueInt();
            int from = node < real ? node : stepInto.get(node).from;
            for (int edge = first[node]; edge != NONE; edge = next.getInt(edge)) {
                visitedEdges++;
                int target = targets.getInt(edge);
                if (!stepInto.containsKey(target) && Arrays.binarySearch(component, target) >= 0) {
                    stepInto.put(target, new Step(from, target, labels.getInt(edge)));
                    if (target < real) {
                        queue.enqueue(target);
                    } else {
                        queue.enqueueFirst(target);
                    }
                }
            }
        }
        List<Step> cycle = new ArrayList<>(List.of(stepInto.get(start)));
        for (int node = cycle.get(0).from; node != start; node = stepInto.get(node).from) {
            cycle.add(stepInto.get(node));
        }
        Collections.reverse(cycle);
        return cycle;
    }
}
