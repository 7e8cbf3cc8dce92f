package dev.millrace.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.console.layout.Layout;
import dev.millrace.console.layout.Layout.Point;
import dev.millrace.console.layout.Layouts;
import dev.millrace.console.layout.Shape;
import dev.millrace.console.layout.Shape.Edge;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LayeredLayoutTest {

    private final Layouts layouts = new Layouts();

    private static Shape shape(int nodes, Edge... edges) {
        return new Shape(Collections.nCopies(nodes, new Shape.Size(100, 40)), List.of(edges));
    }

    @Test
    void an_edge_leads_from_the_right_side_of_a_node_to_the_left_side_of_the_next() {
        Layout layout = layouts.of(shape(2, new Edge(1, 0)));

        Point from = layout.nodes().get(1);
        Point to = layout.nodes().get(0);
        assertThat(to.x()).isGreaterThan(from.x() + 100);
        assertThat(layout.edges().get(0))
                .containsExactly(new Point(from.x() + 100, from.y() + 20), new Point(to.x(), to.y() + 20));
    }

    @Test
    void unconnected_parts_keep_their_order_from_top_to_bottom() {
        Layout layout = layouts.of(shape(6, new Edge(0, 1), new Edge(2, 3), new Edge(4, 5)));

        assertThat(layout.nodes()).extracting(Point::y).isSorted();
    }

    @Test
    void takes_cycles_loops_and_an_empty_graph() {
        assertThat(layouts.of(shape(2, new Edge(0, 1), new Edge(1, 0), new Edge(1, 1)))
                        .edges())
                .hasSize(3);
        assertThat(layouts.of(shape(0)).nodes()).isEmpty();
    }

    @Test
    void arranges_a_tangled_graph() {
        var random = new Random(1);
        Edge[] edges = Stream.generate(() -> new Edge(random.nextInt(30), random.nextInt(30)))
                .limit(600)
                .toArray(Edge[]::new);

        assertThat(layouts.of(shape(30, edges)).nodes()).hasSize(30).doesNotHaveDuplicates();
    }

    @Test
    void equal_shapes_share_a_layout() {
        assertThat(layouts.of(shape(1))).isSameAs(layouts.of(shape(1)));
    }

    @Test
    void refuses_a_large_graph_and_an_edge_without_a_node() {
        assertThatThrownBy(() -> shape(Shape.NODES_MAX + 1)).hasMessageContaining("at most 300 nodes");
        assertThatThrownBy(() -> shape(1, new Edge(0, 1))).hasMessageContaining("does not have");
    }
}
