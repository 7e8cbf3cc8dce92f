package dev.millrace.console.layout;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.pipeline.code.JobClassLoader;
import java.io.File;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the layouts of the latest shapes. The algorithm loads with the first one. Any thread. */
public final class Layouts {
    private static final Logger LOG = LoggerFactory.getLogger(Layouts.class);
    private static final int CACHED_MAX = 32;

    private final Cache<Shape, Layout> cached = new LRUCache<>(CACHED_MAX);
    private @Nullable LayoutAlgorithm algorithm;

    /** Starts to load the algorithm, which takes half a second, while the first page waits for its graph. */
    public void loadInBackground() {
        var thread = new Thread(this::warmUp, "millrace-console-layout");
        thread.setDaemon(true);
        thread.start();
    }

    private void warmUp() {
        var node = new Shape.Size(1, 1);
        try {
            of(new Shape(List.of(node, node), List.of(new Shape.Edge(0, 1))));
        } catch (RequestRefusedException e) {
            LOG.debug("The page will report the missing layout: error={}", e.getMessage());
        }
    }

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

    /** Looks on the class path and in the folder, whose jars stay open. */
    private static LayoutAlgorithm load(File folder) {
        File[] jars = folder.listFiles((parent, name) -> name.endsWith(".jar"));
        ClassLoader loader = JobClassLoader.of(
                jars == null ? List.of() : Stream.of(jars).map(File::toPath).toList());
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return ServiceLoader.load(LayoutAlgorithm.class, loader)
                    .findFirst()
                    .orElseThrow(() -> new RequestRefusedException(
                            500, folder + " lacks the jars that draw graphs: unpack or build Millrace again"));
        }
    }
}
