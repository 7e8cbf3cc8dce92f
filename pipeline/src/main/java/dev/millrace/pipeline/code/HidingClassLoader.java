package dev.millrace.pipeline.code;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Offers the classes and resources of its parent, without those of some packages. */
final class HidingClassLoader extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final List<String> packages;

    /** @param packages each with a dot at its end */
    HidingClassLoader(ClassLoader parent, List<String> packages) {
        super(parent);
        this.packages = packages;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isHidden(name)) {
            throw new ClassNotFoundException(name);
        }
        return super.loadClass(name, resolve);
    }

    @Override
    public @Nullable URL getResource(String name) {
        return isHidden(name) ? null : super.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return isHidden(name) ? Collections.emptyEnumeration() : super.getResources(name);
    }

    /** Also matches the files of the packages' services. */
    private boolean isHidden(String name) {
        return packages.stream().anyMatch(name.replace('/', '.')::contains);
    }
}
