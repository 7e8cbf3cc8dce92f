package dev.millrace.connect.plugin;

import dev.millrace.rows.LibraryLoaders;
import dev.millrace.rows.contract.Library;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.Map;

/** Loads the fetched libraries of the program itself. Plugins don't see them, and may bring other versions. Thread-safe. */
public final class ProgramLibraries implements LibraryLoaders {

    private static final Map<Library, ClassLoader> LOADERS = new HashMap<>();

    @Override
    public ClassLoader loaderOf(String coordinates, String sha256) throws IOException {
        var library = new Library(coordinates, sha256, "");
        synchronized (LOADERS) {
            ClassLoader loader = LOADERS.get(library);
            if (loader == null) {
                URL[] jar = {FetchedLibraries.OF_PROCESS.fetch(library)};
                loader = new URLClassLoader(coordinates, jar, ClassLoader.getPlatformClassLoader());
                LOADERS.put(library, loader);
            }
            return loader;
        }
    }
}
