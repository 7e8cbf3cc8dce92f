package dev.millrace.connect.plugin;

import dev.millrace.rows.contract.Library;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.ServiceLoader;
import java.util.Set;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Loads each fetched library once for the process. Two copies of an embedded database would not see each other's file locks. Thread-safe. */
public final class FetchedLibraries extends URLClassLoader {
    /** The service that finds or downloads a jar, and checks it. */
    public interface Fetcher {
        /** @throws IOException with the cause and the remedy in one line */
        Path fetch(Library library) throws IOException;
    }

    static final FetchedLibraries OF_PROCESS = new FetchedLibraries();

    private final Set<Library> added = new HashSet<>();

    FetchedLibraries(URL... jars) {
        super("libraries", jars, FetchedLibraries.class.getClassLoader());
    }

    /** Returns whether a plugin is waiting for a library. */
    public static boolean areAwaitedBy(Plugin plugin) {
        return plugin.loader() instanceof PluginClassLoader loader && loader.awaitsLibrary();
    }

    void add(Library library) throws IOException {
        synchronized (added) {
            if (!added.contains(library)) {
                addURL(fetch(library));
                added.add(library);
            }
        }
    }

    /** Returns a jar without loading it. A process fetches one at a time, since it can lock the cache only once. */
    URL fetch(Library library) throws IOException {
        Fetcher fetcher = ServiceLoader.load(Fetcher.class, getParent())
                .findFirst()
                .orElseThrow(
                        () -> new IOException("put the jar of " + library.coordinates() + " into the plugin's folder"));
        synchronized (added) {
            return fetcher.fetch(library).toUri().toURL();
        }
    }

    /** Keeps a native library unpacked beside its jar, where that can be written. Unpacking takes half a second. */
    @Override
    public @Nullable URL findResource(String name) {
        URL packed = super.findResource(name);
        if (packed == null || !name.matches("lib\\w+\\.so\\w*")) {
            return packed;
        }
        try {
            Path file = Path.of(URI.create(packed.getPath().replace("!/", "-")));
            if (!Files.exists(file)) {
                Path unfinished = Files.createTempFile(file.getParent(), name, null);
                try (var in = packed.openStream()) {
                    Files.copy(in, unfinished, StandardCopyOption.REPLACE_EXISTING);
                    Utils.flushFileIfExists(unfinished);
                    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
                } finally {
                    Files.deleteIfExists(unfinished);
                }
            }
            return file.toUri().toURL();
        } catch (IOException readOnlyOrFull) {
            return packed;
        }
    }
}
