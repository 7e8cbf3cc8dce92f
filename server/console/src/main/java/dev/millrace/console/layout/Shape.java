package dev.millrace.console.layout;

import java.util.List;

/**
 * The sizes of a graph's nodes, and its edges. It has no names, so graphs that differ only in their text share a layout.
 *
 * @param nodes in the preferred order from top to bottom
 */
public record Shape(List<Size> nodes, List<Edge> edges) {

    /** A larger graph takes seconds to lay out, and is too large to read. */
    public static final int NODES_MAX = 300;

    static final int EDGES_MAX = 600;

    /** A size in pixels. */
    public record Size(int width, int height) {}

    /** An edge between the nodes with these indexes. */
    public record Edge(int from, int to) {}

    /** @throws IllegalArgumentException when the graph is too large, or an edge has no node */
    public Shape {
        nodes = List.copyOf(nodes);
        edges = List.copyOf(edges);
        if (nodes.size() > NODES_MAX || edges.size() > EDGES_MAX) {
            throw new IllegalArgumentException(
                    "a graph has at most " + NODES_MAX + " nodes and " + EDGES_MAX + " edges");
        }
        for (Edge edge : edges) {
            if (Math.min(edge.from(), edge.to()) < 0 || Math.max(edge.from(), edge.to()) >= nodes.size()) {
                throw new IllegalArgumentException(edge + " names a node that the graph does not have");
            }
        }
    }
}
