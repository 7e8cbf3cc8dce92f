package dev.millrace.pipeline.code;

import dev.millrace.connect.plugin.ExitGuardClassLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/** Creates the class loaders of jobs. The program's classes come first, except for a job's own Avro. A job can't end the process. Stateless. */
public final class JobClassLoader {

    private JobClassLoader() {}

    /** Returns a loader for jars and folders of classes. The caller closes it. */
    public static URLClassLoader of(List<Path> classPath) {
        ClassLoader program = JobClassLoader.class.getClassLoader();
        return hasOwnAvro(classPath)
                ? new OwnAvroClassLoader(urls(classPath), program)
                : new ExitGuardClassLoader(null, List.of(urls(classPath)), program);
    }

    static boolean hasOwnAvro(List<Path> classPath) {
        try (var own = new URLClassLoader(urls(classPath), null)) {
            return own.findResource(OwnAvroClassLoader.AVRO_CLASS_FILE) != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URL[] urls(List<Path> classPath) {
        return classPath.stream().map(ExitGuardClassLoader::url).toArray(URL[]::new);
    }
}
