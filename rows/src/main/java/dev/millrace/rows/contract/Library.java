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

        /** Adds the jar as if it were in the plugin's folder. */
        default void addToPlugin(Library library) throws IOException {
            add(library);
        }
    }

    /** Makes the jar's classes available to the plugin of a class. This may take as long as a download. Any thread. */
    public void require(Class<?> user) {
        require(user, false);
    }

    /** Does the same for a jar that needs the plugin's other jars. Unlike with {@link #require}, plugins don't share its classes. */
    public void requireInPlugin(Class<?> user) {
        require(user, true);
    }

    private void require(Class<?> user, boolean isInPlugin) {
        ClassLoader plugin = user.getClassLoader();
        if (plugin.getResource(className.replace('.', '/') + ".class") != null) {
            return;
        }
        if (!(plugin instanceof Loader loader)) {
            throw Code.OTHER.error("the library {} is missing; put its jar into the plugin's folder", coordinates);
        }
        try {
            if (isInPlugin) {
                loader.addToPlugin(this);
            } else {
                loader.add(this);
            }
        } catch (IOException e) {
            throw Code.UNREACHABLE.of("{}", e.getMessage()).toException(e);
        }
    }
}
