package dev.millrace.console.layout;

import java.util.List;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;

/** Keeps the layouts of the latest shapes. The layout library loads with the first one. Any thread. */
public final class Layouts {

    private static final int CACHED_MAX = 32;

    private final Cache<Shape, Layout> cached = new LRUCache<>(CACHED_MAX);

    /** Starts to load the library, which takes half a second, while the first page waits for its graph. */
    public void loadInBackground() {
        var node = new Shape.Size(1, 1);
        var thread = new Thread(
                () -> of(new Shape(List.of(node, node), List.of(new Shape.Edge(0, 1)))), "millrace-console-layout");
        thread.setDaemon(true);
        thread.start();
    }

    public synchronized Layout of(Shape shape) {
        Layout layout = cached.get(shape);
        if (layout == null) {
            layout = LayeredLayout.of(shape);
            cached.put(shape, layout);
        }
        return layout;
    }
}
