package dev.millrace.console.layout;

import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;

/** Keeps the layouts of the latest shapes. The layout library loads with the first one. Any thread. */
public final class Layouts {

    private static final int CACHED_MAX = 32;

    private final Cache<Shape, Layout> cached = new LRUCache<>(CACHED_MAX);

    public synchronized Layout of(Shape shape) {
        Layout layout = cached.get(shape);
        if (layout == null) {
            layout = LayeredLayout.of(shape);
            cached.put(shape, layout);
        }
        return layout;
    }
}
