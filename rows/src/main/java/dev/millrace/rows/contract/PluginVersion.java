package dev.millrace.rows.contract;

import java.util.Objects;
import org.apache.kafka.connect.components.Versioned;

/** A plugin that has the version in the manifest of its jar. */
public interface PluginVersion extends Versioned {

    static String of(Class<?> plugin) {
        return Objects.requireNonNullElse(plugin.getPackage().getImplementationVersion(), "dev");
    }

    @Override
    default String version() {
        return of(getClass());
    }
}
