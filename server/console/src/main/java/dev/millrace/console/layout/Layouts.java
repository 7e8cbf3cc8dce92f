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
