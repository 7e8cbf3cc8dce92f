package dev.millrace.rows.contract;

import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;

/**
 * A jar that is too large for a plugin's package, and is fetched at its first use. The plugin compiles against it, and calls
 * {@link #require} before it touches one of its classes.
 *
 * @param coordinates GROUP:ARTIFACT:VERSION in a Maven repository
 * @param className of any class in the jar. If the plugin has that class, the user has installed the jar
 */
public record Library(String coordinates, String sha256, String className) {
    /** The class loader that Millrace gives to a plugin. */
    public interface Loader {
        void add(Library library) throws IOException;
    }

    /** Makes the jar's classes available to the plugin of a class. This may take as long as a download. Any thread. */
    public void require(Class<?> user) {
        ClassLoader plugin = user.getClassLoader();
        if (plugin.getResource(className.replace('.', '/') + ".class") != null) {
            return;
        }
        if (!(plugin instanceof Loader loader)) {
            throw Code.OTHER.error("the library {} is missing; put its jar into the plugin's folder", coordinates);
        }
        try {
            loader.add(this);
        } catch (IOException e) {
            throw Code.UNREACHABLE.of("{}", e.getMessage()).toException(e);
        }
    }
}
