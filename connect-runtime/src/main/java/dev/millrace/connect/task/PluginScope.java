package dev.millrace.connect.task;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a plugin's class loader the thread's for one call. Converters, transformations and providers run on the threads of
 * connectors, and many of them load classes by name. A plugin from the class path keeps the loader of its caller.
 */
public final class PluginScope {
    private static final ClassLoader CLASS_PATH = PluginScope.class.getClassLoader();

    private PluginScope() {}

    public static <T extends @Nullable Object> T call(Object plugin, Supplier<T> call) {
        ClassLoader before = enter(plugin);
        try {
            return call.get();
        } finally {
            leave(before);
        }
    }

    public static void run(Object plugin, Runnable call) {
        ClassLoader before = enter(plugin);
        try {
            call.run();
        } finally {
            leave(before);
        }
    }

    /** Returns the loader to pass to {@link #leave}. This pair allocates nothing, so it suits the calls for each record. */
    @SuppressWarnings("ReferenceEquality")
    public static @Nullable ClassLoader enter(Object plugin) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        ClassLoader own = plugin.getClass().getClassLoader();
        if (own != CLASS_PATH) {
            Thread.currentThread().setContextClassLoader(own);
        }
        return before;
    }

    public static void leave(@Nullable ClassLoader before) {
        Thread.currentThread().setContextClassLoader(before);
    }
}
