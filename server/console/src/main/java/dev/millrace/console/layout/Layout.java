package dev.millrace.console.layout;

import java.util.List;

/**
 * The positions of a {@link Shape}'s nodes and edges, in the same order and in pixels.
 *
 * @param nodes the upper left corners
 * @param edges the points of each edge, from its start to its end
 */
public record Layout(int width, int height, List<Point> nodes, List<List<Point>> edges) {

    public record Point(int x, int y) {

        public static Point of(double x, double y) {
            return new Point((int) Math.round(x), (int) Math.round(y));
        }
    }
}
