package dev.millrace.cli.run;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Makes Ctrl-C and SIGTERM an ordinary event. The JVM's own handlers end the process with the signal's status, which a
 * shutdown hook can change only by cutting the other hooks short.
 */
final class StopSignals {

    private StopSignals() {}

    /** Runs the action at each of these signals, for the rest of the process. */
    static void handle(Runnable action) {
        // The module jdk.unsupported exports these classes, but javac warns of each direct use.
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.publicLookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(action);
            Object proxy =
                    MethodHandleProxies.asInterfaceInstance(handler, MethodHandles.dropArguments(run, 0, signal));
            Method handle = signal.getMethod("handle", signal, handler);
            for (String name : List.of("INT", "TERM")) {
                handle.invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
            }
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(StopSignals.class)
                    .warn("The exit status will be that of the signal: error={}", e.toString());
        }
    }
}
