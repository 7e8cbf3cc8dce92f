package dev.millrace.console.layout;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.worker.RequestRefusedException;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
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

    /** Looks on the class path and in the folder, whose jars stay open. */
    private static LayoutAlgorithm load(File folder) {
        File[] jars = folder.listFiles((parent, name) -> name.endsWith(".jar"));
        var loader = new URLClassLoader(
                Stream.of(jars == null ? new File[0] : jars).map(Layouts::url).toArray(URL[]::new),
                Layouts.class.getClassLoader());
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return ServiceLoader.load(LayoutAlgorithm.class, loader)
                    .findFirst()
                    .orElseThrow(() -> new RequestRefusedException(
                            500, folder + " lacks the jars that draw graphs: unpack or build Millrace again"));
        }
    }

    private static URL url(File jar) {
        try {
            return jar.toURI().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("No local file: " + jar, e);
        }
    }
}
