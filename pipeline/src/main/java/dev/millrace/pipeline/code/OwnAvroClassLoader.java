package dev.millrace.pipeline.code;

import dev.millrace.connect.plugin.ExitGuardClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads jobs that bring their own Avro. Their generated classes and codecs need that release, so the server's is hidden from
 * them. The server's serde is defined here a second time, to be linked with the jobs' Avro.
 */
final class OwnAvroClassLoader extends ExitGuardClassLoader {

    static final String AVRO_CLASS_FILE = "org/apache/avro/Schema.class";

    private static final String SERDE_PACKAGES = "dev.millrace.schemas.";

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader server;

    OwnAvroClassLoader(URL[] urls, ClassLoader server) {
        super(null, List.of(urls), new WithoutAvro(server));
        this.server = server;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (!name.startsWith(SERDE_PACKAGES)) {
            return super.findClass(name);
        }
        try (InputStream file = server.getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                return super.findClass(name);
            }
            byte[] bytes = file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** The server's classes and resources, without Avro and the serde. */
    private static final class WithoutAvro extends ClassLoader {

        static {
            registerAsParallelCapable();
        }

        WithoutAvro(ClassLoader server) {
            super(server);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (isOfAvro(name) || name.startsWith(SERDE_PACKAGES)) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }

        @Override
        public @Nullable URL getResource(String name) {
            return isOfAvro(name) ? null : super.getResource(name);
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return isOfAvro(name) ? Collections.emptyEnumeration() : super.getResources(name);
        }

        /** Also matches the files of Avro's services. */
        private static boolean isOfAvro(String name) {
            return name.replace('/', '.').contains("org.apache.avro.");
        }
    }
}
