package dev.millrace.cli.plugin;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginFolders;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;

/** Installs an artifact: downloads it, checks that it has a plugin or a JDBC driver, and then gives it a folder. */
public final class Installer {

    /** The choice for an artifact that is installed in another version. */
    public enum OtherVersions {
        REFUSE,
        REPLACE,
        KEEP
    }

    /**
     * The outcome of an installation.
     *
     * @param installed false if the artifact was there already
     * @param classes the plugins or drivers of a new installation
     * @param removed the replaced versions
     */
    public record Outcome(
            String artifact, String folder, boolean installed, List<String> classes, List<String> removed) {}

    private final Resolver resolver;
    private final PluginFolder target;
    private final Consumer<String> progress;

    public Installer(Resolver resolver, PluginFolder target, Consumer<String> progress) {
        this.resolver = resolver;
        this.target = target;
        this.progress = progress;
    }

    /** @throws UserError when nothing was installed */
    public Outcome install(Resolver.Request request, OtherVersions choice) throws IOException {
        Coordinates artifact = request.artifact();
        Map<Path, Coordinates> others = target.versionsOf(artifact);
        Optional<Path> present = others.keySet().stream()
                .filter(folder -> artifact.equals(others.get(folder)))
                .findFirst();
        present.ifPresent(others::remove);

        List<String> classes = new ArrayList<>();
        if (present.isEmpty()) {
            others.forEach((folder, other) -> requireChoice(folder, other, choice));
            requireWritable();
        }
        Path folder = present.isPresent() ? present.get() : add(request, classes);

        List<String> removed = new ArrayList<>();
        if (choice == OtherVersions.REPLACE) {
            for (Map.Entry<Path, Coordinates> other : others.entrySet()) {
                target.remove(other.getKey());
                removed.add(other.getValue().toString());
            }
        }
        return new Outcome(artifact.toString(), folder.toString(), present.isEmpty(), classes, removed);
    }

    private void requireChoice(Path folder, Coordinates other, OtherVersions choice) {
        boolean driver = folder.startsWith(target.path().resolve(PluginFolders.DRIVERS));
        if (choice == OtherVersions.REFUSE || (driver && choice == OtherVersions.KEEP)) {
            throw new UserError(other + " is installed in " + folder + ": add --replace to remove it"
                    + (driver ? "; a driver can have one version only" : ", or --keep to have both"));
        }
    }

    private void requireWritable() {
        Path existing = target.path();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new UserError(existing + " is not a folder that you can write: name another with --to");
        }
    }

    private Path add(Resolver.Request request, List<String> classes) throws IOException {
        Path scratch = Files.createTempDirectory("millrace-plugin-");
        try {
            progress.accept("Resolving " + request.artifact());
            Path candidate = scratch.resolve("plugins").resolve("candidate");
            List<Path> jars = gather(resolver.download(request, scratch.resolve("repository"), progress), candidate);
            classes.addAll(pluginsIn(candidate, request.artifact()));
            boolean driver = classes.isEmpty();
            if (driver) {
                classes.addAll(PluginList.driversIn(jars.get(0)));
            }
            if (classes.isEmpty()) {
                throw new UserError(request.artifact() + " has no connector, converter, transformation or other plugin,"
                        + " and no JDBC driver: check the artifact's name");
            }
            return target.add(request.artifact(), jars, driver);
        } finally {
            Utils.delete(scratch.toFile());
        }
    }

    /** Moves jars into one folder. Artifacts of different groups may have the same file name. */
    private static List<Path> gather(List<Path> jars, Path folder) throws IOException {
        Files.createDirectories(folder);
        List<Path> gathered = new ArrayList<>();
        for (Path jar : jars) {
            Path place = folder.resolve(jar.getFileName());
            gathered.add(Files.move(
                    jar, Files.exists(place) ? folder.resolve(gathered.size() + "-" + jar.getFileName()) : place));
        }
        return gathered;
    }

    /** Returns the plugins that a worker can create from a folder. It is an error if it can create none of them. */
    private List<String> pluginsIn(Path candidate, Coordinates artifact) throws IOException {
        List<String> usable = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        try (Plugins plugins = Plugins.discover(
                List.of(String.valueOf(candidate.getParent())), "hybrid_warn", Installer.class.getClassLoader())) {
            for (Plugin plugin : PluginList.allVersions(plugins)) {
                if (Path.of(plugin.location()).equals(candidate.toAbsolutePath().normalize())) {
                    try {
                        usable.add(plugin.ask(instance -> plugin.className()));
                    } catch (ConnectException e) {
                        failures.add(Problem.from(e).text().terms().stream()
                                .map(term -> term.kind() == Term.Kind.LOCATION ? artifact.toString() : term.text())
                                .collect(Collectors.joining()));
                    }
                }
            }
        }
        if (usable.isEmpty() && !failures.isEmpty()) {
            throw new UserError(failures.get(0) + "; try another version of the artifact, or a newer Java");
        }
        failures.forEach(failure -> progress.accept("warning: " + failure));
        return usable.stream().distinct().toList();
    }
}
