package dev.millrace.connect.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads classes of Kafka's own Connect runtime for plugins that use them, since plugins in Kafka Connect see the classes of
 * their worker. The archives are not on the class path, and are opened when a plugin needs them. The worker itself must
 * never use them. Any thread.
 */
final class KafkaRuntime extends ExitGuardClassLoader {

    /** The system property with the folder of the archives. */
    static final String FOLDER = "millrace.kafka.runtime";

    static {
        registerAsParallelCapable();
    }

    private KafkaRuntime(List<URL> archives, ClassLoader worker) {
        super("kafka-connect-runtime", archives, worker);
    }

    /**
     * Creates the loader.
     *
     * @param folder null or missing if there are no such archives
     */
    static KafkaRuntime in(@Nullable Path folder, ClassLoader worker) {
        List<URL> archives = new ArrayList<>();
        if (folder != null && Files.isDirectory(folder)) {
            try (var jars = Files.newDirectoryStream(folder, "*.jar")) {
                for (Path jar : jars) {
                    archives.add(url(jar));
                }
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read the folder of Kafka's Connect runtime, " + folder, e);
            }
        }
        return new KafkaRuntime(archives, worker);
    }

    /** Loads a class that a plugin does not contain: from the worker, else from Kafka's runtime. */
    Class<?> loadFor(String className) throws ClassNotFoundException {
        return className.startsWith("org.apache.kafka.")
                ? loadClass(className)
                : getParent().loadClass(className);
    }
}
