package dev.millrace.connect.plugin;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Reads the class files of one class loader, with their origin. It opens the archives itself: the JDK's cache shares an open
 * archive between loaders, and closes it with the first of them. Thread-safe.
 */
final class ClassFiles implements Closeable {

    private final Map<URI, JarFile> archives = new HashMap<>();

    /** Defines a class from its file. */
    interface Definer {
        Class<?> define(byte[] bytes, CodeSource source, @Nullable Manifest manifest);
    }

    /**
     * Reads a class file and passes it on.
     *
     * @param entry the path of the file within its archive or folder
     */
    Class<?> read(URL file, String entry, Definer definer) throws IOException, URISyntaxException {
        if (file.openConnection() instanceof JarURLConnection inArchive) {
            // The URL of a multi-release archive may end with "#runtime".
            URI location = new File(inArchive.getJarFileURL().toURI().getSchemeSpecificPart()).toURI();
            JarFile archive = open(location);
            JarEntry found = archive.getJarEntry(entry);
            try (InputStream in = archive.getInputStream(found)) {
                byte[] bytes = in.readAllBytes(); // The signers are known only after this.
                return definer.define(
                        bytes, new CodeSource(location.toURL(), found.getCodeSigners()), archive.getManifest());
            }
        }
        URL folder = file.toURI()
                .resolve("./" + "../".repeat(Path.of(entry).getNameCount() - 1))
                .toURL();
        return definer.define(
                Files.readAllBytes(Path.of(file.toURI())), new CodeSource(folder, (CodeSigner[]) null), null);
    }

    private synchronized JarFile open(URI location) throws IOException {
        JarFile archive = archives.get(location);
        if (archive == null) {
            archive = new JarFile(new File(location), true, ZipFile.OPEN_READ, JarFile.runtimeVersion());
            archives.put(location, archive);
        }
        return archive;
    }

    @Override
    public synchronized void close() throws IOException {
        for (JarFile archive : archives.values()) {
            archive.close();
        }
        archives.clear();
    }
}
