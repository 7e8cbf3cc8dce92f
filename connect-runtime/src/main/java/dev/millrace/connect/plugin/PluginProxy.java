package dev.millrace.connect.plugin;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;

/**
 * Calls a plugin with its own class loader as the thread's. Converters, transformations and providers run on the threads of
 * connectors, and many of them load classes by name.
 */
public final class PluginProxy implements InvocationHandler {

    private final Object plugin;

    private PluginProxy(Object plugin) {
        this.plugin = plugin;
    }

    /** Returns a proxy with the plugin's interfaces that the worker knows; for use as a converter, with that one only. */
    static Object of(Object plugin, Class<?> as) {
        if (as == Converter.class) {
            return new IsolatedConverter((Converter) plugin, plugin.getClass().getClassLoader());
        }
        Class<?>[] shared = supertypes(plugin.getClass())
                .filter(type -> type.isInterface() && Modifier.isPublic(type.getModifiers()))
                .filter(type -> !(type.getClassLoader() instanceof ExitGuardClassLoader))
                .distinct()
                .toArray(Class<?>[]::new);
        return Proxy.newProxyInstance(PluginProxy.class.getClassLoader(), shared, new PluginProxy(plugin));
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(PluginProxy::supertypes));
    }

    /** Returns the class of a plugin's instance, also behind a proxy. */
    public static Class<?> classOf(Object instance) {
        return (instance instanceof IsolatedConverter converter ? converter.plugin() : unwrap(instance)).getClass();
    }

    /** Returns a transformation's {@code apply}. A task calls it for each record, so it does without reflection. */
    public static <R extends ConnectRecord<R>> UnaryOperator<R> applyOf(Transformation<R> instance) {
        if (!Proxy.isProxyClass(instance.getClass())) {
            return instance::apply;
        }
        Transformation<R> plugin = unwrap(instance);
        return record -> {
            try (ContextClassLoader ignored =
                    ContextClassLoader.use(plugin.getClass().getClassLoader())) {
                return plugin.apply(record);
            }
        };
    }

    @SuppressWarnings("unchecked") // A proxy has only interfaces of its plugin.
    private static <T> T unwrap(T instance) {
        return Proxy.isProxyClass(instance.getClass())
                        && Proxy.getInvocationHandler(instance) instanceof PluginProxy proxy
                ? (T) proxy.plugin
                : instance;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        try (ContextClassLoader ignored =
                ContextClassLoader.use(plugin.getClass().getClassLoader())) {
            return method.invoke(plugin, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
