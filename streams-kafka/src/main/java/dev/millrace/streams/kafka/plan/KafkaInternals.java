package dev.millrace.streams.kafka.plan;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import org.apache.kafka.streams.Topology;
import org.jspecify.annotations.Nullable;

/** Reaches members that Kafka Streams keeps to its own packages. They tie this module to the releases that it is tested with. */
public final class KafkaInternals {

    private KafkaInternals() {}

    /** Finds a class by its name below {@code org.apache.kafka.streams}. */
    public static Class<?> type(String name) {
        return kafkaType("streams." + name);
    }

    /** Finds a class by its name below {@code org.apache.kafka}. */
    public static Class<?> kafkaType(String name) {
        try {
            return Class.forName("org.apache.kafka." + name, false, Topology.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw otherRelease(e);
        }
    }

    public static MethodHandle method(Class<?> owner, String name, Class<?>... parameters) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                    .unreflect(owner.getDeclaredMethod(name, parameters));
        } catch (ReflectiveOperationException e) {
            throw otherRelease(e);
        }
    }

    public static MethodHandle constructor(Class<?> owner, Class<?>... parameters) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                    .unreflectConstructor(owner.getDeclaredConstructor(parameters));
        } catch (ReflectiveOperationException e) {
            throw otherRelease(e);
        }
    }

    /** Calls a method. Not for hot paths. */
    public static Object call(MethodHandle method, Object... arguments) {
        try {
            return method.invokeWithArguments(arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw otherRelease(e);
        }
    }

    /** Reads a field of the object's class or of a superclass. Not for hot paths. */
    public static Object field(Object owner, String name) {
        try {
            return declared(owner.getClass(), name).get(owner);
        } catch (ReflectiveOperationException e) {
            throw otherRelease(e);
        }
    }

    public static void setField(Object owner, String name, @Nullable Object value) {
        try {
            declared(owner.getClass(), name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw otherRelease(e);
        }
    }

    private static Field declared(Class<?> owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(owner.getName() + "." + name);
    }

    /** Reports a build of Kafka that passes for a supported release, but differs from it. */
    public static LinkageError otherRelease(Throwable cause) {
        return new LinkageError(
                "The kafka-streams on the class path differs from those that millrace-streams-kafka is built for: use Apache's 4.3.x or 4.4.x.",
                cause);
    }
}
