package dev.millrace.connect.plugin;

/**
 * Thrown in place of a plugin's call that would end the process. It is an error, so that neither the plugin's handlers nor
 * {@code errors.tolerance} continue after it. The worker treats it like any other call that can't be linked.
 */
public final class PluginExitError extends LinkageError {

    PluginExitError(String message) {
        super(message);
    }
}
