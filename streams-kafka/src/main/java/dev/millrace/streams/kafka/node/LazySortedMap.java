package dev.millrace.streams.kafka.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map that is a hash table until a call needs the order of its keys, and a tree from then on. Most record caches are never read by range,
 * and their searches in a tree take a seventh of the time of a count. Keys must be comparable and not null. The caller serializes its calls, except
 * those that read the size.
 */
final class LazySortedMap implements InvocationHandler {

    private volatile Map<Object, Object> entries = new HashMap<>();

    private LazySortedMap() {}

    @SuppressWarnings("unchecked") // A proxy has no type arguments.
    static <K, V> NavigableMap<K, V> create() {
        return (NavigableMap<K, V>) Proxy.newProxyInstance(
                LazySortedMap.class.getClassLoader(), new Class<?>[] {NavigableMap.class}, new LazySortedMap());
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "get" -> entries.get(arguments[0]);
            case "put" -> entries.put(arguments[0], arguments[1]);
            case "size" -> entries.size();
            case "isEmpty" -> entries.isEmpty();
            case "clear" -> {
                entries.clear();
                yield null;
            }
            case "remove" ->
                arguments.length == 1 ? entries.remove(arguments[0]) : entries.remove(arguments[0], arguments[1]);
            default -> invokeSorted(method, arguments);
        };
    }

    private @Nullable Object invokeSorted(Method method, Object[] arguments) throws Throwable {
        if (entries instanceof HashMap) {
            entries = new TreeMap<>(entries);
        }
        try {
            return method.invoke(entries, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
