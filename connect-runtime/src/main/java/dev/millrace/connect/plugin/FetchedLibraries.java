package dev.millrace.connect.plugin;

import dev.millrace.rows.contract.Library;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.ServiceLoader;
import java.util.Set;

/** Loads each fetched library once for the process. Two copies of an embedded database would not see each other's file locks. Thread-safe. */
public final class FetchedLibraries extends URLClassLoader {
    /** The service that finds or downloads a jar, and checks it. */
    public interface Fetcher {
        /** @throws IOException with the cause and the remedy in one line */
        Path fetch(Library library) throws IOException;
    }

    static final FetchedLibraries OF_PROCESS = new FetchedLibraries();

    private final Set<Library> added = new HashSet<>();

    private FetchedLibraries() {
        super("libraries", new URL[0], FetchedLibraries.class.getClassLoader());
    }

    /** Returns whether a plugin is waiting for a library. */
    public static boolean areAwaitedBy(Plugin plugin) {
        return plugin.loader() instanceof PluginClassLoader loader && loader.awaitsLibrary();
    }

    void add(Library library) throws IOException {
        synchronized (added) {
            if (!added.contains(library)) {
                Fetcher fetcher = ServiceLoader.load(Fetcher.class, getParent())
                        .findFirst()
                        .orElseThrow(() -> new IOException(
                                "put the jar of " + library.coordinates() + " into the plugin's folder"));
                addURL(fetcher.fetch(library).toUri().toURL());
                added.add(library);
            }
        }
    }
}
