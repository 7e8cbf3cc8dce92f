package dev.millrace.pipeline.code;

import dev.millrace.connect.plugin.ExitGuardClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.List;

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
        super(null, List.of(urls), new HidingClassLoader(server, List.of("org.apache.avro.", SERDE_PACKAGES)));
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
}
