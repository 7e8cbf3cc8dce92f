package dev.millrace.broker.cluster.loader;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Predicate;

/** Defines its own copies of the classes in some packages, after their {@link Substitution}. */
public final class IsolatingLoader extends ClassLoader {
    private static final String SUBSTITUTES = "dev.millrace.broker.cluster.substitute.";

    /** All variants of the broker share the libraries, so that these are loaded and compiled once. */
    private static final ClassLoader LIBRARIES = new IsolatingLoader(
            IsolatingLoader.class.getClassLoader(),
            name -> name.startsWith("org.apache.kafka.") || name.startsWith(SUBSTITUTES),
            Map.of());

    private final Predicate<String> isolated;
    private final Map<String, byte[]> replaced;

    private IsolatingLoader(ClassLoader parent, Predicate<String> isolated, Map<String, byte[]> replaced) {
        super(parent);
        this.isolated = isolated;
        this.replaced = replaced;
    }

    /** @param replaced class files by class name; they take precedence over the class path */
    public static ClassLoader ofBroker(Map<String, byte[]> replaced) {
        return new IsolatingLoader(
                LIBRARIES, name -> name.startsWith("dev.millrace.") && !name.startsWith(SUBSTITUTES), replaced);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isolated.test(name)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        byte[] original = replaced.containsKey(name) ? replaced.get(name) : read(name);
        byte[] code = Substitution.apply(name, original);
        return defineClass(name, code, 0, code.length);
    }

    private static byte[] read(String name) throws ClassNotFoundException {
        try (InputStream file =
                IsolatingLoader.class.getModule().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            return file.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
