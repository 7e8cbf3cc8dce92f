package dev.millrace.cli.plugin;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * Loads the resolver from its folder for one download. Maven's libraries stay off the class path, which plugins and jobs see.
 *
 * @param jars the folder of the resolver's jars
 */
public record IsolatedResolver(Path jars) implements Resolver {

    @Override
    public List<Path> download(Request request, Path folder, Consumer<String> progress) {
        try (URLClassLoader loader = PluginClassPath.loader(Files.isDirectory(jars) ? List.of(jars) : List.of());
                ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return ServiceLoader.load(Resolver.class, loader)
                    .findFirst()
                    .orElseThrow(
                            () -> new UserError(jars + " lacks the resolver's jars: unpack or build Millrace again"))
                    .download(request, folder, progress);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
