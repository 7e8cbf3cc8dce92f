package dev.millrace.cli.plugin;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginFolders;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Lists the plugins and JDBC drivers that a worker finds. */
public final class PluginList {

    private PluginList() {}

    /** Returns all of them by folder, the bundled ones first. */
    public static List<ListedPlugin> of(Plugins plugins) throws IOException {
        List<ListedPlugin> listed = new ArrayList<>();
        for (Plugin plugin : allVersions(plugins)) {
            listed.add(
                    plugin.location().isEmpty()
                            ? new ListedPlugin(
                                    plugin.publicName(), plugin.type().id(), plugin.version(), true, null, null)
                            : listed(
                                    plugin.className(),
                                    plugin.type().id(),
                                    plugin.version(),
                                    Path.of(plugin.location()),
                                    plugins.isBundled(plugin)));
        }
        for (Path jar : plugins.drivers()) {
            for (String driver : driversIn(jar)) {
                listed.add(listed(driver, ListedPlugin.DRIVER, null, Objects.requireNonNull(jar.getParent()), false));
            }
        }
        listed.sort(Comparator.comparing((ListedPlugin plugin) -> !plugin.bundled())
                .thenComparing(plugin -> Objects.requireNonNullElse(plugin.folder(), "")));
        return listed;
    }

    static List<Plugin> allVersions(Plugins plugins) {
        return Stream.of(PluginType.values())
                .flatMap(type -> plugins.of(type).stream())
                .filter(plugin -> !plugin.isStandIn())
                .flatMap(plugin -> plugin.versions().stream())
                .toList();
    }

    private static ListedPlugin listed(
            String className, String kind, @Nullable String version, Path folder, boolean bundled) throws IOException {
        Optional<Coordinates> artifact = PluginFolder.artifactIn(folder);
        boolean known = version != null && !version.equals("undefined"); // The default in Connect's API.
        return new ListedPlugin(
                className,
                kind,
                known ? version : artifact.map(Coordinates::version).orElse(null),
                bundled,
                folder.toString(),
                artifact.map(Coordinates::toString).orElse(null));
    }

    /** Returns the classes that a jar declares as JDBC drivers; none for a file that is no archive. */
    static List<String> driversIn(Path jar) throws IOException {
        if (!Files.isRegularFile(jar)) {
            return List.of();
        }
        try (var zip = new ZipFile(jar.toFile())) {
            ZipEntry services = zip.getEntry(PluginFolders.DRIVER_SERVICES);
            if (services == null) {
                return List.of();
            }
            return new String(zip.getInputStream(services).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .toList();
        } catch (ZipException notAnArchive) {
            return List.of();
        }
    }
}
