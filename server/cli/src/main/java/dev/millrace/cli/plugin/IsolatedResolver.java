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
import java.util.function.Function;

/**
 * Loads the resolver from its folder for one download. Maven's libraries stay off the class path, which plugins and jobs see.
 *
 * @param jars the folder of the resolver's jars
 */
public record IsolatedResolver(Path jars) implements Resolver {
    /** Takes the folder that the launcher names. */
    public IsolatedResolver() {
        this(Path.of(System.getProperty("millrace.resolver", "lib/resolver")));
    }

    @Override
    public List<Path> download(Request request, Path folder, Consumer<String> progress) {
        return ask(resolver -> resolver.download(request, folder, progress));
    }

    @Override
    public Path jar(Request request, Path folder, Consumer<String> progress) {
        return ask(resolver -> resolver.jar(request, folder, progress));
    }

    private <T> T ask(Function<Resolver, T> question) {
        try (URLClassLoader loader = PluginClassPath.loader(Files.isDirectory(jars) ? List.of(jars) : List.of());
                ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return ServiceLoader.load(Resolver.class, loader)
                    .findFirst()
                    .map(question)
                    .orElseThrow(
                            () -> new UserError(jars + " lacks the resolver's jars: unpack or build Millrace again"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
