package dev.millrace.rows;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Properties;
import org.apache.kafka.common.KafkaException;

/** Reaches private members of Kafka's clients, which have no API for whole batches. Their version is pinned, and tests fail if such a member changes. */
public final class ClientInternals {
    private static final String VERSION = "4.3.2";

    private ClientInternals() {}

    /** Returns whether the pinned version is in use. A program with the streams library may bring another. */
    public static boolean areKnown() {
        // The file is looked up in the jar of the clients, since other jars have a file of the same name. The clients
        // have a class that reads it, but that class moved to another package in their release 4.4.
        String client = String.valueOf(KafkaException.class.getResource("KafkaException.class"));
        String version =
                client.replace("org/apache/kafka/common/KafkaException.class", "kafka/kafka-version.properties");
        var build = new Properties();
        try (InputStream file = URI.create(version).toURL().openStream()) {
            build.load(file);
        } catch (IOException | IllegalArgumentException _) { // The clients are repackaged without it.
            return false;
        }
        return build.getProperty("version", "").strip().equals(VERSION);
    }

    public static VarHandle handle(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw missing(owner, name, e);
        }
    }

    public static <T> T get(Class<?> owner, Object part, String name, Class<T> type) {
        try {
            return type.cast(field(owner, name).get(part));
        } catch (ReflectiveOperationException e) {
            throw missing(owner, name, e);
        }
    }

    /** Also sets a final field. */
    public static void set(Class<?> owner, Object part, String name, Object value) {
        try {
            field(owner, name).set(part, value);
        } catch (ReflectiveOperationException e) {
            throw missing(owner, name, e);
        }
    }

    /** Calls a method without arguments. */
    public static void call(Object part, String name) {
        try {
            Method method = part.getClass().getDeclaredMethod(name);
            method.setAccessible(true);
            method.invoke(part);
        } catch (ReflectiveOperationException e) {
            throw missing(part.getClass(), name, e);
        }
    }

    private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static IllegalStateException missing(Class<?> owner, String name, Exception cause) {
        return new IllegalStateException(
                "Kafka's " + owner.getSimpleName() + " has no " + name + ": use the bundled kafka-clients", cause);
    }
}
