package dev.millrace.console.layout;

import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.pipeline.code.JarFolder;
import java.io.File;
import java.util.List;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.jspecify.annotations.Nullable;

/** Keeps the layouts of the latest shapes. The algorithm loads with the first one. Any thread. */
public final class Layouts {
    private static final int CACHED_MAX = 32;

    private final Cache<Shape, Layout> cached = new LRUCache<>(CACHED_MAX);
    private @Nullable LayoutAlgorithm algorithm;

    public synchronized Layout of(Shape shape) {
        Layout layout = cached.get(shape);
        if (layout == null) {
            if (algorithm == null) {
                algorithm = load(new File(System.getProperty("millrace.layout", "lib/layout")));
            }
            layout = algorithm.arrange(shape);
            cached.put(shape, layout);
        }
        return layout;
    }

    /** Loads the algorithm, and the classes that it uses for a simple graph. */
    public void preload() {
        var size = new Shape.Size(1, 1);
        of(new Shape(List.of(size, size), List.of(new Shape.Edge(0, 1))));
    }

    private static LayoutAlgorithm load(File folder) {
        return JarFolder.load(folder, LayoutAlgorithm.class)
                .orElseThrow(() -> new RequestRefusedException(
                        500, folder + " lacks the jars that draw graphs: unpack or build Millrace again"));
    }
}
