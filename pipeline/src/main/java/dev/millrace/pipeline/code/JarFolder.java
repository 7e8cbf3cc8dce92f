package dev.millrace.pipeline.code;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.ExitGuardClassLoader;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Loads a service whose libraries stay off the class path, which plugins and jobs see. */
public final class JarFolder {
    private JarFolder() {}

    /** Looks on the class path and in the folder, whose jars stay open. */
    public static <T> Optional<T> load(File folder, Class<T> service) {
        File[] jars = folder.listFiles((parent, name) -> name.endsWith(".jar"));
        var loader = new URLClassLoader(
                Stream.of(jars == null ? new File[0] : jars)
                        .sorted()
                        .map(jar -> ExitGuardClassLoader.url(jar.toPath()))
                        .toArray(URL[]::new),
                service.getClassLoader());
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return ServiceLoader.load(service, loader).findFirst();
        }
    }
}
