package dev.millrace.pipeline.simulation;

import dev.millrace.connect.whole.HeldMemory;
import dev.millrace.pipeline.simulation.database.ServerDialect;
import dev.millrace.pipeline.simulation.thread.SimulatedProcess;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Replaces static fields of the product, so that each simulated process has its own. {@code ProductRewriter} lists them. */
public final class Statics {

    private Statics() {}

    private static Object ofProcess(String field, Supplier<Object> first) {
        return SimulatedProcess.current().staticValue(field, first);
    }

    public static Object dialects() {
        return List.of(ServerDialect.INSTANCE);
    }

    public static Object heldMemory() {
        return ofProcess(
                "heldMemory",
                () -> construct(HeldMemory.class.getName(), Runtime.getRuntime().maxMemory() / 3));
    }

    public static Object heldBytes() {
        return ofProcess("heldBytes", AtomicLong::new);
    }

    public static Object waitingRooms() {
        return ofProcess("waitingRooms", HashMap::new);
    }

    public static Object readingTasks() {
        return ofProcess("readingTasks", AtomicInteger::new);
    }

    public static Object wideTurn() {
        return ofProcess("wideTurn", () -> new Semaphore(1, true));
    }

    /** A killed process returns no permits, so shared ones would run out after some thousand seeds. */
    public static Object pluginCallers() {
        return ofProcess(
                "pluginCallers",
                () -> construct("dev.millrace.connect.worker.config.CallPermits", 32, Duration.ofSeconds(5)));
    }

    /** Calls a constructor that the product does not make public. It is chosen by its number of parameters. */
    private static Object construct(String className, Object... arguments) {
        try {
            Constructor<?> constructor = Stream.of(Class.forName(className).getDeclaredConstructors())
                    .filter(each -> each.getParameterCount() == arguments.length)
                    .findFirst()
                    .orElseThrow();
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
