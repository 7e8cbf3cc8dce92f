package dev.millrace.connect.plugin;

import dev.millrace.rows.NearestName;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The plugins of a worker, by class name and alias: the simple class name, with and without the common ending of its type.
 * Immutable after the discovery, except for plugins on the class path that are found by class name only.
 */
public final class Plugins implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Plugins.class);

    /** The JDK's iterator of services may fail in the same way for ever. */
    private static final int SERVICE_ERRORS_MAX = 100;

    /** The system property with the folders that need no setting: of the bundled and the installed plugins, separated by commas. */
    public static final String BUNDLED = "millrace.plugin.path";

    /** The system property with the folder whose archives are the class path. */
    private static final String LIBRARIES = "millrace.lib";

    private final List<String> pluginPath;
    private final List<Path> bundled = new ArrayList<>();
    private final List<Path> drivers = new ArrayList<>();
    private final ClassLoader parent;
    private final KafkaRuntime kafkaRuntime;
    private final Map<PluginLocation, PluginClassLoader> loaders = new LinkedHashMap<>();
    private final Ends ends = new Ends(this::serviceLoaders);
    private final Map<PluginType, Map<String, Plugin>> byClassName = new EnumMap<>(PluginType.class);
    private final Map<PluginType, Map<String, String>> classNameByAlias = new EnumMap<>(PluginType.class);

    private boolean isSearched;

    private Plugins(List<String> pluginPath, ClassLoader parent, KafkaRuntime kafkaRuntime) {
        this.pluginPath = pluginPath;
        this.parent = parent;
        this.kafkaRuntime = kafkaRuntime;
        for (PluginType type : PluginType.values()) {
            byClassName.put(type, new LinkedHashMap<>());
            classNameByAlias.put(type, new HashMap<>());
        }
    }

    /**
     * Finds the plugins on the class path of {@code parent}, the bundled ones, and those on the plugin path. Unusable locations
     * are logged and left out.
     *
     * @param discovery the value of {@code plugin.discovery} (KIP-898): service_load, only_scan, hybrid_warn or hybrid_fail
     * @throws ConfigException when an entry of the plugin path does not exist, or with hybrid_fail when a plugin has no
     *     service file
     */
    public static Plugins discover(List<String> pluginPath, String discovery, ClassLoader parent) {
        return open(pluginPath, parent).search(discovery);
    }

    /** Only creates the class loaders, which is enough for {@link #ends}. All other questions need {@link #search}. */
    public static Plugins open(List<String> pluginPath, ClassLoader parent) {
        String kafkaRuntime = System.getProperty(KafkaRuntime.FOLDER);
        return open(
                Arrays.stream(System.getProperty(BUNDLED, "").split(","))
                        .filter(folder -> !folder.isEmpty())
                        .toList(),
                pluginPath,
                parent,
                KafkaRuntime.in(kafkaRuntime == null ? null : Path.of(kafkaRuntime), parent));
    }

    static Plugins open(
            List<String> bundledPath, List<String> pluginPath, ClassLoader parent, KafkaRuntime kafkaRuntime) {
        Plugins plugins = new Plugins(
                Stream.concat(bundledPath.stream(), pluginPath.stream()).toList(), parent, kafkaRuntime);
        plugins.bundled.addAll(PluginLocation.on(bundledPath));
        // Of two copies with one version the later wins: a user's copy may have further drivers.
        Set<Path> locations = new LinkedHashSet<>(plugins.bundled);
        locations.addAll(PluginLocation.on(pluginPath));
        for (Path path : PluginLocation.driversFirst(locations)) {
            try {
                plugins.addLocation(PluginLocation.of(path));
            } catch (IOException | RuntimeException e) {
                leaveOut(path, e);
            }
        }
        return plugins;
    }

    /** Finds the plugins, unless that is done, and returns them. See {@link #discover}. */
    public synchronized Plugins search(String discovery) {
        if (!isSearched) {
            addServices(parent);
            loaders.forEach((location, loader) -> {
                try {
                    search(location, loader, discovery.toLowerCase(Locale.ROOT));
                } catch (ConfigException e) {
                    throw e;
                } catch (RuntimeException | LinkageError e) { // Third-party archives can cause any error.
                    leaveOut(location.path(), e);
                }
            });
            nameAliases();
            serviceLoaders().forEach(plugin -> addStandIns(StandIns.declaredBy(plugin)));
            isSearched = true;
        }
        return this;
    }

    private static void leaveOut(Path location, Throwable cause) {
        LOG.warn("A plugin location cannot be used and is left out. path={} error={}", location, cause.toString());
    }

    public Ends ends() {
        return ends;
    }

    /** Bundled plugins come first, so that an installed one changes the meaning of no pipeline file. */
    private List<ClassLoader> serviceLoaders() {
        Stream<ClassLoader> isolated = loaders.values().stream()
                .sorted(Comparator.comparing(loader -> !isBundled(loader.location())))
                .map(PluginClassLoader::withOwnResources);
        return Stream.concat(isolated, Stream.of(parent)).toList();
    }

    private void addLocation(PluginLocation location) throws IOException {
        if (location.path().endsWith(PluginFolders.DRIVERS)) {
            drivers.addAll(location.parts());
            return;
        }
        // The worker's copy of a library is in the class archive, and is compiled once for all bundled plugins.
        String libraries = System.getProperty(LIBRARIES);
        PluginLocation own = libraries != null && isBundled(location.path())
                ? location.withoutCopiesOf(Path.of(libraries))
                : location;
        loaders.put(location, new PluginClassLoader(location.path(), own.urls(), parent, kafkaRuntime));
    }

    private void search(PluginLocation location, PluginClassLoader loader, String mode) {
        Set<String> services = mode.equals("only_scan") ? Set.of() : addServices(loader);
        if (!mode.equals("service_load") && (services.isEmpty() || !location.declaresAllServices())) {
            addFound(location, loader, services, mode);
        }
        if (!drivers.isEmpty() && loader.findResource(PluginFolders.DRIVER_SERVICES) != null) {
            loader.append(new PluginLocation(location.path(), drivers).urls());
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private Set<String> addServices(ClassLoader loader) {
        Set<String> added = new HashSet<>();
        ClassLoader services = loader instanceof PluginClassLoader isolated ? isolated.withOwnResources() : loader;
        for (PluginType type : PluginType.values()) {
            var providers = ServiceLoader.load(type.base(), services).stream().iterator();
            int errors = 0;
            while (errors < SERVICE_ERRORS_MAX) {
                try {
                    if (!providers.hasNext()) {
                        break;
                    }
                    Class<?> provider = providers.next().type();
                    if (provider.getClassLoader() == loader || !(loader instanceof PluginClassLoader)) {
                        add(new Plugin(provider.getName(), type, provider.getClassLoader()));
                        added.add(provider.getName());
                    }
                } catch (ServiceConfigurationError | LinkageError e) {
                    errors++;
                    LOG.warn(
                            "A plugin that a service file names cannot be loaded. path={} type={} error={}",
                            loader instanceof PluginClassLoader isolated ? isolated.location() : "class path",
                            type.title(),
                            e.toString());
                }
            }
        }
        return added;
    }

    private void addFound(PluginLocation location, PluginClassLoader loader, Set<String> services, String mode) {
        Set<String> unnamed = new HashSet<>();
        ClassSearch.in(location, kafkaRuntime)
                .forEach((type, classNames) -> classNames.forEach(className -> {
                    if (!services.contains(className) && isLoadedBy(loader, className)) {
                        unnamed.add(className);
                        add(new Plugin(className, type, loader));
                    }
                }));
        if (!unnamed.isEmpty() && mode.equals("hybrid_fail")) {
            throw new ConfigException("plugin.discovery is hybrid_fail, and these plugins in " + location.path()
                    + " have no service file: " + unnamed + ". Add META-INF/services, or use hybrid_warn.");
        }
    }

    /** Returns whether a location loads a class itself. Copies of shared classes are never loaded from it. */
    private static boolean isLoadedBy(PluginClassLoader loader, String className) {
        if (!SharedClasses.isShared(className)) {
            return true;
        }
        try {
            return Class.forName(className, false, loader).getClassLoader() == loader;
        } catch (ClassNotFoundException | LinkageError e) {
            LOG.debug("{} in {} cannot be loaded", className, loader.location(), e);
            return false;
        }
    }

    /**
     * Adds a plugin. Of two copies with the same version the isolated one wins. Kafka's own plugins are
     * always the worker's if it has them, because many folders contain them by accident.
     */
    private void add(Plugin plugin) {
        Map<String, Plugin> plugins = Objects.requireNonNull(byClassName.get(plugin.type()));

        Plugin own = plugins.get(KafkaPluginReplacements.of(plugin.className()));
        if (plugin.className().startsWith("org.apache.kafka.") && own != null && !own.isIsolated()) {
            return;
        }
        plugins.merge(plugin.className(), plugin, Plugin::addVersion);
    }

    private void nameAliases() {
        byClassName.forEach((type, plugins) -> {
            Map<String, Set<String>> candidates = new HashMap<>();
            for (String className : plugins.keySet()) {
                String simpleName = className.substring(className.lastIndexOf('.') + 1);
                candidates.computeIfAbsent(simpleName, n -> new HashSet<>()).add(className);
                candidates
                        .computeIfAbsent(type.shortAlias(simpleName), n -> new HashSet<>())
                        .add(className);
            }
            candidates.forEach((alias, classNames) -> {
                List<String> first = classNames.stream()
                        .collect(Collectors.groupingBy(
                                className -> aliasRank(Objects.requireNonNull(plugins.get(className))),
                                TreeMap::new,
                                Collectors.toList()))
                        .firstEntry()
                        .getValue();
                if (first.size() == 1) {
                    Objects.requireNonNull(classNameByAlias.get(type)).put(alias, first.get(0));
                } else {
                    LOG.warn("The alias {} could mean any of {}: use the class name", alias, classNames);
                }
            });
        });
    }

    /**
     * Orders the plugins that share an alias. No folder changes the meaning of a name on the class path, and a name in a
     * config that was moved from Kafka Connect keeps meaning the plugin that was moved with it. An installed
     * plugin takes no name from a bundled one.
     */
    private int aliasRank(Plugin plugin) {
        if (!plugin.isIsolated()) {
            return 0;
        }
        if (isBundled(plugin)) {
            return 2;
        }
        return bundled.contains(Path.of(plugin.location())) ? 3 : 1;
    }

    /** Returns whether a plugin in a folder comes with Millrace. */
    public boolean isBundled(Plugin plugin) {
        return isBundled(Path.of(plugin.location()));
    }

    private boolean isBundled(Path location) {
        return bundled.contains(location)
                && String.valueOf(location.getFileName()).startsWith(PluginFolders.BUNDLED);
    }

    /** Returns the archives in the {@link PluginFolders#DRIVERS folders of JDBC drivers}. */
    public List<Path> drivers() {
        return List.copyOf(drivers);
    }

    /** Stand-ins have no aliases, so they change the meaning of no short name. */
    private void addStandIns(Map<String, String> declared) {
        byClassName.forEach((type, plugins) -> declared.forEach((name, standInName) -> {
            Plugin standIn = plugins.get(standInName);
            if (standIn != null && find(type, name) == null) {
                plugins.put(name, standIn.asStandIn(name));
            }
        }));
    }

    /** Returns all plugins of a type, by class name. A stand-in is there under both of its names. */
    public Collection<Plugin> of(PluginType type) {
        return Objects.requireNonNull(byClassName.get(type)).values().stream()
                .sorted(Comparator.comparing(Plugin::className))
                .toList();
    }

    /**
     * Returns the plugin for a class name or alias.
     *
     * @param setting the name of the setting, for the message
     * @throws PluginNotFoundException when there is no such plugin of these types
     */
    public Plugin find(List<PluginType> types, String name, String setting) {
        // The class path is last: a search there looks into each of its archives.
        return first(types, type -> discovered(type, name.strip()))
                .or(() -> first(types, type -> onClassPath(type, name.strip())))
                .orElseThrow(() -> new PluginNotFoundException(notFound(types, name, setting)));
    }

    private static Optional<Plugin> first(List<PluginType> types, Function<PluginType, @Nullable Plugin> search) {
        return types.stream().map(search).filter(Objects::nonNull).findFirst();
    }

    public Plugin find(PluginType type, String name, String setting) {
        return find(List.of(type), name, setting);
    }

    /** Returns the plugin of any type for a name; connectors first. */
    public Plugin findAny(String name) {
        List<PluginType> types = new ArrayList<>(PluginType.CONNECTORS);
        types.addAll(List.of(PluginType.values()));
        return find(types, name, "");
    }

    /** Returns the plugin for a class name or alias; null if there is none. */
    public @Nullable Plugin find(PluginType type, String typed) {
        String name = typed.strip();
        Plugin plugin = discovered(type, name);
        return plugin != null ? plugin : onClassPath(type, name);
    }

    private @Nullable Plugin discovered(PluginType type, String name) {
        Map<String, Plugin> plugins = Objects.requireNonNull(byClassName.get(type));
        Plugin plugin = plugins.get(name);
        if (plugin == null) {
            plugin = plugins.get(
                    Objects.requireNonNull(classNameByAlias.get(type)).getOrDefault(name, ""));
        }
        return plugin != null ? plugin : plugins.get(KafkaPluginReplacements.of(name));
    }

    /** Finds a plugin on the class path by its class name. As in Kafka Connect, it needs no service file. */
    private @Nullable Plugin onClassPath(PluginType type, String name) {
        try {
            Class<?> found = Class.forName(name, false, parent);
            return type.base().isAssignableFrom(found) && !Modifier.isAbstract(found.getModifiers())
                    ? new Plugin(name, type, found.getClassLoader())
                    : null;
        } catch (ClassNotFoundException | LinkageError e) {
            LOG.trace("{} is not on the class path", name, e);
            return null;
        }
    }

    private String notFound(List<PluginType> types, String name, String setting) {
        String titles = types.stream()
                .filter(type -> type != PluginType.JOB) // Users name the class of a job in another setting.
                .map(PluginType::title)
                .distinct()
                .collect(Collectors.joining(" or "));
        Set<String> known = types.stream()
                .flatMap(type -> Objects.requireNonNull(classNameByAlias.get(type)).keySet().stream())
                .collect(Collectors.toSet());
        List<String> classNames = types.stream()
                .flatMap(type -> Objects.requireNonNull(byClassName.get(type)).keySet().stream())
                .sorted()
                .toList();
        known.addAll(classNames);
        String simpleName = name.substring(name.lastIndexOf('.') + 1);
        boolean qualified = !simpleName.equals(name);
        // Names of classes differ in few letters: two edits turn S3SinkConnector into CsvSinkConnector.
        Optional<String> near = qualified
                ? NearestName.within(2, name, known).or(() -> NearestName.within(1, simpleName, known))
                : NearestName.of(name, known);
        String hint = near.map(meant -> "; did you mean \"" + meant + "\"?")
                .orElse(
                        qualified || known.isEmpty()
                                ? "; install it with millrace plugin install, or add its jars to one of these folders"
                                : "; there are: " + String.join(", ", classNames));
        return "No " + titles + " is called \"" + name + "\"" + (setting.isEmpty() ? "" : " (setting " + setting + ")")
                + ": looked on the class path and in plugin.path " + pluginPath + hint;
    }

    @Override
    public void close() throws IOException {
        for (PluginClassLoader loader : loaders.values()) {
            loader.close();
        }
        kafkaRuntime.close();
    }
}
