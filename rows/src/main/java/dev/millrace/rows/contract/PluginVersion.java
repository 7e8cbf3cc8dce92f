package dev.millrace.rows.contract;

import java.util.Objects;
import org.apache.kafka.connect.components.Versioned;

/**
 * A plugin that is written for this contract. It has the version in the manifest of its jar. If it is a transformation or predicate, it
 * defines all settings that it reads, so a worker refuses others.
 */
public interface PluginVersion extends Versioned {

    static String of(Class<?> plugin) {
        return Objects.requireNonNullElse(plugin.getPackage().getImplementationVersion(), "dev");
    }

    @Override
    default String version() {
        return of(getClass());
    }
}
