package io.sunder.histories.check.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.check.graph.Graph.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares components and cycles with a brute-force search of all paths. */
class GraphTest {

    private static final int FAR = 1_000;
    private static final int GRAPHS = 300;

    private record Edge(int from, int to) {}

    private static Graph graph(int real, int waypoints, List<Edge> edges) {
        Graph graph = new Graph(real, waypoints);
        edges.forEach(edge -> graph.add(edge.from, edge.to, edge.from));
        return graph;
    }

    private static List<Edge> random(int nodes, int edges, Random random) {
        List<Edge> drawn = new ArrayList<>();
        while (drawn.size() < edges) {
            int from = random.nextInt(nodes);
            int to = random.nextInt(nodes);
            if (from != to) {
                drawn.add(new Edge(from, to));
            }
        }
        return drawn;
    }

    /** Returns the lengths of the shortest non-empty paths (Floyd-Warshall). */
    private static int[][] distances(int nodes, List<Edge> edges) {
        int[][] far = new int[nodes][nodes];
        for (int[] row : far) {
            Arrays.fill(row, FAR);
        }
        edges.forEach(edge -> far[edge.from][edge.to] = 1);
        for (int over = 0; over < nodes; over++) {
            for (int from = 0; from < nodes; from++) {
                for (int to = 0; to < nodes; to++) {
                    far[from][to] = Math.min(far[from][to], far[from][over] + far[over][to]);
                }
            }
        }
        return far;
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 12, 25})
    void agreesWithASearchOfAllPaths(int nodes) {
        for (int seed = 0; seed < GRAPHS; seed++) {
            Random random = new Random(seed);
            List<Edge> edges = random(nodes, nodes + random.nextInt(nodes), random);
            Graph graph = graph(nodes, 0, edges);

            agree(graph, distances(nodes, edges), "seed " + seed);
        }
    }

    private static void agree(Graph graph, int[][] far, String seed) {
        int[] component = new int[far.length];
        int number = 0;
        for (int[] found : graph.components()) {
            number++;
            int shortest = FAR;
            for (int node : found) {
                component[node] = number;
                shortest = Math.min(shortest, far[node][node]);
            }
            List<Step> cycle = graph.shortCycle(found);
            assertEquals(shortest, cycle.size(), seed);
            assertCycle(cycle, seed);
        }
        for (int a = 0; a < far.length; a++) {
            for (int b = 0; b < far.length; b++) {
                boolean together = a != b && component[a] != 0 && component[a] == component[b];
                assertEquals(a != b && far[a][b] < FAR && far[b][a] < FAR, together, seed + ": " + a + " and " + b);
            }
        }
    }

    private static void assertCycle(List<Step> cycle, String seed) {
        for (int i = 0; i < cycle.size(); i++) {
            assertEquals(cycle.get(i).to(), cycle.get((i + 1) % cycle.size()).from(), seed);
            assertEquals(cycle.get(i).from(), cycle.get(i).label(), seed);
        }
    }

    /** The cycle from 0 through waypoints 3 and 4 to 2 and back has two steps; the cycle through node 1 has three. */
    @Test
    void waypointsDoNotAddToTheLength() {
        List<Edge> edges =
                List.of(new Edge(0, 1), new Edge(1, 2), new Edge(2, 0), new Edge(0, 3), new Edge(3, 4), new Edge(4, 2));
        Graph graph = graph(3, 2, edges);
        List<int[]> components = graph.components();
        assertEquals(1, components.size());
        assertEquals(List.of(new Step(0, 2, 4), new Step(2, 0, 2)), graph.shortCycle(components.get(0)));
    }

    @Test
    void aLongPathDoesNotOverflowTheStack() {
        int nodes = 200_000;
        Graph graph = new Graph(nodes, 0);
        for (int node = 0; node < nodes; node++) {
            graph.add(node, (node + 1) % nodes, node);
        }
        List<int[]> components = graph.components();
        assertEquals(1, components.size());
        assertEquals(nodes, components.get(0).length);
        assertEquals(nodes, graph.shortCycle(components.get(0)).size());
    }
}
