package dev.millrace.connect.plugin;

import dev.millrace.rows.contract.Library;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Loads the classes of a plugin location: its own first, except those that {@link SharedClasses} shares. Kafka's classes that
 * the worker lacks come from {@link KafkaRuntime}.
 */
final class PluginClassLoader extends ExitGuardClassLoader implements Library.Loader {

    private static final String SERVICES = "META-INF/services/";

    static {
        registerAsParallelCapable();
    }

    private final Path location;
    private final KafkaRuntime kafkaRuntime;
    private final AtomicInteger fetches = new AtomicInteger();
    private volatile boolean hasLibraries;

    PluginClassLoader(Path location, List<URL> urls, ClassLoader parent, KafkaRuntime kafkaRuntime) {
        super(location.toString(), urls, parent);
        this.location = location;
        this.kafkaRuntime = kafkaRuntime;
    }

    Path location() {
        return location;
    }

    /** Adds archives behind the location's own. */
    void append(List<URL> archives) {
        archives.forEach(this::addURL);
    }

    @Override
    public void add(Library library) throws IOException {
        fetches.incrementAndGet();
        try {
            FetchedLibraries.OF_PROCESS.add(library);
            hasLibraries = true;
        } finally {
            fetches.decrementAndGet();
        }
    }

    @Override
    public void addToPlugin(Library library) throws IOException {
        fetches.incrementAndGet();
        try {
            addURL(FetchedLibraries.OF_PROCESS.fetch(library));
        } finally {
            fetches.decrementAndGet();
        }
    }

    boolean awaitsLibrary() {
        return fetches.get() > 0;
    }

    /** Returns a loader of the same classes that lists only this location's resources, without a search of the class path. */
    ClassLoader withOwnResources() {
        return new ClassLoader(this) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return PluginClassLoader.this.findResources(name);
            }
        };
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded == null) {
                loaded = loadFirst(name);
            }
            if (resolve) {
                resolveClass(loaded);
            }
            return loaded;
        }
    }

    private Class<?> loadFirst(String name) throws ClassNotFoundException {
        if (SharedClasses.isShared(name)) {
            return loadShared(name);
        }
        if (SharedClasses.mayBeOfTheJdk(name)) {
            try {
                return getPlatformClassLoader().loadClass(name);
            } catch (ClassNotFoundException notOfTheJdk) {
                return loadOwnFirst(name);
            }
        }
        return loadOwnFirst(name);
    }

    /**
     * Loads a shared class. The plugin's own copy is the last resort, since it belongs to another release than the worker's
     * clients.
     */
    private Class<?> loadShared(String name) throws ClassNotFoundException {
        try {
            return kafkaRuntime.loadFor(name);
        } catch (ClassNotFoundException notShared) {
            return findClass(name);
        }
    }

    private Class<?> loadOwnFirst(String name) throws ClassNotFoundException {
        try {
            return findClass(name);
        } catch (ClassNotFoundException notBrought) {
            boolean isFetched =
                    hasLibraries && FetchedLibraries.OF_PROCESS.findResource(name.replace('.', '/') + ".class") != null;
            return isFetched ? FetchedLibraries.OF_PROCESS.loadClass(name) : kafkaRuntime.loadFor(name);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = findResource(name);
        return own != null ? own : super.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> resources = new ArrayList<>(Collections.list(findResources(name)));
        if (!isServiceOfOwnType(name)) {
            resources.addAll(Collections.list(getParent().getResources(name)));
        }
        return Collections.enumeration(resources);
    }

    /** The worker's providers implement the worker's copy of a type, such as Jackson's Module, and fail the plugin's look-up. */
    private boolean isServiceOfOwnType(String resource) {
        if (!resource.startsWith(SERVICES)) {
            return false;
        }
        String type = resource.substring(SERVICES.length());
        return !SharedClasses.isShared(type) && findResource(type.replace('.', '/') + ".class") != null;
    }
}
