package dev.millrace.pipeline.code;

import dev.millrace.connect.plugin.ExitGuardClassLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates the class loaders of jobs. The program's classes come first, except for a job's own Avro and Guava. A job can't end
 * the process. Stateless.
 */
public final class JobClassLoader {

    private static final String GUAVA_CLASS_FILE = "com/google/common/base/Preconditions.class";

    /** Only the console uses the program's Guava, and no release has all methods of the earlier ones. */
    private static final List<String> GUAVA_PACKAGES = List.of("com.google.common.", "com.google.thirdparty.");

    private JobClassLoader() {}

    /** Returns a loader for jars and folders of classes. The caller closes it. */
    public static URLClassLoader of(List<Path> classPath) {
        ClassLoader program = JobClassLoader.class.getClassLoader();
        ClassLoader parent =
                has(classPath, GUAVA_CLASS_FILE) ? new HidingClassLoader(program, GUAVA_PACKAGES) : program;
        return has(classPath, OwnAvroClassLoader.AVRO_CLASS_FILE)
                ? new OwnAvroClassLoader(urls(classPath), parent)
                : new ExitGuardClassLoader(null, List.of(urls(classPath)), parent);
    }

    /** Returns whether the jars have a library that replaces the program's. */
    static boolean replacesLibrary(List<Path> classPath) {
        return has(classPath, OwnAvroClassLoader.AVRO_CLASS_FILE) || has(classPath, GUAVA_CLASS_FILE);
    }

    private static boolean has(List<Path> classPath, String file) {
        try (var own = new URLClassLoader(urls(classPath), null)) {
            return own.findResource(file) != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URL[] urls(List<Path> classPath) {
        URL[] urls = new URL[classPath.size()];
        for (int i = 0; i < urls.length; i++) {
            try {
                urls[i] = classPath.get(i).toUri().toURL();
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException("No local file: " + classPath.get(i), e);
            }
        }
        return urls;
    }
}
