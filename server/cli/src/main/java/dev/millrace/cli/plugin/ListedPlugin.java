package dev.millrace.cli.plugin;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * A plugin or JDBC driver, as the commands print it.
 *
 * @param kind the plugin's type as in the REST API, or {@code jdbc_driver}
 * @param version the class's own version, else that of its artifact
 * @param folder null for a class of the worker
 * @param artifact null unless {@code plugin install} has made the folder
 */
public record ListedPlugin(
        @JsonProperty("class") String className,
        String kind,
        @Nullable String version,
        boolean bundled,
        @Nullable String folder,
        @Nullable String artifact) {

    static final String DRIVER = "jdbc_driver";
}
