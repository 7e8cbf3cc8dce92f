package dev.millrace.broker;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;

/**
 * Loads an operator's plugin class that a setting names.
 *
 * @param setting the setting that names the class
 * @param name the class name
 * @param type the interface that the class must implement
 */
record PluginClass<T extends Configurable & AutoCloseable>(String setting, String name, Class<T> type) {

    /**
     * Creates an instance.
     *
     * @throws ConfigException with a one-line message for the user: a missing class, a class of another type, or a class that can't be instantiated
     */
    T instantiate() {
        try {
            return Utils.loadClass(name, type).getDeclaredConstructor().newInstance();
        } catch (ClassNotFoundException e) {
            throw refused("no such class on the class path; add its jar with MILLRACE_CLASSPATH", e);
        } catch (ClassCastException e) {
            throw refused("the class must implement " + type.getName(), e);
        } catch (NoSuchMethodException | IllegalAccessException | InstantiationException e) {
            throw refused("expected a public class with a public no-argument constructor", e);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw refused("can't be instantiated: " + (e.getCause() == null ? e : e.getCause()), e);
        }
    }

    /**
     * Configures the plugin.
     *
     * @throws ConfigException with a one-line message for the user when the plugin rejects the settings
     */
    void configure(T plugin, Map<String, String> settings) {
        Map<String, Object> copy = new HashMap<>(settings);
        try {
            plugin.configure(copy);
        } catch (RuntimeException | LinkageError e) {
            throw refused("can't be configured: " + e.getMessage(), e);
        }
    }

    /** Returns a configured instance. An instance that rejects the settings is closed. */
    T create(Map<String, String> settings) {
        T plugin = instantiate();
        try {
            configure(plugin, settings);
        } catch (ConfigException e) {
            Utils.closeQuietly(plugin, setting);
            throw e;
        }
        return plugin;
    }

    ConfigException refused(String reason, Throwable cause) {
        ConfigException refused = new ConfigException(setting + "=" + name + ": " + reason);
        refused.initCause(cause);
        return refused;
    }
}
