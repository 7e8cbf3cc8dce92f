package dev.millrace.connect.plugin;

import org.jspecify.annotations.Nullable;

/** The targets of the calls that {@link ExitCalls} replaces. Public only because the classes of plugins link to it. */
@SuppressWarnings("DoNotCallSuggester") // Only rewritten byte code calls these methods.
public final class RefusedExit {

    private RefusedExit() {}

    public static void exit(int status) {
        throw refusal("exit", status);
    }

    public static void exit(Runtime runtime, int status) {
        throw refusal("exit", status);
    }

    public static void exit(int status, @Nullable String message) {
        throw refusal("exit", status + ", " + message);
    }

    public static void halt(int status) {
        throw refusal("halt", status);
    }

    public static void halt(Runtime runtime, int status) {
        throw refusal("halt", status);
    }

    public static void halt(int status, @Nullable String message) {
        throw refusal("halt", status + ", " + message);
    }

    private static PluginExitError refusal(String method, Object arguments) {
        String caller = StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .filter(name -> !name.equals(RefusedExit.class.getName()))
                        .findFirst())
                .orElse("A plugin");
        return new PluginExitError(caller + " called " + method + "(" + arguments
                + "), but a plugin may not end the worker's process: look for its reason in the log");
    }
}
