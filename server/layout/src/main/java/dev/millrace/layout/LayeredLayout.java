package dev.millrace.layout;

import dev.millrace.console.layout.Layout;
import dev.millrace.console.layout.Layout.Point;
import dev.millrace.console.layout.LayoutAlgorithm;
import dev.millrace.console.layout.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.elk.alg.layered.LayeredLayoutProvider;
import org.eclipse.elk.alg.layered.options.FixedAlignment;
import org.eclipse.elk.alg.layered.options.LayeredMetaDataProvider;
import org.eclipse.elk.alg.layered.options.LayeredOptions;
import org.eclipse.elk.alg.layered.options.OrderingStrategy;
import org.eclipse.elk.core.data.LayoutMetaDataService;
import org.eclipse.elk.core.math.ElkPadding;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.options.EdgeRouting;
import org.eclipse.elk.core.util.NullElkProgressMonitor;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkEdgeSection;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.util.ElkGraphUtil;

/** Arranges a graph in layers from left to right, with the Eclipse Layout Kernel. One thread at a time. */
public final class LayeredLayout implements LayoutAlgorithm {

    private static final double LAYER_GAP = 44;
    private static final double NODE_GAP = 12;

    /** Room for the outline of a focused node. */
    private static final double PADDING = 6;

    /** With more edges beyond one for each node, keeping the order of the shape can take half a minute. */
    private static final int EXTRA_EDGES_MAX = 100;

    static {
        LayoutMetaDataService.getInstance().registerLayoutMetaDataProviders(new LayeredMetaDataProvider());
    }

    @Override
    public Layout arrange(Shape shape) {
        ElkNode graph = emptyGraph();
        if (isTangled(shape)) {
            graph.setProperty(LayeredOptions.CONSIDER_MODEL_ORDER_STRATEGY, OrderingStrategy.NONE);
            graph.setProperty(LayeredOptions.THOROUGHNESS, 1);
        }
        List<ElkNode> nodes = new ArrayList<>();
        for (Shape.Size size : shape.nodes()) {
            ElkNode node = ElkGraphUtil.createNode(graph);
            node.setDimensions(size.width(), size.height());
            nodes.add(node);
        }
        List<ElkEdge> edges = shape.edges().stream()
                .map(edge -> ElkGraphUtil.createSimpleEdge(nodes.get(edge.from()), nodes.get(edge.to())))
                .toList();
        new LayeredLayoutProvider().layout(graph, new NullElkProgressMonitor());
        return new Layout(
                (int) Math.ceil(graph.getWidth()),
                (int) Math.ceil(graph.getHeight()),
                nodes.stream().map(node -> Point.of(node.getX(), node.getY())).toList(),
                edges.stream().map(edge -> points(edge.getSections().get(0))).toList());
    }

    private static boolean isTangled(Shape shape) {
        long connected = shape.edges().stream()
                .flatMap(edge -> Stream.of(edge.from(), edge.to()))
                .distinct()
                .count();
        return shape.edges().size() > connected + EXTRA_EDGES_MAX;
    }

    private static ElkNode emptyGraph() {
        ElkNode graph = ElkGraphUtil.createGraph();
        graph.setProperty(LayeredOptions.DIRECTION, Direction.RIGHT);
        graph.setProperty(LayeredOptions.EDGE_ROUTING, EdgeRouting.POLYLINE);
        graph.setProperty(LayeredOptions.PADDING, new ElkPadding(PADDING));
        graph.setProperty(LayeredOptions.SPACING_NODE_NODE, NODE_GAP);
        graph.setProperty(LayeredOptions.SPACING_NODE_NODE_BETWEEN_LAYERS, LAYER_GAP);
        graph.setProperty(LayeredOptions.NODE_PLACEMENT_BK_FIXED_ALIGNMENT, FixedAlignment.BALANCED);
        // Unconnected parts stand below each other, in the order of the shape.
        graph.setProperty(LayeredOptions.SEPARATE_CONNECTED_COMPONENTS, false);
        graph.setProperty(LayeredOptions.CONSIDER_MODEL_ORDER_STRATEGY, OrderingStrategy.NODES_AND_EDGES);
        return graph;
    }

    private static List<Point> points(ElkEdgeSection section) {
        List<Point> points = new ArrayList<>();
        points.add(Point.of(section.getStartX(), section.getStartY()));
        section.getBendPoints().forEach(bend -> points.add(Point.of(bend.getX(), bend.getY())));
        points.add(Point.of(section.getEndX(), section.getEndY()));
        return points;
    }
}
