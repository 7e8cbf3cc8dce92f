package dev.millrace.connect.plugin;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Defines classes as its superclass does, but without the calls that end the process. Thread-safe. */
public class ExitGuardClassLoader extends URLClassLoader {

    private static final Logger LOG = LoggerFactory.getLogger(ExitGuardClassLoader.class);

    static {
        registerAsParallelCapable();
    }

    private final ClassFiles files = new ClassFiles();
    private final Object packageLock = new Object();

    /** @param name appears in stack traces; null for none */
    public ExitGuardClassLoader(@Nullable String name, List<URL> urls, ClassLoader parent) {
        super(name, urls.toArray(URL[]::new), parent);
    }

    public static URL url(Path jarOrFolder) {
        try {
            return jarOrFolder.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("No local file: " + jarOrFolder, e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.equals(RefusedExit.class.getName())) {
            return RefusedExit.class;
        }
        String entry = name.replace('.', '/') + ".class";
        URL file = findResource(entry);
        if (file == null) {
            throw new ClassNotFoundException(name);
        }
        try {
            return files.read(file, entry, (bytes, source, manifest) -> {
                definePackageOf(name, manifest, source.getLocation());
                byte[] guarded = guarded(name, bytes);
                return defineClass(name, guarded, 0, guarded.length, source);
            });
        } catch (IOException | URISyntaxException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Many plugins read their version from their package. */
    private void definePackageOf(String className, @Nullable Manifest manifest, URL archive) {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        synchronized (packageLock) {
            if (manifest != null && !name.isEmpty() && getDefinedPackage(name) == null) {
                definePackage(name, manifest, archive);
            }
        }
    }

    private static byte[] guarded(String name, byte[] bytes) {
        try {
            return ExitCalls.replace(bytes);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            LOG.warn(
                    "A plugin's class can't be checked for System.exit, and is loaded unchanged. class={} error={}",
                    name,
                    e.toString());
            return bytes;
        }
    }

    @Override
    public void close() throws IOException {
        try (files) {
            super.close();
        }
    }
}
