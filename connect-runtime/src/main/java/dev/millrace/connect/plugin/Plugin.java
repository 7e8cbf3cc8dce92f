package dev.millrace.connect.plugin;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A plugin: the name of its class and its class loader. The class is loaded on demand. Thread-safe. */
public final class Plugin {

    private static final Logger LOG = LoggerFactory.getLogger(Plugin.class);

    private final String className;
    private final PluginType type;
    private final ClassLoader loader;

    /** The class that is not installed, and that this plugin runs for; null under the plugin's own name. */
    private final @Nullable String standsInFor;

    /** The next lower version of the class. Set during the discovery. */
    private volatile @Nullable Plugin older;

    private volatile @Nullable Version version;

    /**
     * A known version.
     *
     * @param text null if the plugin has none
     */
    private record Version(@Nullable String text) {}

    Plugin(String className, PluginType type, ClassLoader loader) {
        this(className, type, loader, null);
    }

    private Plugin(String className, PluginType type, ClassLoader loader, @Nullable String standsInFor) {
        this.className = className;
        this.type = type;
        this.loader = loader;
        this.standsInFor = standsInFor;
    }

    /** Returns this version of the plugin under the name of another class. */
    Plugin asStandIn(String otherClassName) {
        return new Plugin(className, type, loader, otherClassName);
    }

    /** Returns whether the plugin runs under the name of a class that is not installed. */
    public boolean isStandIn() {
        return standsInFor != null;
    }

    public String className() {
        return className;
    }

    /** Returns the class name for configs: that of the class that it replaces or stands in for, else its own. */
    public String publicName() {
        return standsInFor == null ? KafkaPluginReplacements.kafkas(className) : standsInFor;
    }

    public PluginType type() {
        return type;
    }

    /** Returns the loader of the plugin's classes. */
    public ClassLoader loader() {
        return loader;
    }

    /** Returns whether the plugin comes from the plugin path, not from the class path. */
    boolean isIsolated() {
        return loader instanceof PluginClassLoader;
    }

    /** Returns the plugin's folder or archive; empty for the class path. */
    public String location() {
        return loader instanceof PluginClassLoader isolated
                ? isolated.location().toString()
                : "";
    }

    /** Returns the plugin's version, or null. The first call creates an instance. */
    public @Nullable String version() {
        Version known = version;
        if (known == null) {
            known = new Version(askVersion());
            version = known;
        }
        return known.text();
    }

    /** Returns this and the lower installed versions of the class, highest first. */
    public List<Plugin> versions() {
        List<Plugin> versions = new ArrayList<>();
        for (Plugin next = this; next != null; next = next.older) {
            versions.add(next);
        }
        return versions;
    }

    /** Adds a copy of the class, in place of one with the same version. Returns the highest version. */
    Plugin addVersion(Plugin copy) {
        int order = PluginVersions.ORDER.compare(copy.version(), version());
        Plugin next = older;
        if (order >= 0) {
            copy.older = order == 0 ? next : this;
            return copy;
        }
        older = next == null ? copy : next.addVersion(copy);
        return this;
    }

    /**
     * Returns the highest version that meets a requirement (KIP-891). A plugin without a version meets all.
     *
     * @throws PluginNotFoundException if none does, or the requirement is malformed
     */
    public Plugin requireVersion(@Nullable String requirement) {
        if (requirement == null || requirement.isBlank() || version() == null) {
            return this;
        }
        try {
            return versions().stream()
                    .filter(copy -> copy.version() != null
                            && PluginVersions.matches(requireNonNull(copy.version()), requirement))
                    .findFirst()
                    .orElseThrow(() -> new PluginNotFoundException(
                            "The worker has version " + String.join(", ", versionNames()) + " of " + className
                                    + ", not " + requirement + ": install it, or require another version"));
        } catch (ConfigException e) {
            throw new PluginNotFoundException(className + ": " + e.getMessage());
        }
    }

    /** Falls back to the highest version, so that a config with a wrong requirement can be shown and validated. */
    public Plugin preferVersion(@Nullable String requirement) {
        try {
            return requireVersion(requirement);
        } catch (PluginNotFoundException e) {
            LOG.debug("The highest version stands in: {}", e.getMessage());
            return this;
        }
    }

    public List<String> versionNames() {
        return versions().stream().map(Plugin::version).filter(Objects::nonNull).toList();
    }

    private @Nullable String askVersion() {
        try {
            String told = ask(instance -> instance instanceof Versioned versioned ? versioned.version() : null);
            return told == null || told.isBlank() ? null : told;
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("Plugin {} does not tell its version", className, e);
            return null;
        }
    }

    /**
     * Passes a new instance without a configuration to a function. It is not closed: some plugins, such as TimestampRouter,
     * can't be closed in that state.
     */
    public <T extends @Nullable Object> T ask(Function<Object, T> question) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            Object instance = newInstance(Object.class);
            try {
                return question.apply(instance);
            } finally {
                closeQuietly(instance);
            }
        }
    }

    private void closeQuietly(Object instance) {
        if (instance instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                LOG.debug("Plugin {} cannot be closed", className, e);
            }
        }
    }

    /**
     * Creates an instance, with the plugin's class loader as the thread's. The caller sets that loader again for each call.
     *
     * @throws ConnectException in one line when the class can't be loaded, has no public constructor without parameters, or
     *     throws
     */
    public <T> T newInstance(Class<T> as) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return as.cast(
                    Class.forName(className, true, loader).getConstructor().newInstance());
        } catch (InvocationTargetException e) {
            throw new ConnectException("Plugin " + className + " fails when it is made: " + e.getCause(), e.getCause());
        } catch (NoSuchMethodException e) {
            throw new ConnectException("Plugin " + className + " has no public constructor without parameters", e);
        } catch (ReflectiveOperationException | LinkageError e) {
            Term place = Term.of(Term.Kind.LOCATION, place(), "");
            throw Code.OTHER
                    .of("Plugin {} cannot be loaded from {}: {}", className, place, e)
                    .toException(e);
        }
    }

    private String place() {
        return loader instanceof PluginClassLoader ? Path.of(location()).toString() : "the class path";
    }

    @Override
    public String toString() {
        return className + " (" + place() + ")";
    }
}
